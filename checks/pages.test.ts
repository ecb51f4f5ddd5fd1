/** The documentation's links. A page that was moved or renamed leaves none behind that lead nowhere. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { expect, test } from '@jest/globals';
import { marked, type Token, type Tokens } from 'marked';
import { projectFiles } from './selection.ts';

const root = join(import.meta.dirname, '..');
/** `gameday init` writes them into a user's folder, with other links. */
const pages = projectFiles(root, '**/*.md').filter((page) => !page.startsWith('orchestrator/home/init/templates/'));

function partsOf(page: string): Token[] {
  const parts: Token[] = [];
  marked.walkTokens(marked.lexer(readFileSync(join(root, page), 'utf8')), (token) => {
    parts.push(token);
  });
  return parts;
}

/** The anchors that GitHub gives to a page's headings. */
function anchorsOf(page: string): string[] {
  return partsOf(page)
    .filter((part): part is Tokens.Heading => part.type === 'heading')
    .map(({ text }) =>
      text
        .toLowerCase()
        .replace(/[^\p{L}\p{N}\s_-]/gu, '')
        .replace(/\s/g, '-'),
    );
}

/** Why a link of a page leads nowhere; undefined for a good one, and for one that leaves the project. */
function problemOf(page: string, link: string): string | undefined {
  if (/^\w+:/.test(link)) return undefined;
  const [path = '', anchor] = link.split('#');
  const target = path === '' ? page : posix.join(posix.dirname(page), path);
  if (!existsSync(join(root, target))) return `${page}: ${link} leads nowhere`;
  if (anchor === undefined || statSync(join(root, target)).isDirectory() || anchorsOf(target).includes(anchor))
    return undefined;
  return `${page}: ${link} names a heading that is not there`;
}

test('every link in the documentation leads somewhere', () => {
  const links = pages.flatMap((page) =>
    partsOf(page)
      .filter((part): part is Tokens.Link | Tokens.Image => part.type === 'link' || part.type === 'image')
      .map(({ href }) => [page, href] as const),
  );
  expect(links.length).toBeGreaterThan(50);
  expect(links.map(([page, link]) => problemOf(page, link)).filter((problem) => problem !== undefined)).toEqual([]);
});

test('the table of alerts is complete', () => {
  const runbooks = projectFiles(root, 'docs/runbooks/*.md').map((path) => `../${path}`);
  const linked = partsOf('alerts/README.md').flatMap((part) =>
    part.type === 'link' ? [(part as Tokens.Link).href] : [],
  );
  expect(runbooks.filter((path) => !linked.includes(path))).toEqual([]);
});

test('a link can be wrong', () => {
  expect(problemOf('docs/glossary.md', 'nowhere.md')).toBe('docs/glossary.md: nowhere.md leads nowhere');
  expect(problemOf('docs/glossary.md', '../README.md#nothing')).toMatch('names a heading that is not there');
  expect(problemOf('docs/glossary.md', '../README.md#a-scenario')).toBeUndefined();
});
