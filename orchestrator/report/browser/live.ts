/** Reloads the page of a running test whenever the server has a newer version. */

const OPENED = 'gameday-opened';
const ASK_EVERY_MS = 1000;

export function followRun(status: HTMLElement): void {
  const opened = new Map<string, boolean>(JSON.parse(sessionStorage.getItem(OPENED) ?? '[]'));
  for (const details of document.querySelectorAll('details')) {
    const key = `${details.closest('section')?.id} ${details.querySelector('summary')?.firstChild?.textContent}`;
    details.open = opened.get(key) ?? details.open;
    details.addEventListener('toggle', () =>
      sessionStorage.setItem(OPENED, JSON.stringify([...opened.set(key, details.open)])),
    );
  }
  const ask = async () => {
    const version = await fetch('/version').then(
      (answer) => answer.text(),
      () => null,
    );
    if (version === null) {
      status.textContent = 'The run has ended, so this page is out of date. "gameday open" shows its report.';
      return;
    }
    const isZoomed = document.getElementById('reset')?.hidden === false;
    status.textContent = isZoomed ? 'Updates wait until you reset the zoom.' : 'This page updates itself.';
    if (version === status.dataset.version || isZoomed) setTimeout(ask, ASK_EVERY_MS);
    else location.reload();
  };
  void ask();
}
