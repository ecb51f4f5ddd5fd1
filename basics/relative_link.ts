/** Whether a link is relative, and so leads nowhere once its page is shown at another place. */
export function isRelative(href: string): boolean {
  return !/^([a-z][a-z0-9+.-]*:|\/|#|$)/i.test(href);
}
