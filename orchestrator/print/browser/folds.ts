/** Opens what is folded away: for a link that points into it, and for printing. */

/** Opens all folds around the element. */
export function reveal(element: Element | null | undefined): void {
  for (let fold = element?.closest('details'); fold; fold = fold.parentElement?.closest('details')) fold.open = true;
}

/** @param opened is called when the folds are open for printing, before the browser has laid them out */
export function startFolds(opened: () => void): void {
  // Older browsers do not open a fold for a link.
  const follow = (hash: string) => {
    const target = document.getElementById(hash.slice(1));
    reveal(target);
    target?.scrollIntoView();
  };
  for (const link of document.querySelectorAll<HTMLAnchorElement>('a[href^="#"]'))
    link.addEventListener('click', () => follow(link.hash));
  follow(location.hash);
  let closed: HTMLDetailsElement[] = [];
  addEventListener('beforeprint', () => {
    closed = [...document.querySelectorAll<HTMLDetailsElement>(':is(.fold, .met):not([open])')];
    for (const fold of closed) fold.open = true;
    opened();
  });
  addEventListener('afterprint', () => {
    for (const fold of closed) fold.open = false;
  });
}
