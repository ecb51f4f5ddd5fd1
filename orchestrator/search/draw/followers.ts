/** Draws a fault that follows another: while that lasts, at its end, while the node returns, or on an event. */
import { FAULTS } from '../../model/fault_kinds.ts';
import { whyNotDuring } from '../../model/overlap.ts';
import { type Fault, wholeSeconds } from '../design.ts';
import { CRASHES, keepsNode, type Move } from './moves.ts';
import type { Times } from './observations.ts';
import { evenly } from './sampler.ts';
import { between } from './settings.ts';
import { ANY_NODE, fits, type Target } from './targets.ts';
import type { Drawing, Drawn, Start, Timeline } from './timeline.ts';
import { FREQUENT_MS, nextPoint } from './triggers.ts';

type Relation = 'during' | 'at its end' | 'on return' | 'ready' | 'elected';

/**
 * Returns undefined if the chain ends.
 * @param mayDisturb whether other nodes may be struck, too
 */
export function drawFollower(
  before: Drawn,
  move: Move,
  mayDisturb: boolean,
  timeline: Timeline,
  drawing: Drawing,
): Drawn | undefined {
  const { observations, sampler, random } = drawing;
  const relation = sampler.draw(`relation to ${before.fault.kind}`, evenly(relationsTo(before, observations.times)));
  const start = startAfter(before, relation, drawing);
  const trigger = move.isAtCall ? nextPoint(move.kind, FREQUENT_MS, observations, sampler) : undefined;
  if (move.isAtCall && trigger === undefined) return undefined;
  const aims = aimsAfter(before, move, start, mayDisturb, timeline, drawing);
  if (aims.length === 0) return undefined;
  const aim = random.pick(aims);
  const isAway = aim.target === 'same' && overlaps(before, start) && !keepsNode(before.fault.kind);
  // What follows is lost with a fault that finds no leader, so that waits for an election.
  const withinMs =
    start.withinMs ?? (aim.target === 'leader' && !trigger ? longestWaitMs(observations.times.recoveryMs) : undefined);
  return timeline.draw(move, aim, { ...start, withinMs }, { trigger, isAway, pace: mayDisturb ? 'sudden' : 'brief' });
}

function longestWaitMs(usualMs: number): number {
  return wholeSeconds(2 * usualMs) + 1000;
}

function relationsTo({ fault, aim }: Drawn, { electionMs }: Times): Relation[] {
  const { restartsNode = false } = FAULTS[fault.kind];
  const isNoticed = fault.lastsMs > electionMs && !keepsNode(fault.kind);
  const isPossible: Record<Relation, boolean> = {
    during: fault.lastsMs > 0,
    'at its end': fault.lastsMs >= 200 && !restartsNode,
    'on return': true,
    ready: restartsNode && fault.lastsMs > 0,
    elected: aim.hasLeader && (restartsNode || isNoticed),
  };
  return (Object.keys(isPossible) as Relation[]).filter((relation) => isPossible[relation]);
}

function startAfter(
  { fault: { lastsMs }, strikesAtMs }: Drawn,
  relation: Relation,
  { random, observations }: Drawing,
): Start {
  const { startMs, electionMs, recoveryMs } = observations.times;
  const after = (waitMs: number): Start => ({ follows: true, waitMs, atMs: strikesAtMs + waitMs });
  const onEvent = (when: Fault['when'], expectedMs: number): Start => ({
    follows: true,
    when,
    waitMs: random.pick([0, between(random, 0, 300)]),
    withinMs: longestWaitMs(Math.max(expectedMs, recoveryMs)),
    atMs: strikesAtMs + Math.round(expectedMs),
  });
  if (relation === 'during') return after(between(random, 0, lastsMs - 10));
  if (relation === 'at its end') return after(lastsMs - 100);
  if (relation === 'on return') return after(lastsMs + between(random, 0, startMs + 500));
  if (relation === 'elected') return onEvent({ role: 'leader' }, electionMs);
  return onEvent('ready', lastsMs + startMs);
}

/** Returns the targets to pick from. The same nodes count twice; the others are another node, the leader and, after the heal, all. */
function aimsAfter(
  before: Drawn,
  { kind }: Move,
  start: Start,
  mayDisturb: boolean,
  { forecast }: Timeline,
  { processes, choices, observations }: Drawing,
): Target[] {
  const isElected = typeof start.when === 'object' && 'role' in start.when;
  const isOverlap = overlaps(before, start);
  // After a partition into groups or a removal, `same` and `other` mean nothing.
  const hasNodes =
    start.when !== undefined || (typeof before.fault.target === 'string' && before.fault.kind !== 'remove');
  const isBlocked = before.fault.kind === kind || whyNotDuring(before.fault.kind, kind, {}) !== undefined;
  const aims: Target[] = [];
  if (hasNodes && !(isOverlap && isBlocked)) {
    const nodes = start.when === undefined ? before.aim.nodes : 1;
    const stillLeads = isOverlap && before.aim.hasLeader && start.waitMs! < observations.times.electionMs / 2;
    const same = { target: 'same', nodes, hasLeader: isElected || stillLeads };
    aims.push(same, same);
  }
  if (mayDisturb && forecast.running(start.atMs) > 0 && before.aim.nodes < processes) {
    aims.push(hasNodes ? { ...ANY_NODE, target: 'other' } : ANY_NODE);
    if (choices.hasLeader && !isElected && forecast.isServing(start.atMs))
      aims.push({ target: 'leader', nodes: 1, hasLeader: true });
  }
  const isWhole = !isOverlap && start.when === undefined && processes > 1;
  if (mayDisturb && isWhole && CRASHES.includes(kind))
    aims.push({ target: 'all', nodes: processes, hasLeader: choices.hasLeader });
  return aims.filter(({ target, nodes }) => fits({ kind, target: nodes > 1 ? 'all' : target }, processes, choices));
}

function overlaps({ fault, strikesAtMs }: Drawn, { when, atMs }: Start): boolean {
  return when === undefined && atMs < strikesAtMs + fault.lastsMs;
}
