/** An invented run with logs, whose load lasts a minute. Times are seconds since its start. */
import { appendFileSync, mkdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { appendLogMarks } from '../../files/log_marks.ts';
import type { RunRecord } from '../../model/record.ts';
import type { CriterionResult } from '../../model/verdict.ts';
import { START, syntheticRecord } from '../testdata/synthetic.ts';

export const at = (seconds: number) => START + seconds * 1000;

export type Logged = readonly [seconds: number, text: string];

export function writeLogs(runDirectory: string, logs: Readonly<Record<string, readonly Logged[]>>): void {
  const directory = join(runDirectory, 'logs');
  mkdirSync(directory, { recursive: true });
  for (const [name, lines] of Object.entries(logs)) {
    for (const [seconds, text] of lines.toSorted(([a], [b]) => a - b)) {
      appendFileSync(join(directory, name), `${text}\n`);
      appendLogMarks(directory, [[at(seconds), name, statSync(join(directory, name)).size]]);
    }
  }
}

/** A run without faults that fails by one criterion. Its nodes are stopped after 71 s. */
export function failingBy(change: Partial<CriterionResult>): RunRecord {
  const record = syntheticRecord('fail');
  const failed = record.verdict!.criteria.find(({ result }) => result === 'fail')!;
  const criteria = [{ ...failed, firing: [], pending: [], ...change }];
  return { ...record, faults: [], verdict: { ...record.verdict!, criteria } };
}

export function losingWrites(from: number, to: number): RunRecord {
  return failingBy({ provenBy: { from: at(from), to: at(to), nodes: [0] } });
}
