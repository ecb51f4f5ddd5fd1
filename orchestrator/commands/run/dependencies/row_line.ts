/** Shows one row of `run --dependencies` as soon as it is known. */

import type { DependencyRow } from '../../../dependencies/index.ts';
import { indented, type Page } from '../ending.ts';
import { dependencyTable } from './table.ts';

/** Returns the row under the head of the table, and its findings. The result of all rows comes at the end. */
export function rowLines(row: DependencyRow, page: Page): string {
  const [head, line] = dependencyTable([row], page).split('\n');
  return [head, line, ...row.findings.map((finding) => indented(finding, page.width))].join('\n');
}
