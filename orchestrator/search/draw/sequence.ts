/**
 * Draws the faults of a trial in chains. The chains take turns: each begins when the cluster has recovered from the last, and
 * its faults overlap or come before the recovery.
 */
import type { FaultKind } from '../../model/fault_kinds.ts';
import { changesMembers } from '../../model/membership.ts';
import { whyNotDuring } from '../../model/overlap.ts';
import { TAIL_MS } from '../design.ts';
import type { Changes } from './changes.ts';
import type { Ending } from './endings.ts';
import { drawFollower } from './followers.ts';
import {
  BAD_DISKS,
  CRASHES,
  CUTS,
  drawCrash,
  drawFirstMove,
  drawNextMove,
  hasChange,
  isChange,
  isCore,
  keepsNode,
  type Move,
  timedMove,
} from './moves.ts';
import { evenly, oneIn, type Weights } from './sampler.ts';
import { between, briefMs, type Pace } from './settings.ts';
import { ANY_NODE, SCOPES, type Scope, type Target, targetsOf } from './targets.ts';
import { type Drawing, type Drawn, type Start, Timeline } from './timeline.ts';
import { FREQUENT_MS, nextLine, nextPoint, nextRarePoint } from './triggers.ts';

/** A node that has ended over its bad disk is not waited for longer than this. */
const DEAD_NODE_MS = 500;

const POINT_EVERY_MS = 3000;
const LINE_EVERY_MS = 8000;
const WITHIN_MS = 12_000;

/** The mean time between two faults. While a trial is behind, fewer chains cost an election, and recoveries are disturbed. */
const PACE_MS = 1200;
const SLACK_MS = 10_000;
/** No chain begins later than this before the ending. */
const LAST_CHAIN_MS = 2500;
/** Chains are drawn for this much more time, since some end early. */
const SPARE_MS = 5000;
/** How often each scope is struck. A cut matters most at the leader, whom the others then replace. */
const SCOPES_OF_CUTS: Readonly<Record<Scope, number>> = { one: 1, leader: 2, many: 1 };
/** Several nodes may wait this long for a call. It is the only way to see what the others would otherwise repair. */
const MANY_WAIT_MS = 4000;
const RESTARTS_MAX = 2;
const CHAIN_MAX = 4;
const CHANCE_TO_FOLLOW = 0.6;
/** Clients are served for this long before a chain, so that there is something to lose. */
const CALM_MS = [100, 200, 300, 600];
/** The load that is left after a change, at least. A change may have to wait for the cluster. */
const CHANGE_MS = 8000;
/** The first of these that is allowed takes the leader away while an election is timed. */
const MEASURING: readonly FaultKind[] = ['kill', 'power_failure', 'pause', 'partition'];
const MEASURING_MS = 6000;

export class Sequence {
  readonly #changes: Changes;
  readonly #drawing: Drawing;
  readonly #timeline: Timeline;

  constructor(changes: Changes, drawing: Drawing) {
    this.#changes = changes;
    this.#drawing = drawing;
    this.#timeline = new Timeline(drawing);
  }

