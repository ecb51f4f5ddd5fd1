/** The documentation's links. A page that was moved or renamed leaves none behind that lead nowhere. */
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { deadLinks, linkProblem, linksIn } from './links.ts';
import { projectFiles } from './project_files.ts';

const root = join(import.meta.dirname, '../..');
/** `gameday init` writes them into a user's folder, with other links. */
const pages = projectFiles(root, '**/*.md').filter((page) => !page.startsWith('orchestrator/init/templates/'));

test('every link in the documentation leads somewhere', () => {
  expect(linksIn(root, 'README.md').length).toBeGreaterThan(5);
  expect(pages).toContain('README.md');
  expect(deadLinks(root, pages)).toEqual([]);
});

test('the table of alerts is complete', () => {
  const runbooks = projectFiles(root, 'docs/runbooks/*.md').map((path) => `../${path}`);
  const linked = linksIn(root, 'alerts/README.md');
  expect(runbooks.filter((path) => !linked.includes(path))).toEqual([]);
});

test('a link can be wrong', () => {
  const problem = (link: string) => linkProblem(root, 'docs/glossary.md', link);
  expect(problem('nowhere.md')).toBe('docs/glossary.md: nowhere.md leads nowhere');
  expect(problem('../README.md#nothing')).toMatch('names a heading that is not there');
  expect(problem('../README.md#gate-a-pull-request')).toBeUndefined();
});
