/** The parts that reasons share: a time, the faults that were active at it, and the series that a rule lacks. */

import { listText } from '../../basics/list_text.ts';
import { formatDuration } from '../model/duration.ts';
import type { Excuse } from '../model/findings.ts';
import { intersect, lengthOf, Overlaps } from '../model/spans.ts';
import type { Span } from '../model/verdict.ts';
import type { FaultWindow, RunFacts } from './inputs.ts';

/** Words a failure that has a cause outside the system. */
export function excusedBy(excuse: Excuse, failure: string, cause: string) {
  const advice = excuse === 'busy machine' ? ': repeat it on a quiet machine' : '';
  return { result: 'inconclusive', excuse, reason: `${failure}; but ${cause}${advice}` } as const;
}

/** Formats a time relative to the start of the load: `+31 s`. */
export function at(time: number, loading: Span): string {
  const ms = time - loading.from;
  return `${ms < 0 ? '−' : '+'}${formatDuration(Math.abs(ms))}`;
}

/** The names of the faults that were active in any of the spans, each once. */
export function activeFaults(spans: readonly Span[], faults: readonly FaultWindow[]): string[] {
  const active = new Overlaps(faults.map((fault) => ({ from: fault.from, to: endOf(fault) })));
  return [...new Set(spans.flatMap((span) => active.indicesIn(span).map((place) => faults[place]!.name)))];
}

/** A fault that is never healed stays active after its window. */
function endOf({ to, healedAt = to, lost }: FaultWindow): number {
  return lost === undefined ? to : healedAt;
}

/**
 * Relates a span to the faults: ` during the fault "leader-dies"`, `, 3 s of it during …` or
 * `, 5 s after the fault "leader-dies" was over`. It is empty without faults: a system that runs elsewhere may have had some of its own.
 */
export function underFault(span: Span, faults: readonly FaultWindow[]): string {
  if (faults.length === 0) return '';
  const broken = faults.map((fault) => ({ ...fault, to: Math.min(fault.healedAt ?? fault.to, endOf(fault)) }));
  const active = activeFaults([span], broken);
  if (active.length > 0) {
    const shared = intersect([span], broken).reduce((sum, piece) => sum + lengthOf(piece), 0);
    const part = shared < lengthOf(span) ? `, ${formatDuration(shared)} of it` : '';
    return `${part} during ${theFaults(active)}`;
  }
  const recovering = activeFaults([span], faults);
  if (recovering.length > 0) return ` while the system recovered from ${theFaults(recovering)}`;
  const last = broken.filter((fault) => fault.to <= span.from).sort((a, b) => b.to - a.to)[0];
  return last === undefined
    ? ' with no fault active'
    : `, ${formatDuration(span.from - last.to)} after ${theFaults([last.name])} was over`;
}

/** Returns `the fault "cut"` or `the faults "a" and "b"`. A bare name such as `disk` would read as a word. */
export function theFaults(names: readonly string[]): string {
  return `the ${names.length === 1 ? 'fault' : 'faults'} ${listText(names.map((name) => `"${name}"`))}`;
}

/** Says which series a rule lacks. An objective is given by its name in the scenario. */
export function describeMissing([first, ...more]: readonly string[], { objectives }: RunFacts): string {
  const objective = /^gameday_objective_(\w+)_(seconds|ratio|per_second)/.exec(first!)?.[1];
  if (objective !== undefined)
    return objective in objectives
      ? `this run has no series for the objective \`${objective}\``
      : `the scenario has no objective \`${objective}\``;
  if (first!.startsWith('gameday_member_time_to_limit_seconds'))
    return 'no member ran under load for 2 min without a restart while its memory was measured, so memory growth is unknown';
  const others = more.length === 0 ? '' : ` (nor ${more.map((selector) => `\`${selector}\``).join(', ')})`;
  return `no series matched \`${first}\`${others}, so the alert could not have fired`;
}
