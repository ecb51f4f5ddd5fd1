import type { Electorate } from '../agreement.ts';
import { signersOf } from '../statements.ts';
import type { Checkpoint, Report } from '../types.ts';

/**
 * Whether these are the reports that a proposed checkpoint names, and make it valid: they are for its height, ascend by
 * reporter, name no node twice, and come from a quorum. Otherwise a leader could outvote a strong transaction.
 */
export function isValid(checkpoint: Checkpoint, reports: readonly Report[], electorate: Electorate): boolean {
  const counted = new Uint8Array(electorate.stakes.length);
  let stake = 0;
  for (const [place, id] of checkpoint.reports.entries()) {
    const report = reports[place];
    if (report?.id !== id || report.height !== checkpoint.height) return false;
    if (place > 0 && report.reporter < reports[place - 1]!.reporter) return false;
    for (const signer of signersOf(report)) {
      if (counted[signer] !== 0) return false;
      counted[signer] = 1;
      stake += electorate.stakes[signer]!;
    }
  }
  return electorate.isQuorum(stake);
}
