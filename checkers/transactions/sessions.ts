/** The order of the transactions within each session (Daudjee and Salem, 2004 and 2006). Elle calls it `process`. */
import type { IsolationLevel } from '../../api/claims.ts';
import type { Transaction } from '../types/transactions.ts';
import { LEVELS } from './levels.ts';

/** Two committed transactions that follow each other in a session, by their positions in the history. */
export type Succession = readonly [earlier: number, later: number];

/**
 * Returns the successions that a level has to keep. Nothing follows a transaction of unknown outcome, since it may
 * commit at any later time. A level with real time needs only those that the clock was too coarse to show.
 * @param isCommitted 1 for each transaction that is known to have committed
 */
export function successionsAt(
  level: IsolationLevel,
  transactions: readonly Transaction[],
  isCommitted: Uint8Array,
): Succession[] {
  const { order } = LEVELS[level];
  if (order === 'none') return [];
  const inSessions = [...transactions.keys()].filter((index) => transactions[index]!.session !== undefined);
  const successions: Succession[] = [];
  for (const members of Map.groupBy(inSessions, (index) => transactions[index]!.session![0]).values()) {
    let earlier: number | undefined;
    for (const later of members.sort((a, b) => transactions[a]!.session![1] - transactions[b]!.session![1])) {
      const { outcome, start } = transactions[later]!;
      if (earlier !== undefined && isCommitted[later] === 1) {
        const isTimed = (transactions[earlier]!.end ?? Number.POSITIVE_INFINITY) < start;
        if (order === 'process' || !isTimed) successions.push([earlier, later]);
      }
      if (outcome !== 'refused') earlier = outcome === 'ok' ? later : undefined;
    }
  }
  return successions;
}
