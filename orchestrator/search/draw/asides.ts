/** Faults that wait for a rare call or line of the log. They take no turn, and strike in whichever chain that comes. */

import { isCore } from './moves.ts';
import { evenly } from './sampler.ts';
import { between, briefMs } from './settings.ts';
import type { Drawing, Timeline } from './timeline.ts';
import { nextLine, nextRarePoint } from './triggers.ts';

const POINT_EVERY_MS = 3000;
const LINE_EVERY_MS = 8000;
const WITHIN_MS = 12_000;

export function addAsides(timeline: Timeline, fromMs: number, untilMs: number, drawing: Drawing): void {
  const { moves, observations, sampler, random } = drawing;
  const starts = (everyMs: number) =>
    Array.from({ length: Math.floor((untilMs - fromMs) / everyMs) }, (_, place) => {
      const atMs = fromMs + place * everyMs;
      return { atMs, withinMs: Math.min(WITHIN_MS, untilMs - atMs - 1000) };
    });
  const atCalls = moves.filter(({ isAtCall }) => isAtCall);
  for (const start of atCalls.length === 0 ? [] : starts(POINT_EVERY_MS)) {
    const { kind } = sampler.draw('at a rare call', evenly(atCalls));
    const settings = nextRarePoint(kind, observations, sampler);
    if (settings !== undefined)
      timeline.add({ kind, target: 'any', settings, lastsMs: briefMs(kind, random), ...start });
  }
  const onLines = moves.filter((move) => isCore(move.kind) && !move.isAtCall);
  for (const start of onLines.length === 0 ? [] : starts(LINE_EVERY_MS)) {
    const when = nextLine(observations);
    if (when === undefined) return;
    const { kind } = sampler.draw('on a line', evenly(onLines));
    const waitMs = random.pick([0, between(random, 0, 300)]);
    timeline.add({ kind, target: 'same', settings: {}, lastsMs: briefMs(kind, random), when, waitMs, ...start });
  }
}
