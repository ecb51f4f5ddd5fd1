/** The relative links of a Markdown page, which lead nowhere once the page is shown at another place. */
import { marked } from 'marked';

export interface RelativeLink {
  /** As the page writes it. */
  readonly href: string;
  /** Decoded, and relative to the page's folder. */
  readonly path: string;
  /** With its `#`; empty if there is none. */
  readonly fragment: string;
}

export function isRelative(href: string): boolean {
  return !/^([a-z][a-z0-9+.-]*:|\/|#|$)/i.test(href);
}

export function relativeLinksOf(markdown: string): RelativeLink[] {
  const hrefs = new Set<string>();
  marked.walkTokens(marked.lexer(markdown), (token) => {
    if (token.type === 'link' && isRelative(token.href)) hrefs.add(token.href);
  });
  return [...hrefs].map((href) => {
    const [, path = '', fragment = ''] = /^([^?#]*)[^#]*(.*)$/s.exec(href)!;
    return { href, path: decoded(path), fragment };
  });
}

/** Replaces the target of each relative link, both in `[text](target)` and in `[name]: target`. */
export function withLinkTargets(markdown: string, targetOf: (link: RelativeLink) => string): string {
  const targets = new Map(relativeLinksOf(markdown).map((link) => [link.href, targetOf(link)]));
  return markdown.replaceAll(
    /(\]\(|\]: *)(?:<([^>\n]*)>|([^\s)]+))/g,
    (whole, start: string, bracketed?: string, bare?: string) => {
      const target = targets.get(bracketed ?? bare!);
      return target === undefined ? whole : start + target;
    },
  );
}

/** The text itself if its percent signs are no valid encoding. */
export function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
