import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { projectFiles } from '../dev/checks/project_files.ts';

/** The runbooks are listed in alerts/README.md, which `dev/checks/pages.test.ts` checks. The decisions are listed by their folder. */
test('docs/README.md links to every page', () => {
  const index = readFileSync(join(import.meta.dirname, 'README.md'), 'utf8');
  const pages = projectFiles(import.meta.dirname, '**/*.md').filter(
    (page) => page !== 'README.md' && !/^(runbooks|adr)\//.test(page),
  );
  expect(pages).toContain('glossary.md');
  expect(pages.filter((page) => !index.includes(`](${page})`))).toEqual([]);
});
