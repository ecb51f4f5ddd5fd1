/** Decides which fault a gap in the service belongs to. Pure. */
import { type FaultRecord, lengthOf, type Outage } from '../../model/index.ts';
import type { Gap } from './outages.ts';
import { STRIKE_MS } from './waiting.ts';

/** An outage that begins later than this after a recovery is no longer that fault's. */
export const RELAPSE_MS = 30_000;
/** A busy machine causes short gaps too. So the further from an injection a gap begins, the longer it must be. */
const LEAST_MS = { underWay: 1000, afterwards: 2000 };

/** Returns the outages that began under the fault, or that it was injected into. All faults must have been injected. */
export function outagesOfFault(fault: FaultRecord, faults: readonly FaultRecord[], gaps: readonly Gap[]): Outage[] {
  const injectedAt = fault.injectedAt!;
  return gaps.flatMap((gap) => {
    const cause = gap.to > injectedAt ? causeOf(gap, faults) : undefined;
    // While k6 is paused, its requests seem to wait.
    if (cause === undefined || (cause.kind === 'silence' && gap.failed === 0)) return [];
    const { failed: _, ...outage } = gap;
    return cause === fault || gap.from < injectedAt ? { ...outage, from: Math.max(gap.from, injectedAt) } : [];
  });
}

/** Returns the fault that struck as the gap began, or else the last one that changed. Those under way come first. */
function causeOf(gap: Gap, faults: readonly FaultRecord[]): FaultRecord | undefined {
  const { from, to, failed } = gap;
  const begun = faults.filter(({ injectedAt }) => injectedAt! < Math.min(to, from + STRIKE_MS));
  const changedAt = ({ injectedAt, healedAt = to }: FaultRecord) => (healedAt <= from ? healedAt : injectedAt!);
  begun.sort((one, other) => changedAt(one) - changedAt(other));
  const struck = begun.filter(({ injectedAt }) => from - injectedAt! < STRIKE_MS);
  if (struck.length > 0) return struck.findLast(({ injectedAt }) => injectedAt! <= from) ?? struck[0];
  if (lengthOf(gap) < LEAST_MS.underWay) return undefined;
  const within = (ms: number) => begun.findLast(({ recoveredAt = from }) => from <= recoveredAt + ms);
  const isClear = failed > 0 || lengthOf(gap) >= LEAST_MS.afterwards;
  return within(STRIKE_MS) ?? (isClear ? within(RELAPSE_MS) : undefined);
}
