/**
 * Draws the faults of a trial, one after the other. Each is drawn from what the forecast allows at its time, and either
 * begins a chain or follows the last fault: while that lasts, at its end, while the node returns, or on an event.
 */
import type { Prng } from '../../../basics/prng.ts';
import { FAULTS, type FaultKind, whyNotDuring } from '../../model/index.ts';
import { type Fault, TAIL_MS } from '../design.ts';
import type { Choices } from '../space.ts';
import { Forecast } from './forecast.ts';
import type { Move } from './moves.ts';
import type { Observations, Times } from './observations.ts';
import { evenly, pickWeighted, type Sampler, type Weights } from './sampler.ts';
import { between, drawLength, drawSettings } from './settings.ts';
import { fits, type Scope, type Target, targetsOf } from './targets.ts';

export interface SequenceOptions {
  readonly moves: Weights<Move>;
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

type Relation = 'during' | 'at its end' | 'on return' | 'ready' | 'elected' | 'logged';

/** The mean time between two faults. */
const PACE_MS = 1000;
const CHAIN_MAX = 4;
/** The most time without service that the faults may cost. Only what is acknowledged in between can be lost. */
const OUTAGE_SHARES = [0.3, 0.45, 0.6];
/** These leave a node in the cluster, though slow or unreliable. */
const KEEPS_NODE = /^(latency|bandwidth|stall|packet_loss|message_|slow_fsync|lying_fsync|clock_skew|operate)/;
const WITHIN_MS_MIN = 1500;
const WITHIN_MS_MAX = 6000;

export class Sequence {
  readonly #options: SequenceOptions;
  readonly #times: Times;
  readonly #forecast: Forecast;
  readonly #faults: Fault[] = [];

  constructor(options: SequenceOptions) {
    this.#options = options;
    this.#times = options.observations.times;
    this.#forecast = new Forecast(options.processes, this.#times);
  }

