/**
 * Draws the faults of a trial, one after the other. Each is drawn from what the forecast allows at its time, and either
 * begins a chain or follows the last fault: while that lasts, at its end, while the node returns, or on an event.
 */
import type { Prng } from '../../../basics/prng.ts';
import { FAULTS, type FaultKind, whyNotDuring } from '../../model/index.ts';
import { type Fault, TAIL_MS, wholeSeconds } from '../design.ts';
import type { Choices } from '../space.ts';
import { type Ambush, nextLine, nextPoint } from './ambushes.ts';
import { type Changes, isChange } from './changes.ts';
import { Forecast } from './forecast.ts';
import { drawMoves, type Move } from './moves.ts';
import type { Observations, Times } from './observations.ts';
import { evenly, oneIn, Sampler, type Weights } from './sampler.ts';
import { between, drawLength, drawSettings, type Pace } from './settings.ts';
import { fits, SCOPES, type Scope, type Target, targetsOf } from './targets.ts';

export interface SequenceOptions {
  readonly moves: readonly Move[];
  readonly changes: Changes;
  readonly choices: Choices;
  /** The number of processes that faults can strike. */
  readonly processes: number;
  readonly durationMs: number;
  readonly observations: Observations;
  readonly sampler: Sampler;
  readonly random: Prng;
}

/** How a fault begins. */
type Start = Pick<Fault, 'atMs' | 'follows' | 'when' | 'waitMs' | 'withinMs'>;

/** A fault that was drawn, with the time at which it will probably strike. */
interface Drawn {
  readonly fault: Fault;
  readonly aim: Target;
  readonly strikesAtMs: number;
}

interface Extras {
  readonly pace: Pace;
  readonly ambush?: Ambush | undefined;
  /** Whether the fault before it has taken its nodes away already. */
  readonly isAway?: boolean;
}

type Relation = 'during' | 'at its end' | 'on return' | 'ready' | 'elected';

/** The mean time between two faults, if the cluster can take them, and at the slowest. */
const PACE_MS = 900;
const PACE_MS_MAX = 1300;
/** The load that is left after a change, at least. A change may have to wait for the cluster. */
const CHANGE_MS = 8000;
const SERVED_MS = 300;
const LEFT_MS_MIN = 200;
/** The time after which other moves are drawn. */
const PHASE_MS = 8000;
const MEASURING: readonly FaultKind[] = ['kill', 'power_failure', 'pause', 'partition'];
const MEASURING_MS = 7000;
const OTHERS_MS_MAX = 6000;
const CHAIN_MAX = 4;
const CHANCE_TO_FOLLOW = 0.6;
/** The most time without service that the faults may cost. Only what is acknowledged in between can be lost. */
const OUTAGE_SHARES = [0.3, 0.45, 0.6];
/** These leave a node in the cluster, though slow or unreliable. */
const KEEPS_NODE = /^(latency|bandwidth|stall|packet_loss|message_|slow_fsync|lying_fsync|clock_skew|operate)/;
const ANY_NODE: Target = { target: 'any', nodes: 1, hasLeader: false };

export class Sequence {
  readonly #options: SequenceOptions;
  readonly #times: Times;
  readonly #forecast: Forecast;
  readonly #faults: Fault[] = [];
  /** The moves of the current phase, with a sampler that gives each its turn. */
  #phase: { readonly moves: Weights<Move>; readonly sampler: Sampler; readonly endsAtMs: number } | undefined;

  constructor(options: SequenceOptions) {
    this.#options = options;
    this.#times = options.observations.times;
    this.#forecast = new Forecast(options.processes, this.#times);
  }

