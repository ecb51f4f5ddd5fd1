/** Decides whether the bridge, and not the system, limited a load. Pure. */

import { counted } from '../../../basics/counted.ts';
import { CONNECTIONS_VARIABLE, type Strain, type StrainSpan } from '../../model/bridge.ts';
import { formatDuration } from '../../model/duration.ts';
import type { Span } from '../../model/verdict.ts';

/** Probes and role checks give up after this time, so a longer stall looks like an outage. */
const STALL_MS_MAX = 1000;
/** Strain must last this long to count. Anything shorter is a burst, such as the calls that waited for a paused node. */
const LASTING_MS = 3000;
/** The bridge explains a missed latency objective if it held up this share of the calls for half the objective. */
const HELD_SHARE_MAX = 0.01;

/** What took this share of a span is its cause. */
const CAUSE_SHARE = 0.5;

const BLOCKED = 'a driver call is blocking it, or the machine is too busy';

/** Returns why the bridge kept clients from being served within `window`, or undefined if it did not. */
export function bottleneckOf(strain: Strain, window: Span): string | undefined {
  const stallMs = longestIn(strain.stalls, window);
  if (stallMs >= STALL_MS_MAX)
    return `the bridge's event loop was blocked for ${formatDuration(stallMs)}: ${causeOf(longest(strain.stalls, window)) ?? BLOCKED}`;
  const busyMs = longestIn(strain.busy, window);
  if (busyMs >= LASTING_MS)
    return `the bridge was fully busy for ${formatDuration(busyMs)}: ${causeOf(longest(strain.busy, window)) ?? 'lower the rate, or use a quieter machine'}`;
  const crowdedMs = longestIn(strain.crowded, window);
  if (crowdedMs < LASTING_MS) return undefined;
  const remedy = `lower the rate, or raise ${CONNECTIONS_VARIABLE} (now ${strain.connections}) and the node's own limit`;
  return `for ${formatDuration(crowdedMs)} calls waited in the bridge for a connection to a node that kept answering: ${remedy}`;
}

/** Whether the bridge was a bottleneck without ever stalling, so that every call, probe and role check was still served. */
export function isOnlyFull(strain: Strain, window: Span): boolean {
  return bottleneckOf(strain, window) !== undefined && longestIn(strain.stalls, window) < STALL_MS_MAX;
}

/** Returns why the bridge alone may have missed a latency objective of `limitMs`, or undefined if its stalls were too short for that. */
export function delayOf({ stalls }: Strain, window: Span, limitMs: number): string | undefined {
  // A call that arrives in a stall waits for the rest of it.
  const heldMs = lengthsIn(stalls, window).reduce((sum, ms) => sum + Math.max(0, ms - limitMs / 2), 0);
  const share = heldMs / (window.to - window.from);
  if (!(share > HELD_SHARE_MAX)) return undefined;
  const held = `${Math.round(share * 100)} % of the calls for more than ${formatDuration(limitMs / 2)}`;
  const lengths = lengthsIn(stalls, window);
  const long = stalls.filter((_, place) => lengths[place]! > limitMs / 2);
  return `the bridge's event loop held up ${held}: ${causeOf(long) ?? BLOCKED}`;
}

/** Says what took the time of these spans, with the next step. Undefined if that is not known. */
function causeOf(spans: readonly StrainSpan[]): string | undefined {
  if (spans.some(({ runningMs }) => runningMs === undefined)) return undefined;
  const total = (of: (span: StrainSpan) => number | undefined) => spans.reduce((sum, span) => sum + (of(span) ?? 0), 0);
  const allMs = total(({ from, to }) => to - from);
  const runningMs = total((span) => span.runningMs);
  const starvedMs = total((span) => span.starvedMs);
  const openings = total((span) => span.openings);
  const opening = openings === 0 ? '' : `, while the driver opened ${counted(openings, 'connection')}`;
  const worked = `it used the CPU for ${formatDuration(runningMs)}${opening}`;
  if (starvedMs >= CAUSE_SHARE * allMs)
    return `it waited for a free CPU for ${formatDuration(starvedMs)}, and ${worked}. Use a quieter machine`;
  if (runningMs >= CAUSE_SHARE * allMs) return `${worked}. Lower the rate, or use a lighter driver`;
  if (spans.some((span) => span.starvedMs === undefined)) return undefined;
  return 'it was neither using nor waiting for a CPU, so a driver call is blocking it, or the whole machine froze';
}

/** Returns a list of the span that has the most time within the window. */
function longest(spans: readonly StrainSpan[], window: Span): StrainSpan[] {
  return [spans[lengthsIn(spans, window).indexOf(longestIn(spans, window))]!];
}

function longestIn(spans: readonly Span[], window: Span): number {
  return lengthsIn(spans, window).reduce((most, ms) => Math.max(most, ms), 0);
}

function lengthsIn(spans: readonly Span[], window: Span): number[] {
  return spans.map(({ from, to }) => Math.max(0, Math.min(to, window.to) - Math.max(from, window.from)));
}
