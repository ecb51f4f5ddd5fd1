/** The faults of a trial as far as they are drawn, and the forecast that follows from them. */
import type { Prng } from '../../../basics/prng.ts';
import { FAULTS, type FaultKind } from '../../model/index.ts';
import { type Fault, TAIL_MS } from '../design.ts';
import type { Choices } from '../space.ts';
import type { Ambush } from './ambushes.ts';
import { Forecast } from './forecast.ts';
import type { Move } from './moves.ts';
import type { Observations } from './observations.ts';
import type { Sampler } from './sampler.ts';
import { drawLength, drawSettings, type Pace } from './settings.ts';
import type { Target } from './targets.ts';

/** What the faults of a trial are drawn from. */
export interface Drawing {
  readonly choices: Choices;
  /** The number of processes that faults can strike. */
  readonly processes: number;
  readonly durationMs: number;
  readonly observations: Observations;
  readonly sampler: Sampler;
  readonly random: Prng;
}

/** How a fault begins. */
export type Start = Pick<Fault, 'atMs' | 'follows' | 'calmMs' | 'when' | 'waitMs' | 'withinMs'>;

export interface Drawn {
  readonly fault: Fault;
  readonly aim: Target;
  /** When it will probably strike. It is undefined if it waits for something rare. */
  readonly strikesAtMs: number | undefined;
}

interface Manner {
  readonly pace: Pace;
  readonly ambush?: Ambush | undefined;
  /** Whether the fault before it has taken its nodes away already. */
  readonly isAway?: boolean;
}

/** The longest waits for a call or a line, of the first fault of a chain and of the others. */
const FIRST_WAITS_MS_MAX = 6000;
const FOLLOWER_WAITS_MS_MAX = 3000;
const LEFT_MS_MIN = 200;

/** Whether the fault leaves a node in the cluster, though slow or unreliable. */
export function keepsNode(kind: FaultKind): boolean {
  return /^(latency|bandwidth|stall|packet_loss|message_|slow_fsync|lying_fsync|clock_skew|operate)/.test(kind);
}

export class Timeline {
  readonly faults: Fault[] = [];
  readonly forecast: Forecast;
  readonly #drawing: Drawing;

  constructor(drawing: Drawing) {
    this.#drawing = drawing;
    this.forecast = new Forecast(drawing.processes, drawing.observations.times);
  }

  /** Draws the settings and the length of a fault, and adds it. Returns undefined if it does not fit into the load. */
  draw(move: Move, aim: Target, start: Start, { pace, ambush, isAway }: Manner): Drawn | undefined {
    const { sampler, random, durationMs, observations } = this.#drawing;
    const { kind } = move;
    // The next chain waits for this one, so only a fault outside the turns may wait long.
    const isAside = start.follows === undefined && start.calmMs === undefined;
    const waitsMsMax = isAside ? Number.POSITIVE_INFINITY : start.follows ? FOLLOWER_WAITS_MS_MAX : FIRST_WAITS_MS_MAX;
    const waitsMs = ambush === undefined ? 0 : (ambush.expectedMs ?? (isAside ? undefined : waitsMsMax / 2));
    const leftMs = Math.floor((durationMs - TAIL_MS - start.atMs - (waitsMs ?? 0)) / 10) * 10;
    if (leftMs < LEFT_MS_MIN) return undefined;
    // The forecast cannot make room for a fault whose time is unknown.
    const lengths = waitsMs === undefined ? 'brief' : pace;
    const pool = `${kind} ${aim.hasLeader} ${aim.nodes}`;
    const lastsMs = Math.min(leftMs, drawLength(kind, lengths, pool, observations.times, sampler, random));
    const waiting = ambush && {
      when: ambush.when ?? start.when,
      withinMs: Math.min(leftMs, Math.max(Math.min(ambush.withinMs, waitsMsMax), start.withinMs ?? 0)),
    };
    const settings = { ...drawSettings(move, random), ...ambush?.settings };
    const fault = this.add({ kind, target: aim.target, settings, lastsMs, ...start, ...waiting });
    if (waitsMs === undefined) return { fault, aim, strikesAtMs: undefined };
    const strikesAtMs = start.atMs + waitsMs;
    if (!keepsNode(kind)) {
      const restarts = FAULTS[kind].restartsNode === true;
      const taken = { nodes: isAway ? 0 : aim.nodes, hasLeader: aim.hasLeader };
      this.forecast.add({ fromMs: strikesAtMs, lastsMs, ...taken, restarts, isStopped: restarts || kind === 'pause' });
    }
    return { fault, aim, strikesAtMs };
  }

  /** Names the fault and adds it. The forecast does not learn of it. */
  add(unnamed: Omit<Fault, 'name'>): Fault {
    const fault = { name: `${unnamed.kind.replaceAll('_', '-')}-${this.faults.length + 1}`, ...unnamed };
    this.faults.push(fault);
    return fault;
  }
}
