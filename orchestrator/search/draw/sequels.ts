/**
 * The second fault of a chain, where the first one calls for it. Most damage lies on a disk and shows only at the next start,
 * and a system soon writes over it. So the crash has to come at once.
 */
import { changesMembers } from '../../model/membership.ts';
import { whyNotDuring } from '../../model/overlap.ts';
import { BAD_DISKS, CUTS, drawCrash, keepsNode, timedMove } from './moves.ts';
import { oneIn } from './sampler.ts';
import { between } from './settings.ts';
import { ANY_NODE, type Target } from './targets.ts';
import type { Drawing, Drawn, Timeline } from './timeline.ts';

/** A node that has ended over its bad disk is not waited for longer than this. */
const DEAD_NODE_MS = 500;

export function drawSequel(first: Drawn, timeline: Timeline, drawing: Drawing): Drawn | undefined {
  const { moves, processes, choices, sampler, random } = drawing;
  const { kind: before, lastsMs, target } = first.fault;
  const crash = (aim: Target, waitMs: (canOverlap: boolean) => number, withinMs?: number) => {
    const kind = drawCrash(moves, `after ${before}`, sampler);
    if (kind === undefined) return undefined;
    const wait = waitMs(whyNotDuring(before, kind, {}) === undefined);
    const start = { follows: true, waitMs: wait, atMs: first.strikesAtMs + wait, withinMs } as const;
    return timeline.draw(timedMove(kind), aim, start, { pace: 'brief' });
  };
  const afterHeal = () => lastsMs + between(random, 200, 1000);
  const same = { ...first.aim, target: 'same', hasLeader: false };
  const all = { target: 'all', nodes: processes, hasLeader: choices.hasLeader };
  if (changesMembers(first.fault))
    return crash(sampler.draw('one crashes after a change', oneIn(3)) ? ANY_NODE : all, afterHeal);
  if (lastsMs === 0) return undefined;
  // A later sync may store what a failed one has not.
  if (BAD_DISKS.includes(before))
    return crash(same, (canOverlap) => (canOverlap ? lastsMs - 100 : afterHeal()), DEAD_NODE_MS);
  // Behind a slow network some nodes lack writes, and a crash then tests whether these were safe.
  if (keepsNode(before))
    return crash(
      choices.hasLeader && processes > 1 ? { ...ANY_NODE, target: 'leader', hasLeader: true } : ANY_NODE,
      () => lastsMs - 100,
    );
  // A node that was cut off drops entries and takes others when it returns.
  const isCut = CUTS.includes(before) && typeof target === 'string';
  return isCut && sampler.draw(`crash after ${before}`, oneIn(3)) ? crash(same, afterHeal) : undefined;
}
