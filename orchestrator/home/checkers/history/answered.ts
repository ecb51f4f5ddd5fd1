/** Finds histories that prove nothing: without an acknowledged write none can be lost, and no read can be stale. */
import { FINAL_READER } from '../../../model/record.ts';
import type { NoResult } from '../checker.ts';
import { type History, OK, READ, UNKNOWN } from './history.ts';

/** The problem of a history in which no write was acknowledged; undefined if one was. */
export function withoutWrites(history: History): NoResult | undefined {
  const outcomes = clientOutcomes(history, 'writes');
  if (outcomes.has(OK)) return undefined;
  if (outcomes.size === 0) return { problem: 'the load writes nothing', isNotAsked: true };
  return { problem: 'no write of the load was acknowledged, so none could be lost or overlooked' };
}

/** The problem of a history in which no read of a client was answered; undefined if one was. */
export function withoutReads(history: History): NoResult | undefined {
  const outcomes = clientOutcomes(history, 'reads');
  if ([...outcomes].some((outcome) => outcome !== UNKNOWN)) return undefined;
  if (outcomes.size === 0) return { problem: 'the load reads nothing', isNotAsked: true };
  return { problem: 'no read of the load was answered, so none could be wrong' };
}

/** The outcomes that occur among the clients' reads or writes. The final reads are left out. */
function clientOutcomes({ length, kinds, outcomes, processes }: History, of: 'reads' | 'writes'): Set<number> {
  const found = new Set<number>();
  const wantsReads = of === 'reads';
  for (let row = 0; row < length; row++)
    if (processes[row] !== FINAL_READER && (kinds[row] === READ) === wantsReads) found.add(outcomes[row]!);
  return found;
}
