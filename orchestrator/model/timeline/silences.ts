/** Finds the routes that are no longer answered. k6 has counted no failure there, so they are no gap in its record. Pure. */
import { CALM_MS } from '../clients.ts';
import type { Route } from './counts.ts';
import type { Gap } from './gaps.ts';
import { clientRoutes, type Timeline } from './timeline.ts';

/** A silence must be this many times as long as the longest earlier one. */
const TIMES_USUAL = 3;

/** Returns the gaps of the timeline, with the one that begins when the last answer of all routes, or of one, has come. */
export function gapsWithSilence(timeline: Timeline): readonly Gap[] {
  const routes = clientRoutes(timeline);
  const [silence] = [
    silenceOf(timeline, routes),
    ...routes.map((route) => silenceOf(timeline, [route], route.name)),
  ].filter((gap) => gap !== undefined);
  if (silence === undefined) return timeline.gaps;
  const met = timeline.gaps.filter(
    ({ to, of }) => to >= silence.from && (of === silence.of || silence.of === undefined),
  );
  const from = Math.min(silence.from, ...met.map((gap) => gap.from));
  const failed = met.reduce((sum, gap) => sum + gap.failed, 0);
  return [...timeline.gaps.filter((gap) => !met.includes(gap)), { ...silence, from, failed }];
}

function silenceOf({ seconds, end }: Timeline, routes: readonly Route[], of?: string): Gap | undefined {
  let [servedUntil, lastServedAt, lastWaitingAt, usualMs, busySeconds] = [0, 0, 0, 0, 0];
  for (const { from, to, routes: all } of seconds) {
    const parts = routes.flatMap((route) => all.get(route) ?? []);
    if (parts.some(({ unanswered }) => unanswered > 0)) lastWaitingAt = to;
    if (!parts.some(({ served }) => served > 0)) continue;
    if (lastWaitingAt === 0 && lastServedAt > 0) usualMs = Math.max(usualMs, from - lastServedAt);
    servedUntil = Math.max(servedUntil, ...parts.map((counts) => counts.servedUntil));
    lastServedAt = to;
    busySeconds += 1;
  }
  const isSilent = end - servedUntil > Math.max(CALM_MS, of === undefined ? 0 : TIMES_USUAL * usualMs);
  // A route that is called only at the start, such as a login, falls silent by design. So only a regular route can have an outage.
  const isRegular = busySeconds >= (of === undefined ? 1 : TIMES_USUAL);
  if (!isSilent || !isRegular || lastWaitingAt < lastServedAt - 1000 || lastWaitingAt === 0) return undefined;
  return { from: servedUntil, to: end, failed: 0, isOpen: true, ...(of !== undefined && { of }) };
}
