/** Says when the cases that a checker found happened, measured against the faults. Pure. */
import { listText } from '../../basics/list_text.ts';
import type { CheckerFinding, Dated, Moment } from '../../checkers/index.ts';
import { formatDuration } from '../model/duration.ts';
import type { Span } from '../model/verdict.ts';
import type { FaultWindow } from './inputs.ts';
import { activeFaults, at, theFaults, underFault } from './sentence.ts';

/** A fault may undo what was done right before it, such as a write that was on no disk. */
const SHORTLY_MS = 1000;
/** The time of an injection is recorded before the fault takes effect, so a node may still answer for this long. */
const INJECTION_LAG_MS = 100;
/** The text names the time before the faults if at least this share of the dated cases happened then. */
const BEFORE_SHARE_MIN = 0.9;

/** The cases that happened right before one injection. */
interface CasesBeforeFault {
  readonly fault: FaultWindow;
  readonly ms: number;
  readonly count: number;
}

/** Returns a text such as `at least 173 writes acknowledged in the 2.1 s before the fault "node-dies" are lost` */
export function findingText(finding: CheckerFinding, faults: readonly FaultWindow[], loading: Span): string {
  const { text, count, dated } = finding;
  if (dated === undefined) return text;
  const { moments } = dated.occurrences;
  const all = sum(moments);
  const { subject, lead, ...ofOperations } = dated;
  if (lead !== undefined)
    return findingText({ ...lead, dated: ofOperations }, faults, loading) + text.slice(lead.text.length);
  if (subject !== undefined)
    return `${text}; ${findingText({ text: subject, count: all, dated: ofOperations }, faults, loading)}`;
  const beforeFaults = casesBeforeFaults(moments, faults);
  if (sum(beforeFaults) < BEFORE_SHARE_MIN * all)
    return withTime(finding, dated, all, spanText(moments, faults, loading));
  const byFault = [...Map.groupBy(beforeFaults, ({ fault }) => fault.name)].map(([name, some]) => ({
    count: sum(some),
    when: `in the ${formatDuration(Math.max(...some.map(({ ms }) => ms)))} before ${theFaults([name])}`,
  }));
  if (byFault.length > 1)
    return `${text}, ${listText(byFault.map((part, place) => `${part.count} ${place === 0 ? `${dated.verb} ` : ''}${part.when}`))}`;
  const [only] = byFault;
  return only!.count === count && dated.text
    ? dated.text(only!.when)
    : withTime(finding, dated, only!.count, only!.when);
}

function withTime({ text, count }: CheckerFinding, { verb }: Dated, some: number, when: string): string {
  return `${text}, ${some < count ? `${some} of them ` : ''}${verb} ${when}`;
}

function sum(parts: readonly { readonly count: number }[]): number {
  return parts.reduce((total, { count }) => total + count, 0);
}

/**
 * Groups the moments by the next injection. A group is kept if it ends right before that injection, while no other
 * fault is active.
 */
function casesBeforeFaults(moments: readonly Moment[], faults: readonly FaultWindow[]): CasesBeforeFault[] {
  const sorted = faults.toSorted((a, b) => a.from - b.from);
  const byNext = Map.groupBy(moments, ({ to }) => sorted.find(({ from }) => to <= from + INJECTION_LAG_MS));
  return [...byNext].flatMap(([fault, some]) => {
    const { from } = some[0]!;
    const { to } = some.at(-1)!;
    if (fault === undefined || from >= fault.from || fault.from - to > SHORTLY_MS) return [];
    const last = Math.min(to, fault.from - 1);
    if (activeFaults([{ from: last, to: last + 1 }], faults).length > 0) return [];
    return [{ fault, ms: Math.max(1, fault.from - from), count: sum(some) }];
  });
}

/** Returns a text such as `from +3 s to +12 s during the fault "cut"`, or `at +3 s with no fault active`. */
function spanText(moments: readonly Moment[], faults: readonly FaultWindow[], loading: Span): string {
  const { from } = moments[0]!;
  const { to } = moments.at(-1)!;
  const [first, last] = [at(from, loading), at(to, loading)];
  const when = first === last ? `at ${first}` : `from ${first} to ${last}`;
  const next = faults.find(
    (fault) => from < fault.from && Math.abs(fault.from - to) <= SHORTLY_MS && to <= fault.from + INJECTION_LAG_MS,
  );
  const around = moments.map((moment) => faults.find((fault) => isWithin(moment, fault)));
  // If every case happened during an injection, do not count the gaps between injections as time without the fault.
  const circumstance = around.every((fault) => fault !== undefined)
    ? underFault(
        { from, to: to + 1 },
        around.map(({ name }) => ({ name, from, to: to + 1 })),
      )
    : underFault({ from, to: to + 1 }, faults);
  return `${when}${circumstance}${next === undefined ? '' : `, right before ${theFaults([next.name])}`}`;
}

function isWithin({ from, to }: Span, fault: FaultWindow): boolean {
  return fault.from <= from && to < (fault.healedAt ?? fault.to);
}
