/** Decides which fault a gap in the service belongs to. Pure. */
import type { Outage } from '../impact.ts';
import type { FaultRecord } from '../record.ts';
import { lengthOf, longest } from '../spans.ts';
import type { Gap } from './outages.ts';
import { STRIKE_MS } from './waiting.ts';

/** An outage that begins later than this after a recovery is no longer that fault's. */
export const RELAPSE_MS = 30_000;
/** A busy machine causes short gaps too. So one that does not begin with an injection must be this long. */
const LEAST_MS = { failing: 1000, waiting: 2000 };

/** Returns the outages that began under the fault, or that it was injected into. All faults must have been injected. */
export function outagesOfFault(fault: FaultRecord, faults: readonly FaultRecord[], gaps: readonly Gap[]): Outage[] {
  const injectedAt = fault.injectedAt!;
  const own = gaps.filter((gap) => {
    const cause = gap.to > injectedAt ? causeOf(gap, faults) : undefined;
    // While k6 is paused, its requests seem to wait.
    if (cause === undefined || (cause.kind === 'silence' && gap.failed === 0)) return false;
    return cause === fault || gap.from < injectedAt;
  });
  // A slow system makes its clients wait again and again. That is latency, and must not add up to a long outage.
  const waits = Map.groupBy(
    own.filter(({ failed }) => failed === 0),
    ({ from }) => from > (fault.healedAt ?? from),
  );
  const longestWaits = [...waits.values()].map(longest);
  return own
    .filter((gap) => gap.failed > 0 || longestWaits.includes(gap))
    .map(({ failed, ...outage }) => {
      const isStall = failed === 0 && !outage.isOpen && outage.from > (fault.recoveredAt ?? outage.from);
      const marks = { ...(failed === 0 && { isWait: true as const }), ...(isStall && { isStall }) };
      return { ...outage, from: Math.max(outage.from, injectedAt), ...marks };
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
  if (lengthOf(gap) < (failed > 0 ? LEAST_MS.failing : LEAST_MS.waiting)) return undefined;
  const within = (ms: number) => begun.findLast(({ recoveredAt = from }) => from <= recoveredAt + ms);
  return within(STRIKE_MS) ?? within(RELAPSE_MS);
}
