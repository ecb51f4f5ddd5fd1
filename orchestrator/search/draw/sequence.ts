/**
 * Draws the faults of a trial in chains. The chains take turns: each begins when the cluster has recovered from the last, and
 * its faults overlap or come before the recovery. Faults that wait for something rare stand aside, and strike whenever that comes.
 */
import type { FaultKind } from '../../model/index.ts';
import { type Fault, TAIL_MS } from '../design.ts';
import { nextLine, nextPoint } from './ambushes.ts';
import { type Changes, isChange } from './changes.ts';
import { drawEnding } from './endings.ts';
import { drawFollower } from './followers.ts';
import { CRASHES, drawMove, type Move } from './moves.ts';
import { evenly, oneIn, type Weights } from './sampler.ts';
import { between, type Pace } from './settings.ts';
import { ANY_NODE, SCOPES, type Scope, targetsOf } from './targets.ts';
import { type Drawing, type Drawn, type Start, Timeline } from './timeline.ts';

/** The mean time between two faults. While a trial is behind, fewer chains cost an election. */
const PACE_MS = 1150;
const LAST_CHAIN_MS = 1500;
const RARE_POINT_EVERY_MS = 5000;
const SLACK_MS = 15_000;
/** How often each scope is struck. A cut matters most at the leader, whom the others then replace. */
const SCOPES_OF_CUTS: Readonly<Record<Scope, number>> = { one: 1, leader: 2, many: 1 };
const NOISE: readonly FaultKind[] = ['pause', 'partition', 'disk_stall'];
const NOISE_MS_MAX = 400;
const CHAIN_MAX = 4;
const CHANCE_TO_FOLLOW = 0.55;
/** Clients are served for this long before a chain, so that there is something to lose. */
const CALM_MS = [100, 200, 300, 1000];
/** The load that is left after a change, at least. A change may have to wait for the cluster. */
const CHANGE_MS = 8000;
/** The first of these that is allowed takes the leader away while an election is timed. */
const MEASURING: readonly FaultKind[] = ['kill', 'power_failure', 'pause', 'partition'];
const MEASURING_MS = 6000;