  draw(): Fault[] {
    const { sampler, random, durationMs, moves } = this.#options;
    const outageShare = sampler.draw('outage share', evenly(OUTAGE_SHARES));
    let atMs = between(random, 1000, 2000);
    while (moves.length > 0 && atMs < durationMs - TAIL_MS) {
      const mayDisturb = this.#forecast.outageShare(atMs) < outageShare;
      const before = this.#faults.length;
      const first = this.#first(atMs, mayDisturb);
      let last = first;
      while (last !== undefined && this.#faults.length - before < CHAIN_MAX && random.float() < 0.6)
        last = this.#follower(last, mayDisturb || last.aim.hasLeader);
      const paceMs = PACE_MS * Math.max(0.2, this.#faults.length - before);
      // A node that waits for its call is left alone, since another crash would disarm the point.
      const waitedMs = first === undefined ? 0 : first.strikesAtMs - atMs;
      atMs += Math.max(waitedMs, between(random, paceMs / 2, paceMs * 1.5));
    }
    return this.#faults;
  }

  /** Draws the first fault of a chain. Returns undefined if the cluster can take none now. */
  #first(atMs: number, mayDisturb: boolean): Drawn | undefined {
    const { moves, processes, choices, sampler, random } = this.#options;
    const forecast = this.#forecast;
    const move = pickWeighted(random, moves);
    const isServing = forecast.isServing(atMs);
    const isOpen: Record<Scope, boolean> = {
      one: mayDisturb || forecast.spare(atMs) > 0 || KEEPS_NODE.test(move.kind),
      leader: mayDisturb && isServing,
      many: mayDisturb && forecast.running(atMs) === processes && (isServing || !move.isAtCall),
    };
    const targets = (scope: Scope) => targetsOf(move, scope, processes, choices);
    const scopes = (['one', 'leader', 'many'] as const).filter((scope) => isOpen[scope] && targets(scope).length > 0);
    if (scopes.length === 0 || forecast.running(atMs) === 0) return undefined;
    const name = `${move.kind}${move.isAtCall ? ' at a call' : ''}`;
    const scope = mayDisturb ? sampler.draw(`scope of ${name}`, evenly(scopes)) : scopes[0]!;
    const aim = sampler.draw(`target of ${name} ${scope}`, evenly(targets(scope)));
    // During an election nobody has a role.
    const isRoleless = !isServing && scope === 'one';
    const aimed = isRoleless ? { target: 'any', nodes: 1, hasLeader: false } : aim;
    const onLine = !move.isAtCall && isServing && random.float() < 0.15 ? this.#onLine(atMs, true) : undefined;
    if (onLine === undefined) return this.#add(move, aimed, { atMs }, undefined);
    return this.#add(move, scope === 'one' ? { ...aim, target: 'same' } : aimed, onLine, undefined);
  }

  /** Draws a fault that follows another. Returns undefined if the chain ends. */
  #follower(before: Drawn, mayDisturb: boolean): Drawn | undefined {
    const { moves, processes, choices, sampler, random } = this.#options;
    const move = pickWeighted(random, moves);
    const relation = sampler.draw(`relation to ${before.fault.kind}`, evenly(this.#relations(before, move)));
    const start = this.#startAfter(before, relation);
    if (start === undefined) return undefined;
    const isOverlap = start.when === undefined && start.waitMs! < before.fault.lastsMs;
    const hasNodes = start.when !== undefined || typeof before.fault.target === 'string';
    const isLeader = relation === 'elected';
    const same = start.when === undefined ? { ...before.aim, hasLeader: isOverlap && before.aim.hasLeader } : undefined;
    const maySame = hasNodes && !(isOverlap && whyNotDuring(before.fault.kind, move.kind, {}) !== undefined);
    const mayOthers = mayDisturb && this.#forecast.running(start.atMs) > 0 && before.aim.nodes < processes;
    const hasLeader = choices.hasLeader && processes > 1 && !isLeader && this.#forecast.isServing(start.atMs);
    const aims: Target[] = [
      ...(maySame ? [{ nodes: 1, hasLeader: isLeader, ...same, target: 'same' }] : []),
      ...(mayOthers ? [{ target: hasNodes ? 'other' : 'any', nodes: 1, hasLeader: false }] : []),
      ...(mayOthers && hasLeader ? [{ target: 'leader', nodes: 1, hasLeader }] : []),
    ].filter(({ target, nodes }) => fits({ kind: move.kind, target: nodes > 1 ? 'all' : target }, processes, choices));
    if (aims.length === 0) return undefined;
    const aim = random.pick(aims);
    return this.#add(move, aim, start, aim.target === 'same' && isOverlap ? before : undefined);
  }

  #relations({ fault, aim }: Drawn, { isAtCall }: Move): Relation[] {
    const { restartsNode = false } = FAULTS[fault.kind];
    const losesLeader = aim.hasLeader && (restartsNode || fault.lastsMs > this.#times.electionMs);
    const relations: Record<Relation, boolean> = {
      during: fault.lastsMs > 0,
      'at its end': fault.lastsMs >= 200 && !restartsNode,
      'on return': true,
      ready: restartsNode,
      elected: losesLeader && !KEEPS_NODE.test(fault.kind),
      logged: !isAtCall,
    };
    return (Object.keys(relations) as Relation[]).filter((relation) => relations[relation]);
  }

  #startAfter({ fault: { lastsMs }, strikesAtMs }: Drawn, relation: Relation): Start | undefined {
    const { random } = this.#options;
    const { startMs, electionMs } = this.#times;
    const after = (waitMs: number): Start => ({ follows: true, waitMs, atMs: strikesAtMs + waitMs });
    const onEvent = (when: Fault['when'], expectedMs: number): Start => ({
      follows: true,
      when,
      waitMs: random.pick([0, between(random, 0, 300)]),
      withinMs: Math.ceil((2 * expectedMs) / 1000) * 1000 + 1000,
      atMs: strikesAtMs + Math.round(expectedMs),
    });
    if (relation === 'during') return after(Math.min(between(random, 0, lastsMs), lastsMs - 10));
    if (relation === 'at its end') return after(lastsMs - 100);
    if (relation === 'on return') return after(lastsMs + between(random, 0, startMs + 300));
    if (relation === 'ready') return onEvent('ready', lastsMs + startMs);
    if (relation === 'elected') return onEvent({ role: 'leader' }, electionMs);
    const { when } = this.#onLine(0, false) ?? {};
    return when && onEvent(when, (lastsMs + startMs) / 2);
  }

  /** Waits for a line of the log: one that a healthy cluster writes now and then, or one that only faults bring. */
  #onLine(atMs: number, isRoutine: boolean): Start | undefined {
    const line = this.#options.observations.logLines.next((each) => each.isRoutine === isRoutine);
    return line && { atMs, when: { log: line.place }, withinMs: withinFor(line.everyMs) };
  }

