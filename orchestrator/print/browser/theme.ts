/** Chooses the dark or the light theme. The operating system's setting applies until the reader chooses one. */

const STORED = 'gameday-theme';

type Theme = 'dark' | 'light';

/** A page opened from a file may have no storage at all. */
function storedTheme(): Theme | null {
  try {
    const theme = localStorage.getItem(STORED);
    return theme === 'dark' || theme === 'light' ? theme : null;
  } catch {
    return null;
  }
}

function storeTheme(theme: Theme): void {
  try {
    localStorage.setItem(STORED, theme);
  } catch {
    // Without storage, the choice lasts until the page is closed.
  }
}

function currentTheme(): Theme {
  const chosen = document.documentElement.dataset.theme;
  if (chosen === 'dark' || chosen === 'light') return chosen;
  return matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';
}

/** The style sheet's colours in the form that a canvas accepts. The cache is cleared when the theme changes. */
const resolved = new Map<string, string>();

/**
 * Returns the style sheet's colour of this name as `rgb(…)` or `rgba(…)`, so that charts and page use the same colours.
 */
export function color(name: string): string {
  const known = resolved.get(name);
  if (known !== undefined) return known;
  const probe = document.createElement('i');
  probe.style.color = `var(--${name})`;
  document.body.append(probe);
  const value = getComputedStyle(probe).color;
  probe.remove();
  resolved.set(name, value);
  return value;
}

/** Sets up the theme button. `changed` is called whenever the page's colours change. */
export function startTheme(button: HTMLElement, changed: () => void): void {
  const root = document.documentElement;
  const show = () => {
    resolved.clear();
    button.setAttribute('aria-pressed', String(currentTheme() === 'dark'));
    changed();
  };
  const stored = storedTheme();
  if (stored !== null) root.dataset.theme = stored;
  button.addEventListener('click', () => {
    const theme = currentTheme() === 'dark' ? 'light' : 'dark';
    root.dataset.theme = theme;
    storeTheme(theme);
    show();
  });
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', show);
  // Print in the light theme. A canvas ignores print style sheets, so it has to be redrawn.
  let before: string | undefined;
  addEventListener('beforeprint', () => {
    before = root.dataset.theme;
    root.dataset.theme = 'light';
    show();
  });
  addEventListener('afterprint', () => {
    if (before === undefined) delete root.dataset.theme;
    else root.dataset.theme = before;
    show();
  });
  button.setAttribute('aria-pressed', String(currentTheme() === 'dark'));
}
