/** The faults of a trial as far as they are drawn, and the forecast that follows from them. */
import type { Prng } from '../../../basics/prng.ts';
import { FAULTS } from '../../model/fault_kinds.ts';
import { type Fault, type Load, TAIL_MS } from '../design.ts';
import type { Choices } from '../space.ts';
import { Forecast } from './forecast.ts';
import { keepsNode, type Move } from './moves.ts';
import type { Observations } from './observations.ts';
import type { Sampler } from './sampler.ts';
import { drawLength, drawSettings, type Pace } from './settings.ts';
import type { Target } from './targets.ts';
import type { Trigger } from './triggers.ts';

/** What the faults of a trial are drawn from. */
export interface Drawing {
  readonly choices: Choices;
  /** The moves of this trial. */
  readonly moves: readonly Move[];
  /** The number of processes that faults can strike. */
  readonly processes: number;
  readonly load: Load;
  readonly durationMs: number;
  readonly observations: Observations;
  readonly sampler: Sampler;
  readonly random: Prng;
}

/** How a fault begins. */
export type Start = Pick<Fault, 'atMs' | 'follows' | 'calmMs' | 'untilMs' | 'when' | 'waitMs' | 'withinMs'>;

export interface Drawn {
  readonly fault: Fault;
  readonly aim: Target;
  /** When it will probably strike. */
  readonly strikesAtMs: number;
}

interface Manner {
  readonly pace: Pace;
  readonly trigger?: Trigger | undefined;
  /** Whether the fault before it has taken its nodes away already. */
  readonly isAway?: boolean;
}

const LEFT_MS_MIN = 200;

export class Timeline {
  readonly faults: Fault[] = [];
  readonly forecast: Forecast;
  readonly #drawing: Drawing;

  constructor(drawing: Drawing) {
    this.#drawing = drawing;
    this.forecast = new Forecast(drawing.processes, drawing.observations.times);
  }

  /** Draws the settings and the length of a fault, and adds it. Returns undefined if it does not fit into the load. */
  draw(move: Move, aim: Target, start: Start, { pace, trigger, isAway }: Manner): Drawn | undefined {
    const { sampler, random, durationMs, observations } = this.#drawing;
    const { kind } = move;
    const strikesAtMs = Math.round(start.atMs + (trigger?.expectedMs ?? 0));
    const leftMs = Math.floor((durationMs - TAIL_MS - strikesAtMs) / 10) * 10;
    if (leftMs < LEFT_MS_MIN) return undefined;
    const pool = `${kind} ${aim.hasLeader} ${aim.nodes}`;
    const lastsMs = Math.min(leftMs, drawLength(kind, pace, pool, observations.times, sampler, random));
    // The wait for an event has the same limit, and holds up the next chain.
    const waiting = trigger && { withinMs: Math.min(leftMs, start.withinMs ?? trigger.withinMs) };
    const settings = { ...drawSettings(move, random), ...trigger?.settings };
    const fault = this.add({ kind, target: aim.target, settings, lastsMs, ...start, ...waiting });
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
