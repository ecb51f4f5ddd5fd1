/** What the terminal and both reports show of the differences of a run. */
import { type Difference, tellingDifferences } from '../model/differences.ts';
import { reasonsOf } from '../model/reasons.ts';
import type { RunRecord } from '../model/record.ts';

export const DIFFERENCES_TITLE = 'What changed';

/** Returns the differences that a report folds away: the details, and those for which the top has no room. */
export function foldedDifferences({ verdict }: RunRecord): Difference[] {
  const telling = tellingDifferences(verdict?.differences);
  return verdict?.differences?.filter((difference) => !telling.includes(difference)) ?? [];
}

/** Returns the sentences of the telling differences, without those that a reason of the verdict already has. */
export function unsaidDifferences({ verdict }: RunRecord): string[] {
  if (verdict === undefined) return [];
  const reasons = reasonsOf(verdict);
  return tellingDifferences(verdict.differences)
    .map(({ text }) => text)
    .filter((text) => !reasons.some((reason) => reason.text.includes(text)));
}
