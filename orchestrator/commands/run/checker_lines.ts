/** The results of the checkers, for people: a line each, and why one of them has no result. */

import { lostText } from '../../model/checkers.ts';
import type { RunRecord } from '../../model/record.ts';
import { describeViolation } from '../../report/violation.ts';

type Checkers = NonNullable<RunRecord['checkers']>;

export interface CheckerLine {
  readonly text: string;
  readonly good: boolean;
}

export function describeCheckers({
  linearizability,
  reads = null,
  durability,
  states,
  problems,
}: Checkers): CheckerLine[] {
  const lines: CheckerLine[] = [];
  if (states !== null) lines.push({ text: states.reason, good: states.result === 'equal' });
  if (linearizability !== null) {
    const { linearizable, operations, keys, violatingKeys, violations } = linearizability;
    const judged = `${operations} operations on ${keys} entries`;
    const good = linearizable === true;
    lines.push({ text: good ? `${judged}: linearizable` : `${judged}: ${violatingKeys} not linearizable`, good });
    for (const violation of violations.slice(0, 1)) lines.push({ text: describeViolation(violation), good: false });
  }
  if (reads !== null) {
    const { possible, keys, impossibleReads, impossible } = reads;
    const good = possible === true;
    const judged = `${reads.reads} reads of ${keys} entries`;
    lines.push({ text: good ? `${judged}: all possible` : `${judged}: ${impossibleReads} impossible`, good });
    for (const { reason } of impossible.slice(0, 1)) lines.push({ text: reason, good: false });
  }
  if (durability !== null) {
    const { durable, writes, lostWrites, lost } = durability;
    const good = durable === true;
    lines.push({ text: `${writes} acknowledged writes: ${good ? 'none' : lostText(lostWrites)} lost`, good });
    for (const { reason } of lost.slice(0, 1)) lines.push({ text: reason, good: false });
  }
  for (const [checker, problem] of Object.entries(problems)) {
    lines.push({ text: `${checker} not checked: ${problem}`, good: false });
  }
  return lines;
}
