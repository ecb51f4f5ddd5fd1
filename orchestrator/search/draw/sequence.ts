/** Draws the faults of a trial in chains, one after the other. Each is drawn from what the forecast allows at its time. */
import type { FaultKind } from '../../model/index.ts';
import { type Fault, TAIL_MS } from '../design.ts';
import { nextLine, nextPoint } from './ambushes.ts';
import { type Changes, isChange } from './changes.ts';
import { drawFollower } from './followers.ts';
import { CRASHES, drawMoves, type Move } from './moves.ts';
import { evenly, oneIn, Sampler, type Weights } from './sampler.ts';
import { between } from './settings.ts';
import { ANY_NODE, SCOPES, type Scope, targetsOf } from './targets.ts';
import { type Drawing, type Drawn, keepsNode, Timeline } from './timeline.ts';

interface Phase {
  readonly moves: Weights<Move>;
  /** It gives each move its turn. */
  readonly sampler: Sampler;
  /** Whether each chain waits until the cluster has recovered from the last. Many bugs need the other nodes to go on. */
  readonly isOrderly: boolean;
  readonly endsAtMs: number;
}

const PHASE_MS = 8000;
/** The mean time between two faults, if the cluster can take them, and at the slowest. */
const PACE_MS = 600;
const PACE_MS_MAX = 1150;
const CHAIN_MAX = 4;
const CHANCE_TO_FOLLOW = 0.6;
/** The most time without a leader that the faults may cost. Only what is acknowledged in between can be lost. */
const OUTAGE_SHARES = [0.25, 0.4, 0.55];
/** A leader is struck only when clients have used it for this long. */
const SERVED_MS = 400;
/** The load that is left after a change, at least. A change may have to wait for the cluster. */
const CHANGE_MS = 8000;
/** The first of these that is allowed takes the leader away while an election is timed. */
const MEASURING: readonly FaultKind[] = ['kill', 'power_failure', 'pause', 'partition'];
const MEASURING_MS = 6000;

export class Sequence {
  readonly #moves: readonly Move[];
  readonly #changes: Changes;
  readonly #drawing: Drawing;
  readonly #timeline: Timeline;

  constructor(moves: readonly Move[], changes: Changes, drawing: Drawing) {
    this.#moves = moves;
    this.#changes = changes;
    this.#drawing = drawing;
    this.#timeline = new Timeline(drawing);
  }

  draw(): Fault[] {
    const { sampler, random, durationMs } = this.#drawing;
    const { faults, forecast } = this.#timeline;
    const outageShare = sampler.draw('outage share', evenly(OUTAGE_SHARES));
    let atMs = this.#measureTimes() ?? between(random, 1000, 2000);
    let phase: Phase | undefined;
    while (this.#moves.length > 0 && atMs < durationMs - TAIL_MS) {
      if (phase === undefined || atMs >= phase.endsAtMs) phase = this.#phase(atMs);
      if (phase.isOrderly) atMs = this.#whenOpen('many', atMs, true);
      const before = faults.length;
      const first = this.#chain(phase, atMs, forecast.outageShare(atMs) < outageShare);
      // A fault that waits for something rare takes little of the time, since it may never strike.
      const paceMs = PACE_MS * (first?.strikesAtMs === undefined ? 0.25 : faults.length - before);
      atMs = Math.max(first?.strikesAtMs ?? 0, atMs + between(random, paceMs / 2, paceMs * 1.5));
    }
    this.#crashAll();
    return faults;
  }

  #phase(atMs: number): Phase {
    const { sampler, random } = this.#drawing;
    return {
      moves: drawMoves(this.#moves, sampler),
      sampler: new Sampler(random),
      isOrderly: !this.#isBehind(atMs - PHASE_MS / 2) && !sampler.draw('stormy', oneIn(3)),
      endsAtMs: atMs + PHASE_MS,
    };
  }

