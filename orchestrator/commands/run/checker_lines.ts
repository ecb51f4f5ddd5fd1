/** Formats the checkers' results for the terminal: one line each, with the first example of what is wrong. */

import { CHECKERS_IN_RUN_ORDER, recordedResult } from '../../inputs/checkers/list.ts';
import type { RunRecord } from '../../model/record.ts';
import { describeExample } from '../../report/index.ts';

export interface CheckerLine {
  readonly text: string;
  readonly good: boolean;
}

export function describeCheckers(record: NonNullable<RunRecord['checkers']>): CheckerLine[] {
  const lines: CheckerLine[] = [];
  for (const checker of CHECKERS_IN_RUN_ORDER) {
    const result = recordedResult(record, checker);
    if (result == null) continue;
    const summary = checker.summary(result);
    lines.push({ text: summary.line, good: summary.result === 'pass' });
    const example = checker.examples?.(result).items[0];
    if (example === undefined) continue;
    lines.push({ text: describeExample(example), good: false });
  }
  if (record.finalReads !== undefined) lines.push({ text: record.finalReads, good: true });
  for (const [name, problem] of Object.entries(record.problems))
    lines.push({ text: `${name} not checked: ${problem}`, good: false });
  return lines;
}
