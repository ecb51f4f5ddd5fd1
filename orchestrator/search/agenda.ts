/** Decides which trial comes next, and keeps track of which experiments are covered. */
import { counted } from '../../basics/counted.ts';
import { Prng } from '../../basics/prng.ts';
import { mask } from '../../basics/secrets/mask.ts';
import { LEADER } from '../model/bridge.ts';
import type { FaultKind } from '../model/fault_kinds.ts';
import type { TrialResult } from '../model/trial.ts';
import { Behaviours } from './behaviours.ts';
import type { SearchContext } from './context.ts';
import { isJudged, whyNotCovered } from './coverage.ts';
import { type Design, setupText } from './design.ts';
import {
  type CrashPoint,
  inOrder,
  isBetter,
  keyOf,
  pointName,
  pointsIn,
  type Replay,
  replayDesign,
  replaysOf,
} from './list/crash_points.ts';
import { type EventReplay, eventDesign, eventReplaysOf } from './list/events.ts';
import {
  designOf,
  type Experiment,
  firstDesign,
  needsHold,
  STAGES,
  type Stage,
  type Step,
  stepsText,
} from './list/experiment.ts';
import { listExperiments } from './list/experiments.ts';
import { type Board, boardOf } from './list/moves.ts';
import { drawOverlaps, drawRace, drawRandom, drawSlowed, hasRacyLoad, type Race } from './list/races.ts';
import { type Setup, setupsOf } from './list/setups.ts';
import { Reactions } from './reactions.ts';
import type { SavedCoverage } from './saved_coverage.ts';

type AnyExperiment = Experiment | Replay | EventReplay;

export interface Task {
  readonly design: Design;
  /** It depends only on the search's seed and on what the task does. */
  readonly seed: number;
  readonly text: string;
  readonly isFirst?: true;
  /** Absent for the first trial, and for a race. */
  readonly experiment?: AnyExperiment;
}

export interface Tally {
  readonly covered: number;
  readonly total: number;
}

/** How many turns a stage gets: `first` while it is at its plainest experiments, up to `rank`, and `later` after that. */
const SHARES: Readonly<Record<Stage, { readonly rank: number; readonly first: number; readonly later: number }>> = {
  plain: { rank: 1, first: 8, later: 1 },
  singles: { rank: 0, first: 16, later: 3 },
  variations: { rank: 1, first: 5, later: 3 },
  replays: { rank: 1, first: 13, later: 6 },
  events: { rank: 1, first: 8, later: 4 },
  pairs: { rank: 0.5, first: 16, later: 5 },
  triples: { rank: 0, first: 16, later: 2 },
};
/** Races between transactions need no fault, and many tries. */
const RACE_SHARES = { usual: 2, racy: 6 };
/** The list reaches its overlapping pairs late, and gives them fixed times. */
const OVERLAP_SHARE = 2;
const SLOWED_SHARE = 2;
/** After a change of the code, what was covered comes last in its stage, except for the single faults. */
const OUTDATED_RANK = 100;
/** A stage begins when the plainest experiments of this one have. */
const BEGINS_AFTER: Partial<Record<Stage, Stage>> = { pairs: 'singles', triples: 'pairs' };
/** An experiment whose fault did not strike gets a second try. */
const TRIES_MAX = 2;
/** A pause is the failure that peers take longest to notice. */
const PROBES: readonly FaultKind[] = ['pause', 'partition', 'kill'];
const PROBE = 'probe';

export class Agenda {
  readonly #context: SearchContext;
  readonly #covered: Set<string>;
  /** Says for those with a finding whether they are covered. They are so in this search only. */
  readonly #failed = new Map<string, boolean>();
  readonly #running = new Set<string>();
  readonly #misses: Map<string, { readonly tries: number; readonly reason: string }>;
  readonly #points: Map<string, CrashPoint>;
  readonly #turns = new Map<string, number>();
  /** The places of the experiments that were covered only with earlier code. The one that ran longest ago is first. */
  #outdated: ReadonlyMap<string, number>;
  reactions: Reactions;
  #behaviours: Behaviours;
  #code: string | undefined;
  #listed: { readonly key: string; readonly byId: ReadonlyMap<string, Experiment> } | undefined;
  #stages: ReadonlyMap<Stage, readonly Experiment[]> | undefined;
  /** The replays of other shards. */
  #ofOthers: readonly Experiment[] = [];
  #outage: string | undefined;
  #races: number;
  readonly #drawings = { overlaps: 0, slowed: 0 };
  #picks = 0;
  #turn = 0;

