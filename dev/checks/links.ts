/** Follows the links of Markdown pages. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { marked, type Token, type Tokens } from 'marked';

/** Many links lead to the same page. */
const partsByText = new Map<string, Token[]>();

function partsOf(root: string, page: string): Token[] {
  const text = readFileSync(join(root, page), 'utf8');
  const known = partsByText.get(text);
  if (known !== undefined) return known;
  const parts: Token[] = [];
  marked.walkTokens(marked.lexer(text), (token) => {
    parts.push(token);
  });
  partsByText.set(text, parts);
  return parts;
}

/** The targets of a page's links and images. */
export function linksIn(root: string, page: string): string[] {
  return partsOf(root, page)
    .filter((part): part is Tokens.Link | Tokens.Image => part.type === 'link' || part.type === 'image')
    .map(({ href }) => href);
}

/** The anchors that GitHub gives to a page's headings. */
function anchorsOf(root: string, page: string): string[] {
  return partsOf(root, page)
    .filter((part): part is Tokens.Heading => part.type === 'heading')
    .map(({ text }) =>
      text
        .toLowerCase()
        .replace(/[^\p{L}\p{N}\s_-]/gu, '')
        .replace(/\s/g, '-'),
    );
}

/** Why a link of a page leads nowhere; undefined for a good one, and for one that leaves the project. */
export function linkProblem(root: string, page: string, link: string): string | undefined {
  if (/^\w+:/.test(link)) return undefined;
  const [path = '', anchor] = link.split('#');
  const target = path === '' ? page : posix.join(posix.dirname(page), path);
  if (!existsSync(join(root, target))) return `${page}: ${link} leads nowhere`;
  if (anchor === undefined || statSync(join(root, target)).isDirectory() || anchorsOf(root, target).includes(anchor))
    return undefined;
  return `${page}: ${link} names a heading that is not there`;
}

/** A sentence for each link of the pages that leads nowhere. */
export function deadLinks(root: string, pages: readonly string[]): string[] {
  return pages.flatMap((page) => linksIn(root, page).flatMap((link) => linkProblem(root, page, link) ?? []));
}
