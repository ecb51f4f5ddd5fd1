import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { PROJECT_ROOT } from '../inputs/project.ts';
import { RUNBOOKS, runbookFor } from '../model/runbook_text.ts';
import { valuesText } from './runbook/queries.ts';
import { parseSteps } from './runbook/steps.ts';

/** Returns the queries in the table of what the drill showed. */
function queriesInTable(runbook: string): string[] {
  const table = runbook.split('| Query | Before | While it fired |')[1] ?? '';
  return [...table.matchAll(/^\| `(.*)` \|/gm)].map(([, query]) => query!.replaceAll('\\|', '|'));
}

test.each(readdirSync(join(PROJECT_ROOT, RUNBOOKS)))('%s has queries, and what each showed in the drill', (file) => {
  const runbook = readFileSync(join(PROJECT_ROOT, RUNBOOKS, file), 'utf8');
  const system = /(\w+)\/drills\//.exec(runbook)?.[1];
  const steps = parseSteps(runbookFor(runbook, system === undefined ? [] : [system]));
  // The alerts of `gate` and `scale` are drilled by tests, so their queries have no mark.
  const queries = system === undefined ? steps.unmarked : steps.queries.map(({ text }) => text);
  expect(queries).not.toEqual([]);
  expect(queriesInTable(runbook)).toEqual(queries);
});

test.each([
  [[Number.NaN], 'no result'],
  [[1, 1, 1], '1 (all 3)'],
  [[0.001, 0.5], '0.5 (node 1); 0.001 (node 0)'],
  [[1, 2, 3, 4, 5], '5 (node 4); 4 (node 3); …; 1 (node 0)'],
])('the values %j read "%s"', (values, text) => {
  expect(valuesText(values.map((value, node) => ({ value, labels: { job: 'kv', node: String(node) } })))).toBe(text);
});