  draw(): Fault[] {
    const { sampler, random, durationMs, moves } = this.#options;
    const outageShare = sampler.draw('outage share', evenly(OUTAGE_SHARES));
    let atMs = this.#measureTimes() ?? between(random, 1000, 2000);
    while (moves.length > 0 && atMs < durationMs - TAIL_MS) {
      if (atMs >= (this.#phase?.endsAtMs ?? 0))
        this.#phase = { moves: drawMoves(moves, sampler), sampler: new Sampler(random), endsAtMs: atMs + PHASE_MS };
      const mayDisturb = this.#forecast.outageShare(atMs) < outageShare;
      const before = this.#faults.length;
      const first = this.#first(atMs, mayDisturb);
      let last = first;
      while (last !== undefined && this.#faults.length - before < CHAIN_MAX && random.float() < CHANCE_TO_FOLLOW)
        last = this.#follower(last, mayDisturb || last.aim.hasLeader);
      const paceMs = PACE_MS * Math.max(0.2, this.#faults.length - before);
      const waitedMs = first === undefined ? 0 : first.strikesAtMs - atMs;
      atMs += Math.max(waitedMs, between(random, paceMs / 2, paceMs * 1.5));
    }
    return this.#faults;
  }

  #nextMove(): Move {
    const { moves, sampler } = this.#phase!;
    return sampler.draw('move', moves, 1);
  }

  /** Begins with the loss of the leader and nothing else, unless its times are known. Returns when other faults may follow. */
  #measureTimes(): number | undefined {
    const { moves, choices, processes, observations } = this.#options;
    const kind = MEASURING.find((each) => moves.some((move) => move.kind === each));
    if (observations.hasTimes || kind === undefined || !choices.hasLeader || processes === 1) return undefined;
    this.#faults.push({
      name: this.#name(kind),
      kind,
      target: 'leader',
      settings: {},
      atMs: 1000,
      lastsMs: MEASURING_MS,
    });
    return 1000 + MEASURING_MS + this.#times.startMs;
  }

  /** Draws the first fault of a chain. Returns undefined if the cluster can take none. */
  #first(fromMs: number, mayDisturb: boolean): Drawn | undefined {
    const { processes, choices, observations, sampler } = this.#options;
    const move = this.#nextMove();
    if (isChange(move.kind)) return this.#change(move, fromMs);
    const isHarmless = this.#forecast.spare(fromMs) > 0 || KEEPS_NODE.test(move.kind);
    const allowed = mayDisturb ? SCOPES : isHarmless ? (['one'] as const) : [];
    const scopes = allowed.filter((scope) => targetsOf(move, scope, processes, choices).length > 0);
    if (scopes.length === 0) return this.#filler(move, fromMs);
    const line = !move.isAtCall && sampler.draw('on a line', oneIn(5)) ? nextLine(observations) : undefined;
    const ambush = move.isAtCall ? nextPoint(move.kind, observations, sampler) : line;
    if (move.isAtCall && ambush === undefined) return undefined;
    const scope = mayDisturb ? sampler.draw(`scope of ${ambush?.name ?? move.kind}`, evenly(scopes)) : 'one';
    const atMs = this.#whenOpen(scope, fromMs);
    let aim = sampler.draw(`target of ${move.kind} ${scope}`, evenly(targetsOf(move, scope, processes, choices)));
    if (scope === 'one' && !this.#forecast.isServing(atMs)) aim = ANY_NODE;
    if (line !== undefined && scope !== 'many') aim = { ...ANY_NODE, target: 'same' };
    return this.#add(move, aim, { atMs }, { ambush, pace: line === undefined ? 'lasting' : 'sudden' });
  }