  #isBehind(atMs: number): boolean {
    return this.#timeline.faults.length < atMs / PACE_MS_MAX;
  }

  /** Begins with the loss of the leader and nothing else, unless its times are known. Returns when other faults may follow. */
  #measureTimes(): number | undefined {
    const { choices, processes, observations } = this.#drawing;
    const kind = MEASURING.find((each) => choices.faults.some((choice) => choice.kind === each));
    if (observations.hasTimes || kind === undefined || !choices.hasLeader || processes === 1) return undefined;
    this.#timeline.add({ kind, target: 'leader', settings: {}, atMs: 1000, lastsMs: MEASURING_MS });
    return 1000 + MEASURING_MS + observations.times.startMs;
  }

  /** Half of the trials end with a crash of all nodes, so that the checkers see what is on the disks. */
  #crashAll(): void {
    const { sampler, durationMs, observations } = this.#drawing;
    const crashes = CRASHES.filter((kind) => this.#moves.some((move) => move.kind === kind));
    if (crashes.length === 0 || !sampler.draw('ends with a crash', oneIn(2))) return;
    const atMs = durationMs - TAIL_MS - Math.min(2000, Math.round(observations.times.startMs) + 200);
    this.#timeline.add({
      kind: sampler.draw('last crash', evenly(crashes)),
      target: 'all',
      settings: {},
      atMs,
      lastsMs: 100,
    });
  }

  /** Draws a chain, and returns its first fault. Returns undefined if the cluster can take none. */
  #chain({ moves, sampler }: Phase, atMs: number, mayDisturb: boolean): Drawn | undefined {
    const nextMove = () => sampler.draw('move', moves, 1);
    const first = this.#first(nextMove(), atMs, mayDisturb);
    let last = first;
    for (let length = 1; last && length < CHAIN_MAX && this.#drawing.random.float() < CHANCE_TO_FOLLOW; length += 1)
      last = drawFollower(last, nextMove(), mayDisturb, this.#timeline, this.#drawing);
    return first;
  }

  #first(move: Move, fromMs: number, mayDisturb: boolean): Drawn | undefined {
    const { processes, choices, observations, sampler, random } = this.#drawing;
    const { forecast } = this.#timeline;
    if (isChange(move.kind)) return this.#change(move, fromMs);
    const isHarmless = forecast.spare(fromMs) > 0 || keepsNode(move.kind);
    const allowed = mayDisturb ? SCOPES : isHarmless ? (['one'] as const) : [];
    const scopes = allowed.filter((scope) => targetsOf(move, scope, processes, choices).length > 0);
    if (scopes.length === 0) return this.#filler(move, fromMs);
    const line =
      !move.isAtCall && sampler.draw('on a line', oneIn(6)) ? nextLine(observations, 'at any time') : undefined;
    const ambush = move.isAtCall ? nextPoint(move.kind, observations, sampler) : line;
    if (move.isAtCall && ambush === undefined) return undefined;
    const scope = mayDisturb ? sampler.draw(`scope of ${ambush?.name ?? move.kind}`, evenly(scopes)) : 'one';
    const atMs = this.#whenOpen(scope, fromMs);
    let aim = sampler.draw(`target of ${move.kind} ${scope}`, evenly(targetsOf(move, scope, processes, choices)));
    // During an election nobody has a role.
    if (scope === 'one' && !forecast.isServing(atMs)) aim = ANY_NODE;
    if (line === undefined) return this.#timeline.draw(move, aim, { atMs }, { ambush, pace: 'lasting' });
    const start = { atMs, waitMs: random.pick([0, between(random, 0, 300)]) };
    return this.#timeline.draw(move, scope === 'many' ? aim : { ...ANY_NODE, target: 'same' }, start, {
      ambush,
      pace: 'sudden',
    });
  }

  /**
   * Returns the first time at which the scope has its nodes.
   * @param isWhole whether no node may be away at all
   */
  #whenOpen(scope: Scope, fromMs: number, isWhole = false): number {
    const { processes } = this.#drawing;
    const { forecast } = this.#timeline;
    const isOpen = (atMs: number) => {
      if (scope === 'one') return forecast.running(atMs) > 0;
      if (isWhole && forecast.away(atMs) > 0) return false;
      const hasNodes = scope === 'leader' || forecast.running(atMs) === processes;
      return hasNodes && forecast.isServing(atMs) && forecast.isServing(atMs - SERVED_MS);
    };
    let atMs = fromMs;
    while (!isOpen(atMs)) atMs += 100;
    return atMs;
  }

  /** Keeps up the pace while the cluster can take no more than a brief fault of one node. */
  #filler(move: Move, atMs: number): Drawn | undefined {
    const { processes, choices } = this.#drawing;
    const { forecast } = this.#timeline;
    if (!this.#isBehind(atMs) || processes === 1 || forecast.spare(atMs) < 0 || move.isAtCall) return undefined;
    const aim = choices.hasLeader && forecast.isServing(atMs) ? { ...ANY_NODE, target: 'follower' } : ANY_NODE;
    return this.#timeline.draw(move, aim, { atMs }, { pace: 'brief' });
  }

  /** An operator changes only a cluster that is whole. Other faults then meet the change, or what it has left. */
  #change({ kind }: Move, fromMs: number): Drawn | undefined {
    const { durationMs, observations } = this.#drawing;
    const atMs = this.#whenOpen('many', fromMs, true);
    const strikesAtMs = atMs + Math.round(observations.times.startMs + observations.times.electionMs);
    const isLate = atMs > durationMs / 2;
    const change = strikesAtMs < durationMs - CHANGE_MS ? this.#changes.take(kind, isLate) : undefined;
    return change && { fault: this.#timeline.add({ kind, ...change, lastsMs: 0, atMs }), aim: ANY_NODE, strikesAtMs };
  }
}