  draw(ending: Ending['faults']): Timeline['faults'] {
    const { moves, sampler, random, durationMs } = this.#drawing;
    const { faults, forecast } = this.#timeline;
    const fromMs = this.#measureTimes() ?? 2000;
    const untilMs = ending[0]?.atMs ?? durationMs - TAIL_MS;
    const lastTurnMs = untilMs - LAST_CHAIN_MS;
    let atMs = fromMs;
    while (moves.length > 0 && atMs < Math.min(lastTurnMs + SPARE_MS, durationMs - TAIL_MS - LAST_CHAIN_MS)) {
      const calmMs = random.pick(CALM_MS);
      const mayDisturb = faults.length >= (atMs - SLACK_MS) / PACE_MS || !sampler.draw('spares the leader', oneIn(2));
      const chain = this.#chain({ atMs: atMs + calmMs, calmMs, untilMs: lastTurnMs }, mayDisturb);
      const last = chain && this.#crashInStarts(chain);
      if (last !== undefined) this.#disturbRecovery(last, Math.min(untilMs, forecast.wholeFrom(last.strikesAtMs)));
      atMs = last === undefined ? atMs + 100 : forecast.wholeFrom(last.strikesAtMs);
    }
    // A change needs a cluster that has been healthy for a while.
    if (!hasChange(moves)) addAsides(this.#timeline, fromMs, untilMs, this.#drawing);
    for (const fault of ending) this.#timeline.add(fault);
    return faults;
  }

  /** Begins with the loss of the leader and nothing else, unless its times are known. Returns when other faults may follow. */
  #measureTimes(): number | undefined {
    const { choices, processes, observations } = this.#drawing;
    const kind = MEASURING.find((each) => choices.faults.some((choice) => choice.kind === each));
    if (observations.hasTimes || kind === undefined || !choices.hasLeader || processes === 1) return undefined;
    this.#timeline.add({
      kind,
      target: 'leader',
      settings: {},
      atMs: 1000,
      calmMs: CALM_MS[0]!,
      lastsMs: MEASURING_MS,
    });
    return 1000 + MEASURING_MS + observations.times.startMs;
  }

  /** While the trial is behind its pace, nodes that have crashed do so again in their start. Returns the last fault. */
  #crashInStarts(chain: Drawn): Drawn {
    const { moves, observations, sampler, random } = this.#drawing;
    const { faults, forecast } = this.#timeline;
    let last = chain;
    for (let count = 0; count < RESTARTS_MAX && CRASHES.includes(last.fault.kind); count += 1) {
      if (faults.length >= forecast.wholeFrom(last.strikesAtMs) / PACE_MS) break;
      const kind = drawCrash(moves, 'in a start', sampler)!;
      const waitMs = last.fault.lastsMs + between(random, 20, observations.times.startMs / 2);
      const start = { follows: true, waitMs, atMs: last.strikesAtMs + waitMs } as const;
      const same = { ...last.aim, target: 'same', hasLeader: false };
      last = this.#timeline.draw(timedMove(kind), same, start, { pace: 'brief' }) ?? last;
    }
    return last;
  }

  /** While the trial is behind its pace, brief cuts delay and drop the messages of an election or a catch-up. */
  #disturbRecovery({ strikesAtMs }: Drawn, wholeAtMs: number): void {
    const { moves, sampler, random, processes } = this.#drawing;
    const cuts = moves.filter(({ kind }) => CUTS.includes(kind));
    let atMs = strikesAtMs;
    while (cuts.length > 0 && processes > 1 && this.#timeline.faults.length < wholeAtMs / PACE_MS) {
      const { kind } = sampler.draw('brief cut', evenly(cuts));
      const [waitMs, lastsMs] = [between(random, 600, 1200), briefMs(kind, random)];
      atMs += waitMs;
      if (atMs + lastsMs > wholeAtMs) return;
      this.#timeline.add({ kind, target: 'any', settings: {}, follows: true, atMs, waitMs, lastsMs });
    }
  }

  /**
   * Draws a chain, and returns its last fault.
   * @param mayDisturb whether it may cost the cluster its leader or its majority
   */
  #chain(turn: Start, mayDisturb: boolean): Drawn | undefined {
    const { moves, sampler, random } = this.#drawing;
    const change = this.#changeChain(turn);
    if (change !== undefined) return drawSequel(change, this.#timeline, this.#drawing) ?? change;
    const first = this.#first(turn, mayDisturb);
    if (first === undefined) return undefined;
    const sequel = drawSequel(first, this.#timeline, this.#drawing);
    let last = sequel ?? first;
    // A node may well have exited over an error, and what follows a fault that missed is left out.
    if (first.fault.kind === 'io_error') return last;
    for (let length = sequel ? 2 : 1; length < CHAIN_MAX && random.float() < CHANCE_TO_FOLLOW; length += 1) {
      const next = drawNextMove(moves, sampler);
      last = (next && drawFollower(last, next, mayDisturb, this.#timeline, this.#drawing)) ?? last;
    }
    return last;
  }

  #first(turn: Start, mayDisturb: boolean): Drawn | undefined {
    const { moves, processes, choices, observations, sampler } = this.#drawing;
    const others = moves.filter(({ kind }) => !isChange(kind));
    if (others.length === 0) return undefined;
    const move = drawFirstMove(others, sampler);
    const possible = SCOPES.filter((scope) => targetsOf(move, scope, processes, choices).length > 0);
    if (possible.length === 0) return undefined;
    const scopes: Weights<Scope> = possible.map((each) => [each, CUTS.includes(move.kind) ? SCOPES_OF_CUTS[each] : 1]);
    const scope = mayDisturb ? sampler.draw(`scope of ${move.kind} ${move.isAtCall}`, scopes) : possible[0]!;
    const everyMsMax = scope === 'many' ? MANY_WAIT_MS : FREQUENT_MS;
    const trigger = move.isAtCall ? nextPoint(move.kind, everyMsMax, observations, sampler) : undefined;
    if (move.isAtCall && trigger === undefined) return undefined;
    const aim = sampler.draw(`target of ${move.kind} ${scope}`, evenly(targetsOf(move, scope, processes, choices)));
    return this.#timeline.draw(move, aim, turn, { trigger, pace: paceOf(move, mayDisturb, processes) });
  }

  /** In a trial with changes, two of three chains begin with one, and half of these with two. Returns the last. */
  #changeChain(turn: Start): Drawn | undefined {
    const { moves, sampler } = this.#drawing;
    if (!hasChange(moves) || sampler.draw('no change', oneIn(3))) return undefined;
    const first = this.#change(turn);
    if (first === undefined || first.fault.kind === 'upgrade' || !sampler.draw('two changes', oneIn(2))) return first;
    return this.#change({ follows: true, waitMs: 200, atMs: first.strikesAtMs + 200 }) ?? first;
  }

  #change(start: Start): Drawn | undefined {
    const { moves, durationMs, observations } = this.#drawing;
    const strikesAtMs = start.atMs + observations.times.startMs + observations.times.electionMs;
    if (strikesAtMs >= durationMs - CHANGE_MS) return undefined;
    const kinds = moves.map(({ kind }) => kind).filter(isChange);
    const change = this.#changes.take(kinds, start.atMs > durationMs / 2);
    return change && { fault: this.#timeline.add({ ...change, lastsMs: 0, ...start }), aim: ANY_NODE, strikesAtMs };
  }
}

/** Nobody goes on without a lone node, so it gains little from being away for long. */
function paceOf({ kind }: Move, mayDisturb: boolean, processes: number): Pace {
  if (!isCore(kind)) return kind === 'disk_stall' || kind === 'clock_skew' ? 'lasting' : 'leading';
  if (!mayDisturb) return 'brief';
  return processes === 1 ? 'sudden' : 'lasting';
}

/** Faults that wait for a rare call or line of the log. They take no turn, and strike in whichever chain that comes. */
function addAsides(timeline: Timeline, fromMs: number, untilMs: number, drawing: Drawing): void {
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

/**
 * The second fault of a chain, where the first one calls for it. Most damage lies on a disk and shows only at the next start,
 * and a system soon writes over it. So the crash has to come at once.
 */
function drawSequel(first: Drawn, timeline: Timeline, drawing: Drawing): Drawn | undefined {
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