export function isNoise({ kind, lastsMs, follows, calmMs, when }: Fault): boolean {
  return NOISE.includes(kind) && lastsMs <= NOISE_MS_MAX && (follows ?? calmMs ?? when) === undefined;
}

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
    const fromMs = this.#measureTimes() ?? 2000;
    const ending = drawEnding(this.#moves, this.#drawing);
    const untilMs = ending?.atMs ?? durationMs - TAIL_MS;
    let atMs = fromMs;
    while (this.#moves.length > 0 && atMs < untilMs - LAST_CHAIN_MS) {
      const calmMs = random.pick(CALM_MS);
      const mayDisturb = faults.length >= (atMs - SLACK_MS) / PACE_MS || !sampler.draw('spares the leader', oneIn(3));
      const struckAtMs = this.#chain({ atMs: atMs + calmMs, calmMs }, mayDisturb);
      atMs = struckAtMs === undefined ? atMs + 100 : forecast.wholeFrom(struckAtMs);
    }
    this.#addRarePoints(fromMs, untilMs);
    this.#addNoise(fromMs, untilMs);
    ending?.addTo(this.#timeline);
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

  /** Rare calls take long to come, so further points wait for them all through the trial. */
  #addRarePoints(fromMs: number, untilMs: number): void {
    const { observations, sampler } = this.#drawing;
    const crashes = this.#moves.filter(({ kind, isAtCall }) => isAtCall && CRASHES.includes(kind));
    for (let atMs = fromMs; crashes.length > 0 && atMs < untilMs - RARE_POINT_EVERY_MS; atMs += RARE_POINT_EVERY_MS) {
      const move = sampler.draw('rare point', evenly(crashes));
      const point = nextPoint(move.kind, observations, sampler, 'rare');
      const ambush = point && { ...point, expectedMs: undefined, withinMs: Math.min(point.withinMs, untilMs - atMs) };
      if (ambush !== undefined) this.#timeline.draw(move, ANY_NODE, { atMs }, { ambush, pace: 'brief' });
    }
  }

  /**
   * Fills the trial up to its pace with brief faults of any node, which take no turn. They delay and drop messages in the
   * middle of elections and catch-ups.
   */
  #addNoise(fromMs: number, untilMs: number): void {
    const { sampler, random, durationMs, processes, choices } = this.#drawing;
    const brief = choices.faults.filter(({ kind }) => NOISE.includes(kind));
    const inTurns = this.#timeline.faults.filter(({ calmMs, follows }) => follows || calmMs !== undefined);
    const missing = Math.floor((durationMs - fromMs) / PACE_MS) - inTurns.length;
    const gapMs = (untilMs - fromMs) / missing;
    for (let place = 0; brief.length > 0 && processes > 1 && place < missing; place += 1) {
      const { kind } = sampler.draw('noise', evenly(brief));
      const atMs = between(random, fromMs + place * gapMs, fromMs + (place + 0.5) * gapMs);
      this.#timeline.add({ kind, target: 'any', settings: {}, atMs, lastsMs: between(random, 150, NOISE_MS_MAX) });
    }
  }

  /**
   * Draws a chain. Returns when its last fault will strike, or undefined if it takes no turn.
   * @param mayDisturb whether it may cost the cluster its leader or its majority
   */
  #chain(turn: Start, mayDisturb: boolean): number | undefined {
    const { sampler, random } = this.#drawing;
    const move = drawMove(this.#moves, 'first', sampler)!;
    let last = isChange(move.kind) ? this.#change(move, turn) : this.#first(move, turn, mayDisturb);
    for (let length = 1; last && length < CHAIN_MAX && random.float() < CHANCE_TO_FOLLOW; length += 1) {
      const next = drawMove(this.#moves, 'follower', sampler);
      last = (next && drawFollower(last, next, mayDisturb, this.#timeline, this.#drawing)) ?? last;
    }
    return last?.strikesAtMs;
  }

  #first(move: Move, turn: Start, mayDisturb: boolean): Drawn | undefined {
    const { processes, choices, observations, sampler, random } = this.#drawing;
    const possible = SCOPES.filter((scope) => targetsOf(move, scope, processes, choices).length > 0);
    if (possible.length === 0) return undefined;
    const isOnLine = !move.isAtCall && sampler.draw('on a line', oneIn(8));
    const line = isOnLine ? nextLine(observations, 'at any time') : undefined;
    const ambush = move.isAtCall ? nextPoint(move.kind, observations, sampler) : line;
    if (move.isAtCall && ambush === undefined) return undefined;
    const isCut = move.kind === 'pause' || move.kind === 'partition';
    const scopes: Weights<Scope> = possible.map((each) => [each, isCut ? SCOPES_OF_CUTS[each] : 1]);
    const scope = mayDisturb ? sampler.draw(`scope of ${ambush?.name ?? move.kind}`, scopes) : possible[0]!;
    const aim = sampler.draw(`target of ${move.kind} ${scope}`, evenly(targetsOf(move, scope, processes, choices)));
    // The first of several nodes that reaches a call stays down until the others have, so that takes a turn.
    const isAside = ambush !== undefined && ambush.expectedMs === undefined && !(move.isAtCall && aim.nodes > 1);
    const start = isAside ? { atMs: turn.atMs } : turn;
    if (line === undefined)
      return this.#timeline.draw(move, aim, start, { ambush, pace: paceOf(mayDisturb, processes) });
    const waitMs = random.pick([0, between(random, 0, 300)]);
    const same = scope === 'many' ? aim : { ...ANY_NODE, target: 'same' };
    return this.#timeline.draw(move, same, { ...start, waitMs }, { ambush, pace: 'sudden' });
  }

  #change({ kind }: Move, turn: Start): Drawn | undefined {
    const { durationMs, observations } = this.#drawing;
    const strikesAtMs = turn.atMs + observations.times.startMs + observations.times.electionMs;
    const isLate = turn.atMs > durationMs / 2;
    const change = strikesAtMs < durationMs - CHANGE_MS ? this.#changes.take(kind, isLate) : undefined;
    return (
      change && { fault: this.#timeline.add({ kind, ...change, lastsMs: 0, ...turn }), aim: ANY_NODE, strikesAtMs }
    );
  }
}

/** Nobody goes on without a lone node, so it gains little from being away for long. */
function paceOf(mayDisturb: boolean, processes: number): Pace {
  if (!mayDisturb) return 'brief';
  return processes === 1 ? 'sudden' : 'lasting';
}