  constructor(context: SearchContext) {
    const { covered = [], givenUp = {}, points = [], races = 0, behaviours, code, outdated } = context.earlier ?? {};
    this.#context = context;
    this.#covered = new Set(covered);
    this.#misses = new Map(Object.entries(givenUp).map(([id, reason]) => [id, { tries: TRIES_MAX, reason }]));
    this.#points = new Map(points.map((point) => [keyOf(point), point]));
    this.#races = races;
    this.#behaviours = new Behaviours(behaviours);
    this.#code = code;
    this.#outdated = placesOf(outdated ?? []);
    this.reactions = new Reactions(context.earlier);
  }

  /**
   * Returns a trial without a fault. It shows that the system works, and what its connection offers.
   * @param failures the number of those that could not be judged. Each doubles the load, as the first write may be slow.
   */
  first(failures: number): Task {
    const design = firstDesign(this.#context.capabilities.space());
    const longer = { ...design, durationMs: design.durationMs * 2 ** failures };
    return { ...this.#task(longer, `first ${failures}`), isFirst: true, text: this.#describe('no fault', design) };
  }

  /**
   * Returns undefined if all that is left waits for a trial that is under way.
   * @param avoid kinds of fault that every other trial does without, since they bring about a known finding
   */
  next(avoid: readonly FaultKind[]): Task | undefined {
    if (this.#context.strategy === 'random') return this.#race();
    const probe = this.#probe();
    if (probe !== undefined && !this.#running.has(PROBE))
      return { ...this.#taskOf(probe), text: `time the election: ${this.#textOf(probe)}` };
    const avoided = this.#picks++ % 2 === 0 ? avoid : [];
    const isReady = (experiment: AnyExperiment) =>
      this.#isOpen(experiment) &&
      (probe === undefined || (!needsHold(experiment) && !('event' in experiment))) &&
      !faultsOf(experiment).some(({ kind }) => avoided.includes(kind));
    const heads = STAGES.flatMap((stage) => (this.#hasBegun(stage) && this.#first(stage, isReady)) || []);
    // Another shard may not see the calls that this one has seen, so its replays are not left out altogether.
    if (heads.length === 0) heads.push(...this.#ofOthers.filter(isReady).slice(0, 1));
    const share = RACE_SHARES[hasRacyLoad(this.#context.capabilities.space()) ? 'racy' : 'usual'];
    const turns = heads.map((head) => {
      const { rank, first, later } = SHARES[head.stage];
      return {
        head,
        name: head.stage as string,
        share: Math.max(head.rank, this.#rankOf(head)) <= rank ? first : later,
      };
    });
    const drawn = [
      { head: undefined, name: 'races', share },
      { head: undefined, name: 'overlaps', share: OVERLAP_SHARE },
      { head: undefined, name: 'slowed', share: SLOWED_SHARE },
    ];
    const { head, name } = this.#takeTurn([...turns, ...(probe === undefined ? drawn : [])]) ?? {};
    if (head !== undefined) return this.#taskOf(head);
    if (name === 'overlaps' || name === 'slowed') return this.#drawn(name, avoid) ?? this.next(avoid);
    return name === undefined ? undefined : this.#race();
  }

  /** Notes what the trial of a task has shown. */
  ended({ design, isFirst, ...task }: Task, result: TrialResult): void {
    if (result.code !== undefined && isJudged(result)) this.#noteCode(result.code);
    // The list is known only after the first trial, and begins with it.
    const experiment = isFirst && isJudged(result) ? this.#stage('plain')[0] : task.experiment;
    if (experiment === undefined) return;
    const { id, setup } = experiment;
    this.#running.delete(id);
    if (id === PROBE) {
      this.reactions.probed(result);
      return;
    }
    const reason = whyNotCovered(design, result);
    if (result.objections.length > 0) this.#failed.set(id, reason === undefined);
    else if (reason === undefined) this.#covered.add(id);
    else this.#missed(experiment, reason, result);
    if (reason !== undefined || 'point' in experiment || 'event' in experiment) return;
    const board = boardOf(this.#context.capabilities.space(), setup, false);
    for (const point of pointsIn(experiment, design, result, board))
      if (isBetter(point, this.#points.get(keyOf(point)))) this.#points.set(keyOf(point), point);
    this.#behaviours.add(experiment, design, result);
    this.#stages = undefined;
  }

  /** What was covered, or learnt, with other code says nothing about this. */
  #noteCode(code: string): void {
    if (this.#code !== undefined && this.#code !== code) {
      const covered = counted(this.#covered.size, 'experiment');
      this.#context.progress.note?.(`the system's code has changed, so ${covered} will run again`);
      this.#outdated = placesOf([...this.#stillOutdated, ...this.#covered]);
      for (const learnt of [this.#covered, this.#misses, this.#points]) learnt.clear();
      this.reactions = new Reactions();
      this.#behaviours = new Behaviours();
      this.#stages = undefined;
    }
    this.#code = code;
  }

  /** Takes back a task whose trial was ended early, or which cannot run for the given reason. */
  dropped({ experiment }: Task, reason?: string): void {
    if (experiment === undefined) return;
    if (reason !== undefined && experiment.id === PROBE) this.reactions.probed({});
    else if (reason !== undefined) this.#misses.set(experiment.id, { tries: TRIES_MAX, reason });
    this.#running.delete(experiment.id);
  }

  tallies(): Record<Stage, Tally> {
    const tally = (all: readonly Experiment[]) => ({
      covered: all.filter((each) => this.#isCovered(each)).length,
      total: all.length,
    });
    return Object.fromEntries(STAGES.map((stage) => [stage, tally(this.#stage(stage))])) as Record<Stage, Tally>;
  }

  /** Returns the experiments that were tried in vain, with the last reason. */
  misses(): { readonly experiment: string; readonly reason: string; readonly isGivenUp: boolean }[] {
    return STAGES.flatMap((stage) => this.#stage(stage)).flatMap((experiment) => {
      const { tries = 0, reason = '' } = this.#misses.get(experiment.id) ?? {};
      if (tries === 0 || this.#isCovered(experiment)) return [];
      return [{ experiment: this.#textOf(experiment), reason, isGivenUp: tries >= TRIES_MAX }];
    });
  }

  /** Says for the name of each crash point whether a node was ended there. */
  crashPoints(): Map<string, boolean> {
    const replays = this.#stage('replays') as readonly Replay[];
    const hasStruck = (replay: Replay) => this.#isCovered(replay) && replay.strikes[0]!.kind !== 'io_error';
    return new Map(
      [...Map.groupBy(replays, ({ point }) => pointName(point))].map(([name, all]) => [name, all.some(hasStruck)]),
    );
  }

  /** Says why what is covered proves nothing. */
  whyInconclusive(): string | undefined {
    const singles = this.#stage('singles');
    if (singles.length > 0 && !singles.some((single) => this.#isCovered(single))) {
      const [miss] = singles.flatMap(({ id }) => this.#misses.get(id) ?? []);
      return `no single fault is covered: ${miss?.reason ?? 'the search ended before the first one; let it run longer (--minutes)'}`;
    }
    return this.reactions.mayLoseNode ? this.#outage : undefined;
  }

  toSave(): Omit<SavedCoverage, 'version' | 'subject'> {
    const isLeft = (experiment: Experiment) => this.#isWanted(experiment) && !this.#failed.has(experiment.id);
    const givenUp = [...this.#misses].filter(([, { tries }]) => tries >= TRIES_MAX);
    const { electionMs, needsAllNodes } = this.reactions;
    return {
      isComplete: !STAGES.some((stage) => this.#stage(stage).some(isLeft)),
      covered: [...this.#covered],
      givenUp: Object.fromEntries(givenUp.map(([id, { reason }]) => [id, mask(reason)])),
      points: [...this.#points.values()],
      races: this.#races,
      electionMs,
      needsAllNodes,
      behaviours: this.#behaviours.toSave(),
      code: this.#code,
      outdated: this.#stillOutdated,
    };
  }

  get #stillOutdated(): string[] {
    return [...this.#outdated.keys()].filter((id) => !this.#covered.has(id));
  }

  #missed(experiment: Experiment, reason: string, result: TrialResult): void {
    const { id, steps } = experiment;
    const tries = (this.#misses.get(id)?.tries ?? 0) + 1;
    this.#misses.set(id, { tries, reason });
    if (!losesNode(experiment) || isJudged(result)) return;
    // A node that is down excuses any outage. That is right only for a system that needs all its nodes.
    if (tries >= TRIES_MAX && losesOnlyFollower(experiment)) this.reactions.needsAllNodes = true;
    else if (tries >= TRIES_MAX || result.nodeLosses?.length)
      this.#outage ??= `the other nodes stopped serving after ${stepsText(steps)}: ${reason}`;
  }

  #isCovered({ id }: Experiment): boolean {
    return this.#covered.has(id) || this.#failed.get(id) === true;
  }

  #isWanted({ id }: Experiment): boolean {
    return !this.#covered.has(id) && (this.#misses.get(id)?.tries ?? 0) < TRIES_MAX;
  }

  #isOpen(experiment: Experiment): boolean {
    return this.#isWanted(experiment) && !this.#failed.has(experiment.id) && !this.#running.has(experiment.id);
  }

  #hasBegun(stage: Stage): boolean {
    const before = BEGINS_AFTER[stage];
    if (before === undefined) return true;
    const isDue = (experiment: Experiment) =>
      experiment.rank === 0 &&
      this.#rankOf(experiment) <= 0 &&
      this.#isOpen(experiment) &&
      !this.#misses.has(experiment.id);
    return this.#hasBegun(before) && !this.#stage(before).some(isDue);
  }

  /** A second try waits until the others of its rank have had their first, unless it may confirm an outage. */
  #first(stage: Stage, isReady: (experiment: Experiment) => boolean): Experiment | undefined {
    const all = this.#stage(stage);
    const first = all.find(isReady);
    if (first === undefined || !this.#misses.has(first.id) || losesNode(first)) return first;
    return all.find((each) => each.rank === first.rank && !this.#misses.has(each.id) && isReady(each)) ?? first;
  }

  /** Stride scheduling: a stage that has had nothing to offer does not make up for its turns later. */
  #takeTurn<Entry extends { readonly name: string; readonly share: number }>(
    entries: readonly Entry[],
  ): Entry | undefined {
    for (const { name, share } of entries)
      if ((this.#turns.get(name) ?? -1) < this.#turn) this.#turns.set(name, this.#turn + 1 / share);
    const [entry] = entries.toSorted((a, b) => this.#turns.get(a.name)! - this.#turns.get(b.name)!);
    if (entry === undefined) return undefined;
    this.#turn = this.#turns.get(entry.name)!;
    this.#turns.set(entry.name, this.#turn + 1 / entry.share);
    return entry;
  }

  /** Returns the experiment that shows how long faults have to last, until it has. Every shard runs it. */
  #probe(): Experiment | undefined {
    if (this.reactions.probeMs === undefined) return undefined;
    const singles = [...this.#list().values()].filter(({ stage, rank }) => stage === 'singles' && rank === 0);
    const [probe] = PROBES.flatMap((kind) =>
      singles.filter(({ steps: [step] }) => step!.kind === kind && step!.target === LEADER),
    );
    return probe && { ...probe, id: PROBE };
  }

  #list(): ReadonlyMap<string, Experiment> {
    const space = this.#context.capabilities.space();
    const { mayLoseNode } = this.reactions;
    const key = JSON.stringify([setupsOf(space), mayLoseNode]);
    if (this.#listed?.key === key) return this.#listed.byId;
    const all = this.#context.strategy === 'random' ? [] : listExperiments(space, mayLoseNode);
    // Of two experiments that do the same, the first counts.
    const byId = new Map<string, Experiment>();
    for (const experiment of all) if (!byId.has(experiment.id)) byId.set(experiment.id, experiment);
    this.#listed = { key, byId };
    this.#stages = undefined;
    return byId;
  }

  #stage(stage: Stage): readonly Experiment[] {
    const list = this.#list();
    if (this.#stages === undefined) {
      const all = [...list.values(), ...this.#replays(list)]
        .map((experiment) => ({ experiment, rank: this.#rankOf(experiment) }))
        .sort((a, b) => a.rank - b.rank)
        .map(({ experiment }) => experiment);
      const sorted = all.filter((each) => each.stage === 'plain' || losesOnlyFollower(each) || this.#isOwn(each));
      this.#ofOthers = all.filter(
        (each) => (each.stage === 'replays' || each.stage === 'events') && !this.#isOwn(each),
      );
      this.#stages = Map.groupBy(sorted, (experiment) => experiment.stage);
    }
    return this.#stages.get(stage) ?? [];
  }

  #rankOf(experiment: Experiment): number {
    const { id, stage, rank } = experiment;
    const place = stage === 'plain' || stage === 'singles' ? undefined : this.#outdated.get(id);
    return place === undefined ? rank + this.#behaviours.rankOf(experiment) : OUTDATED_RANK + place;
  }

  #replays(list: ReadonlyMap<string, Experiment>): (Replay | EventReplay)[] {
    const space = this.#context.capabilities.space();
    const boards = new Map<Setup, Board>();
    const boardFor = ({ setup }: Experiment) => boards.getOrInsertComputed(setup, () => boardOf(space, setup, false));
    const atCalls = inOrder([...this.#points.values()]).flatMap(({ point, rank }) => {
      const source = list.get(point.source);
      const replays = source === undefined ? [] : replaysOf(point, source, boardFor(source));
      return replays.map((replay) => ({ ...replay, rank: replay.rank + rank }));
    });
    const atEvents = this.#behaviours.events().flatMap((event) => {
      const source = list.get(event.source);
      return source === undefined ? [] : eventReplaysOf(event, source, boardFor(source));
    });
    return [...atCalls, ...atEvents];
  }

  /** A hash splits the list, so that shards agree even if their machines allow different faults. */
  #isOwn({ id }: Experiment): boolean {
    const { index, count } = this.#context.shard ?? { index: 1, count: 1 };
    return Number.parseInt(id, 16) % count === index - 1;
  }

  #taskOf(experiment: AnyExperiment): Task {
    const tries = this.#misses.get(experiment.id)?.tries ?? 0;
    const holdMs = experiment.id === PROBE ? this.reactions.probeMs! : this.reactions.holdMs;
    const design = designFor(experiment, holdMs, tries);
    this.#running.add(experiment.id);
    return { ...this.#task(design, `${experiment.id} ${tries}`), experiment, text: this.#textOf(experiment) };
  }

  #race(): Task {
    const { seed, shard = { index: 1, count: 1 }, strategy, capabilities } = this.#context;
    const number = this.#races++ * shard.count + shard.index - 1;
    const random = new Prng(seed).fork(`design of race ${number}`);
    const space = capabilities.space();
    const race =
      strategy === 'random'
        ? drawRandom(space, random)
        : drawRace(space, number, this.reactions.electionMs ?? 0, random);
    return this.#taskOfRace(race, `race ${number}`);
  }

  /** Returns undefined for a system in which no faults can overlap, or whose network cannot be slowed. */
  #drawn(name: 'overlaps' | 'slowed', avoid: readonly FaultKind[]): Task | undefined {
    const { seed, shard, capabilities } = this.#context;
    const number = this.#drawings[name]++;
    const label = `${name} ${shard?.index} ${this.#races} ${number}`;
    const random = new Prng(seed).fork(`design of ${label}`);
    const draw = name === 'overlaps' ? drawOverlaps : drawSlowed;
    const race = draw(capabilities.space(), { number, electionMs: this.reactions.electionMs ?? 0, avoid, random });
    return race && this.#taskOfRace(race, label);
  }

  #taskOfRace({ design, text }: Race, label: string): Task {
    return { ...this.#task(design, label), text: this.#describe(text, design) };
  }

  #task(design: Design, label: string): Pick<Task, 'design' | 'seed'> {
    const { seed, capabilities } = this.#context;
    const mayExit = capabilities.mayExit(design.parameters);
    return { design: { ...design, mayExit }, seed: new Prng(seed).fork(label).nextUint32() };
  }

  #textOf(experiment: AnyExperiment): string {
    return this.#describe(stepsText(faultsOf(experiment)), experiment.setup);
  }

  /** Returns a text such as `kill all; 3 nodes, set at 20/s, cache=on`. It names the parameters that the search has changed. */
  #describe(faults: string, setup: Pick<Design, 'nodes' | 'load' | 'parameters'>): string {
    const usual = this.#context.capabilities.space().parameters;
    const changed = Object.entries(setup.parameters).filter(([name, value]) => value !== usual[name]);
    return [`${faults}; ${setupText(setup)}`, ...changed.map(([name, value]) => `${name}=${value}`)].join(', ');
  }
}

function placesOf(ids: readonly string[]): Map<string, number> {
  return new Map(ids.map((id, place) => [id, place]));
}

function designFor(experiment: AnyExperiment, holdMs: number, tries: number): Design {
  if ('event' in experiment) return eventDesign(experiment, holdMs);
  return 'point' in experiment ? replayDesign(experiment, holdMs, tries > 0) : designOf(experiment, holdMs);
}

function losesNode({ steps }: Experiment): boolean {
  return steps.some(({ stays }) => stays);
}

/** This experiment shows whether the system needs all its nodes. Every shard runs it. */
function losesOnlyFollower({ stage, steps: [step] }: Experiment): boolean {
  return stage === 'singles' && step!.stays === true && step!.kind === 'kill' && step!.target === 'follower';
}

function faultsOf(experiment: AnyExperiment): readonly Step[] {
  if ('strike' in experiment) return [...experiment.steps, experiment.strike];
  return 'strikes' in experiment ? [...experiment.steps, ...experiment.strikes] : experiment.steps;
}
