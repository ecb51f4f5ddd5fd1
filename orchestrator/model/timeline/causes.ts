/** Decides which fault a trouble belongs to. Pure. */
import { STRIKE_MS } from '../clients.ts';
import type { Outage } from '../impact.ts';
import type { FaultRecord } from '../record.ts';
import { lengthOf, longest } from '../spans.ts';
import type { Span } from '../verdict.ts';
import type { Gap } from './gaps.ts';
import { clientRoutes, secondsIn, type Timeline } from './timeline.ts';

/** A trouble that begins later than this after a recovery is no longer that fault's. */
export const RELAPSE_MS = 30_000;
/** k6's default time-out. A request tells of an outage only when it has ended. */
export const REQUEST_MS_MAX = 60_000;
/** A busy machine causes short gaps too. So one that does not begin with an injection must be this long. */
const LEAST_MS = { failing: 1000, waiting: 2000 };

/** Returns the fault that struck as the span began, if there is one. All faults must have been injected. */
function strikeAt({ from, to }: Span, faults: readonly FaultRecord[]): FaultRecord | undefined {
  const struck = faults.filter(({ injectedAt }) => injectedAt! < to && Math.abs(from - injectedAt!) < STRIKE_MS);
  struck.sort((one, other) => one.injectedAt! - other.injectedAt!);
  return struck.findLast(({ injectedAt }) => injectedAt! <= from) ?? struck[0];
}

/** Returns the fault that struck as the span began, or else the last one that changed. Those under way come first. */
export function faultAt(span: Span, faults: readonly FaultRecord[], relapseMs = RELAPSE_MS): FaultRecord | undefined {
  const { from } = span;
  const changedAt = ({ injectedAt, healedAt = span.to }: FaultRecord) => (healedAt <= from ? healedAt : injectedAt!);
  const within = (ms: number) =>
    faults
      .filter(({ injectedAt, recoveredAt = from }) => injectedAt! <= from && from <= recoveredAt + ms)
      .sort((one, other) => changedAt(one) - changedAt(other))
      .at(-1);
  return strikeAt(span, faults) ?? within(STRIKE_MS) ?? within(relapseMs);
}

export function isOutage(gap: Gap, faults: readonly FaultRecord[]): boolean {
  return lengthOf(gap) >= LEAST_MS[gap.failed > 0 ? 'failing' : 'waiting'] || strikeAt(gap, faults) !== undefined;
}

/** Returns the outages of each fault: those that began under it, and those that it was injected into. */
export function outagesByFault(faults: readonly FaultRecord[], gaps: readonly Gap[]): Map<FaultRecord, Outage[]> {
  const own = new Map(faults.map((fault) => [fault, [] as Gap[]]));
  for (const gap of gaps.filter((each) => isOutage(each, faults))) {
    const cause = faultAt(gap, faults);
    const joined = faults.filter(({ injectedAt }) => gap.from < injectedAt! && injectedAt! < gap.to);
    for (const fault of cause === undefined ? [] : new Set([cause, ...joined])) own.get(fault)!.push(gap);
  }
  return new Map([...own].map(([fault, some]) => [fault, outagesOf(fault, some)]));
}

function outagesOf({ injectedAt, healedAt, recoveredAt }: FaultRecord, gaps: readonly Gap[]): Outage[] {
  // A slow system makes its clients wait again and again. That is latency, and must not add up to a long outage.
  const waits = Map.groupBy(
    gaps.filter(({ failed }) => failed === 0),
    ({ from }) => from > (healedAt ?? from),
  );
  const longestWaits = [...waits.values()].map(longest);
  return gaps
    .filter((gap) => gap.failed > 0 || longestWaits.includes(gap))
    .map(({ failed, ...outage }) => {
      const isStall = failed === 0 && !outage.isOpen && outage.from > (recoveredAt ?? outage.from);
      const marks = { ...(failed === 0 && { isWait: true as const }), ...(isStall && { isStall }) };
      return { ...outage, from: Math.max(outage.from, injectedAt!), ...marks };
    });
}

/** Counts the requests of each span that were not served. One that was under way in several counts for the one that began last. */
export function failuresIn(timeline: Timeline, spans: readonly Span[]): number[] {
  const failures = spans.map(() => 0);
  const inOrder = [...spans.entries()].sort(([, one], [, other]) => one.from - other.from);
  const routes = clientRoutes(timeline).filter(({ kind }) => kind === 'request');
  const all = { from: inOrder[0]![1].from - REQUEST_MS_MAX, to: Number.POSITIVE_INFINITY };
  for (const second of secondsIn(timeline.seconds, all))
    for (const { unserved, unanswered, failedUntil } of routes.flatMap((route) => second.routes.get(route) ?? [])) {
      const until = unanswered > 0 ? second.to : failedUntil;
      const [place] = inOrder.findLast(([, { from, to }]) => until >= from && second.from <= to) ?? [];
      if (place !== undefined) failures[place]! += unserved;
    }
  return failures.map(Math.round);
}
