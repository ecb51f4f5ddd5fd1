/** Finds the Markdown pages to which alerts and runbooks link, and the relative links in them. */

import { existsSync, realpathSync, statSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { marked } from 'marked';
import { orUndefined } from '../../basics/or_undefined.ts';
import { isRelative } from '../../basics/relative_link.ts';

export interface PageFolders {
  /** The root of Gameday's own files. */
  readonly root: string;
  readonly home: string;
}

export interface RelativeLink {
  /** As the page writes it. */
  readonly href: string;
  /** Decoded, and relative to the page's folder. */
  readonly path: string;
  /** With its `#`; empty if there is none. */
  readonly fragment: string;
}

/**
 * The file of a link such as `runbooks/DiskFull.md`: in the home, in a folder of the repository above it, or among
 * Gameday's own files. Undefined if there is none.
 */
export function findPage(path: string, { root, home }: PageFolders): string | undefined {
  const folders = [...foldersOfRepository(home), root];
  return folders.map((folder) => join(folder, path)).find((file) => isPage(file, { root, home }));
}

/**
 * Whether a file may be shown as a page. A link can name any file, so it must be Markdown, lie in the home's repository or
 * among Gameday's files, and not be hidden.
 */
export function isPage(file: string, { root, home }: PageFolders): boolean {
  try {
    const real = realpathSync(file);
    const isInside = (folder: string) =>
      relative(realpathSync(folder), real)
        .split(sep)
        .every((name) => !name.startsWith('.'));
    const folders = [root, ...foldersOfRepository(home)].filter((folder) => existsSync(folder));
    return real.endsWith('.md') && statSync(real).isFile() && folders.some(isInside);
  } catch {
    return false;
  }
}

/** The home, and the folders above it up to the top of its git repository. Outside a repository, only the home. */
function foldersOfRepository(home: string): string[] {
  const folders = [home];
  for (let folder = home; !existsSync(join(folder, '.git')); folder = dirname(folder)) {
    if (dirname(folder) === folder) return [home];
    folders.push(dirname(folder));
  }
  return folders;
}

/** The relative links of a Markdown page. */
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
  return orUndefined(() => decodeURIComponent(text)) ?? text;
}