  /**
   * Completes the fault, and adds it to the forecast. Returns undefined if it does not fit into the load.
   * @param overlapped the fault that is in force at the same nodes
   */
  #add(move: Move, aim: Target, start: Start, overlapped: Drawn | undefined): Drawn | undefined {
    const { sampler, random, durationMs } = this.#options;
    const { kind } = move;
    const point = move.isAtCall ? this.#point(kind, aim, start) : undefined;
    if (move.isAtCall && point === undefined) return undefined;
    const strikesAtMs = start.atMs + (point?.expectedMs ?? 0);
    const leftMs = Math.floor((durationMs - TAIL_MS - strikesAtMs) / 10) * 10;
    if (leftMs < 200) return undefined;
    const pool = `${kind} ${aim.hasLeader} ${aim.nodes}`;
    const lastsMs = Math.min(leftMs, drawLength(kind, pool, this.#times, sampler, random));
    const fault: Fault = {
      name: `${kind.replaceAll('_', '-')}-${this.#faults.length + 1}`,
      kind,
      target: aim.target,
      settings: { ...drawSettings(move, random), ...point?.settings },
      lastsMs,
      ...start,
      ...(point !== undefined && { withinMs: Math.max(point.withinMs, start.withinMs ?? 0) }),
    };
    this.#faults.push(fault);
    const restarts = FAULTS[kind].restartsNode === true;
    if (!KEEPS_NODE.test(kind)) {
      const nodes = overlapped === undefined || KEEPS_NODE.test(overlapped.fault.kind) ? aim.nodes : 0;
      const isStopped = restarts || kind === 'pause';
      this.#forecast.add({ fromMs: strikesAtMs, lastsMs, nodes, isStopped, restarts, hasLeader: aim.hasLeader });
    }
    return { fault, aim, strikesAtMs };
  }

  /** Chooses the call for which a fault waits. A call that only faults bring is awaited after a fault. */
  #point(kind: FaultKind, aim: Target, { follows }: Start) {
    const { observations, sampler } = this.#options;
    const sighting = observations.calls.next(({ place, isRoutine }) =>
      place.during === undefined ? isRoutine || follows === true : kind !== 'io_error',
    );
    if (sighting === undefined) return undefined;
    const { call, file, during } = sighting.place;
    const moment = kind === 'io_error' ? 'call' : sampler.draw(`${kind} ${call} ${file}`, evenly(MOMENTS));
    const { startMs } = this.#times;
    const withinMs = during === undefined ? withinFor(sighting.everyMs) : withinFor(startMs);
    const expectedMs = during === undefined ? Math.min(sighting.everyMs, withinMs / 2) : startMs;
    return {
      settings: { [moment]: call, ...(file !== undefined && { file }), ...(during !== undefined && { during }) },
      withinMs,
      expectedMs: Math.round(aim.nodes > 1 ? expectedMs * 1.5 : expectedMs),
    };
  }
}

const MOMENTS = ['before_call', 'after_call'];

function withinFor(everyMs: number): number {
  return Math.min(WITHIN_MS_MAX, Math.max(WITHIN_MS_MIN, Math.ceil((3 * everyMs) / 500) * 500));
}