  /** Returns the first time at which the scope has its nodes. A leader is struck only when clients have used it for a moment. */
  #whenOpen(scope: Scope, fromMs: number): number {
    const forecast = this.#forecast;
    const isOpen = (atMs: number) => {
      if (scope === 'one') return forecast.running(atMs) > 0;
      const hasNodes = scope === 'leader' || forecast.running(atMs) === this.#options.processes;
      return hasNodes && forecast.isServing(atMs) && forecast.isServing(atMs - SERVED_MS);
    };
    let atMs = fromMs;
    while (!isOpen(atMs)) atMs += 100;
    return atMs;
  }

  /** Keeps up the pace while the cluster can take no more than a brief fault of any node. */
  #filler(move: Move, atMs: number): Drawn | undefined {
    const isBehind = this.#faults.length < atMs / PACE_MS_MAX;
    const hasMajority = this.#options.processes > 1 && this.#forecast.spare(atMs) >= 0;
    if (!isBehind || !hasMajority || move.isAtCall) return undefined;
    return this.#add(move, this.#minorNode(atMs), { atMs }, { pace: 'brief' });
  }

  /** Returns a follower, or any node while nobody has a role. */
  #minorNode(atMs: number): Target {
    const hasRoles = this.#options.choices.hasLeader && this.#forecast.isServing(atMs);
    return hasRoles ? { ...ANY_NODE, target: 'follower' } : ANY_NODE;
  }

  /** An operator changes only a cluster that is whole. Other faults then meet the change, or what it has left. */
  #change({ kind }: Move, fromMs: number): Drawn | undefined {
    const { changes, durationMs } = this.#options;
    const { startMs, electionMs } = this.#times;
    const atMs = this.#whenOpen('many', fromMs);
    const strikesAtMs = atMs + startMs + electionMs;
    const change = strikesAtMs < durationMs - CHANGE_MS ? changes.take(kind) : undefined;
    if (change === undefined) return undefined;
    const fault = { name: this.#name(kind), kind, ...change, lastsMs: 0, atMs };
    this.#faults.push(fault);
    return { fault, aim: ANY_NODE, strikesAtMs };
  }

  #name(kind: FaultKind): string {
    return `${kind.replaceAll('_', '-')}-${this.#faults.length + 1}`;
  }

  /** Draws a fault that follows another. Returns undefined if the chain ends. */
  #follower(before: Drawn, mayDisturb: boolean): Drawn | undefined {
    const { observations, sampler, random } = this.#options;
    const move = this.#nextMove();
    if (isChange(move.kind)) return undefined;
    const relation = sampler.draw(`relation to ${before.fault.kind}`, evenly(this.#relations(before)));
    const start = this.#startAfter(before, relation);
    const aims = this.#aimsAfter(before, move, start, mayDisturb);
    if (aims.length === 0) return undefined;
    const aim = random.pick(aims);
    const ambush = move.isAtCall ? nextPoint(move.kind, observations, sampler) : undefined;
    if (move.isAtCall && ambush === undefined) return undefined;
    const isAway = aim.target === 'same' && overlaps(before, start) && !KEEPS_NODE.test(before.fault.kind);
    return this.#add(move, aim, start, { ambush, isAway, pace: 'sudden' });
  }

  #relations({ fault, aim }: Drawn): Relation[] {
    const { restartsNode = false } = FAULTS[fault.kind];
    const losesLeader = aim.hasLeader && (restartsNode || fault.lastsMs > this.#times.electionMs);
    const isPossible: Record<Relation, boolean> = {
      during: fault.lastsMs > 0,
      'at its end': fault.lastsMs >= 200 && !restartsNode,
      'on return': true,
      ready: restartsNode && fault.lastsMs > 0,
      elected: losesLeader && !KEEPS_NODE.test(fault.kind),
    };
    return (Object.keys(isPossible) as Relation[]).filter((relation) => isPossible[relation]);
  }

  #startAfter({ fault: { lastsMs }, strikesAtMs }: Drawn, relation: Relation): Start {
    const { random } = this.#options;
    const { startMs, electionMs } = this.#times;
    const after = (waitMs: number): Start => ({ follows: true, waitMs, atMs: strikesAtMs + waitMs });
    const onEvent = (when: Fault['when'], expectedMs: number): Start => ({
      follows: true,
      when,
      waitMs: random.pick([0, between(random, 0, 300)]),
      withinMs: wholeSeconds(2 * expectedMs) + 1000,
      atMs: strikesAtMs + Math.round(expectedMs),
    });
    if (relation === 'during') return after(between(random, 0, lastsMs - 10));
    if (relation === 'at its end') return after(lastsMs - 100);
    if (relation === 'on return') return after(lastsMs + between(random, 0, startMs + 300));
    return relation === 'ready' ? onEvent('ready', lastsMs + startMs) : onEvent({ role: 'leader' }, electionMs);
  }

  /** Returns the targets that a following fault can have: the same nodes, another one, or the leader. */
  #aimsAfter(before: Drawn, { kind }: Move, start: Start, mayDisturb: boolean): Target[] {
    const { processes, choices } = this.#options;
    const isElected = typeof start.when === 'object';
    const isOverlap = overlaps(before, start);
    // After a partition into groups or a removal, `same` and `other` mean nothing.
    const hasNodes =
      start.when !== undefined || (typeof before.fault.target === 'string' && before.fault.kind !== 'remove');
    const aims: Target[] = [];
    const isBlocked = before.fault.kind === kind || whyNotDuring(before.fault.kind, kind, {}) !== undefined;
    if (hasNodes && !(isOverlap && isBlocked)) {
      const nodes = start.when === undefined ? before.aim.nodes : 1;
      aims.push({ target: 'same', nodes, hasLeader: isElected || (isOverlap && before.aim.hasLeader) });
    }
    if (mayDisturb && this.#forecast.running(start.atMs) > 0 && before.aim.nodes < processes) {
      aims.push(hasNodes ? { ...ANY_NODE, target: 'other' } : ANY_NODE);
      if (choices.hasLeader && !isElected && this.#forecast.isServing(start.atMs))
        aims.push({ target: 'leader', nodes: 1, hasLeader: true });
    }
    return aims.filter(({ target, nodes }) => fits({ kind, target: nodes > 1 ? 'all' : target }, processes, choices));
  }

  /**
   * Completes the fault, and adds it to the forecast. Returns undefined if it does not fit into the load.
   */
  #add(move: Move, aim: Target, start: Start, { pace, ambush, isAway }: Extras): Drawn | undefined {
    const { sampler, random, durationMs } = this.#options;
    const { kind } = move;
    // The first of several nodes that reaches a rare call stays down until the others have, so they get little time.
    const waitsForOthers = move.isAtCall && aim.nodes > 1;
    const expectedMs =
      ambush === undefined ? 0 : (ambush.expectedMs ?? (waitsForOthers ? OTHERS_MS_MAX / 2 : undefined));
    const strikesAtMs = start.atMs + (expectedMs ?? 0);
    const leftMs = Math.floor((durationMs - TAIL_MS - strikesAtMs) / 10) * 10;
    if (leftMs < LEFT_MS_MIN) return undefined;
    const pool = `${kind} ${aim.hasLeader} ${aim.nodes}`;
    // The forecast cannot make room for a fault whose time is unknown.
    const lastsMs = Math.min(
      leftMs,
      drawLength(kind, expectedMs === undefined ? 'brief' : pace, pool, this.#times, sampler, random),
    );
    const withinMs =
      ambush &&
      Math.min(leftMs, waitsForOthers ? OTHERS_MS_MAX : leftMs, Math.max(ambush.withinMs, start.withinMs ?? 0));
    const fault: Fault = {
      name: this.#name(kind),
      kind,
      target: aim.target,
      settings: { ...drawSettings(move, random), ...ambush?.settings },
      lastsMs,
      ...start,
      ...(ambush !== undefined && { when: ambush.when ?? start.when, withinMs }),
    };
    this.#faults.push(fault);
    if (expectedMs !== undefined && !KEEPS_NODE.test(kind)) {
      const restarts = FAULTS[kind].restartsNode === true;
      const taken = { nodes: isAway ? 0 : aim.nodes, hasLeader: aim.hasLeader };
      this.#forecast.add({ fromMs: strikesAtMs, lastsMs, ...taken, restarts, isStopped: restarts || kind === 'pause' });
    }
    return { fault, aim, strikesAtMs };
  }
}

function overlaps({ fault }: Drawn, { when, waitMs = 0 }: Start): boolean {
  return when === undefined && waitMs < fault.lastsMs;
}
