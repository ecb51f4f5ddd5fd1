/** Measures both versions side by side: a warm-up that is dropped, a closed load for capacity, then a fixed rate for latency. */

import { listText } from '../../../basics/list_text.ts';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import { scriptFile } from '../../inputs/scenario/script_file.ts';
import { codeOf } from '../../programs/k6/imports.ts';
import type { RunPlan } from '../../run/index.ts';
import type { GateContext } from '../context.ts';
import { type Bills, compareCosts } from '../costs/changes.ts';
import type { GateLoad, Side, SystemResult, Trial } from '../record.ts';
import { withExcuse } from '../regression/findings.ts';
import type { Checkouts } from '../versions/difference.ts';
import { inspectSides } from '../versions/inspection.ts';
import { Answers, MoreErrors } from './answers.ts';
import { commonLoad, FIRST_LOAD, SECONDS, TURN, wouldSaturate } from './calibration.ts';
import { Clusters } from './clusters.ts';
import type { Running } from './contender.ts';
import { Evidence, fewerAnswers, whyUnusable } from './evidence.ts';
import { type Generator, limitingGenerator } from './generator.ts';
import { geometricMean, type LoadResult, onlyPauses, overallThroughput } from './load_result.ts';
import { Loader } from './loader.ts';
import { controlFigures } from './machine.ts';
import { type Measured, readFigures, sharedCpuSeconds } from './readings.ts';
import { RouteNames, routeFigures, secondsForRoutes, slowdownOfShared } from './routes.ts';
import { closed, FIRST_LOAD_SECONDS_MAX, fixed, type Shape } from './shapes.ts';
import type { Meter, Reading } from './station.ts';

const SLOWING_ATTEMPTS_MIN = 50;
const DROPPED_SHARE_MAX = 0.05;
/** Clusters that take longer to start serve two pairs. */
const SLOW_START_MS = 10_000;
/** At full speed, the work for a new route delays the others. A larger factor may be a loss of capacity. */
const SLOWDOWN_BESIDE_NEW_MAX = 1.5;
const APART =
  'the two sides ran on different machines, which may differ in speed: make room for both on one, or choose one with a `nodeSelector`';

interface Step {
  readonly isSampled: boolean;
  /** The side that comes first in `order` takes the even turns. */
  readonly turns?: { readonly lengthMs: number; readonly order: readonly Side[] };
  /** Whether each side has the machine to itself. */
  readonly isOneByOne?: boolean;
}

/** Call `start` first, and `close` in any case. The methods throw GATE_FAILED and `MoreErrors`. */
export class TrialRunner {
  readonly answers = new Answers();
  readonly #context: GateContext;
  readonly #clusters: Clusters;
  readonly #evidence: Evidence;
  readonly #names: RouteNames;
  readonly #hasBridge: boolean;
  readonly #bills: Bills[] = [];
  readonly #limits: (Generator | undefined)[] = [];
  /** For each closed load, how many times longer the head took for the routes that both sides serve; NaN without samples. */
  readonly #slowdowns: number[] = [];
  /** For each pair, whether the sides ran on different machines. */
  readonly #apart: boolean[] = [];
  #differences: readonly string[] | undefined;
  #control: Trial = {};
  #startsSlowly = false;

  constructor(loaded: LoadedScenario, plans: ReadonlyMap<Side, RunPlan>, context: GateContext) {
    this.#context = context;
    this.#evidence = new Evidence((text) => context.say('warning', text));
    this.#clusters = new Clusters(plans, context, new Loader(loaded, context), (text) => this.#evidence.note(text));
    this.#names = new RouteNames(codeOf(scriptFile(loaded.home, loaded.scenario.load)).texts.join('\n'));
    this.#hasBridge = loaded.manifest.connect !== undefined;
  }

  /** Lists the evidence that is missing so far. */
  get doubts(): string[] {
    return [...this.#evidence.doubts, ...this.answers.doubts];
  }

  /** Makes a failure inconclusive if the machines or a blocked host may be its cause. One attempt can explain errors, but not a slower head. */
  excuse(found: SystemResult): SystemResult {
    if (this.#ranApart && !found.answersWrongly) return withExcuse(found, APART, 'busy machine');
    const blocked = this.#clusters.blockedOnlyForHead(found.answersWrongly ? 1 : SLOWING_ATTEMPTS_MIN);
    return withExcuse(found, blocked, 'blocked host');
  }

  /** A few such pairs only widen the bounds. */
  get #ranApart(): boolean {
    return 2 * this.#apart.filter(Boolean).length > this.#apart.length;
  }

  get details(): Pick<SystemResult, 'notes' | 'differences' | 'costs'> {
    const notes = [...this.#evidence.notes, ...this.#clusters.blocked];
    return { notes, differences: this.#differences, costs: compareCosts(this.#bills) };
  }

  /**
   * Starts the sides, and checks that each runs its own version.
   * @param checkouts absent if the sides differ in their parameters
   */
  async start(checkouts: Checkouts | undefined): Promise<void> {
    this.#control = await controlFigures();
    const begunMs = performance.now();
    await this.#clusters.startFirst(checkouts === undefined);
    const { running } = this.#clusters;
    this.#startsSlowly = running.length > 1 && performance.now() - begunMs > SLOW_START_MS;
    const { differences, doubt, note } = await inspectSides(running, checkouts, this.#context);
    this.#differences = differences;
    if (doubt !== undefined) this.#evidence.doubt(doubt);
    for (const text of [note ?? [], await running.at(-1)!.station.warnings()].flat()) this.#evidence.note(text);
  }

  /** Finds a load that fits the sides on this machine. That also warms them up for the first pair. */
  async calibrate(): Promise<GateLoad> {
    const sampled: Measured[] = [];
    const refit = async (shape: Shape, step: Step, known?: GateLoad): Promise<GateLoad> => {
      const all = await this.#load(shape, step);
      if (step.isSampled) sampled.push(all[0]!);
      return commonLoad(
        all.map(({ result }) => result),
        known,
      );
    };
    let load = await refit({ ...closed(FIRST_LOAD), secondsMax: FIRST_LOAD_SECONDS_MAX }, { isSampled: true });
    const atFullSpeed = (known?: GateLoad) =>
      refit(closed(load), { isSampled: isSampled(load), isOneByOne: !onlyPauses(known ?? load) }, known);
    load = await atFullSpeed();
    if (!onlyPauses(load)) load = await atFullSpeed();
    if (onlyPauses(load)) {
      // The clients of a closed load queue up, which would give too low a rate. Their wait for a processor may also look like think time.
      const turns = { lengthMs: TURN.msMin, order: ['base', 'head'] as const };
      const calm = await refit(fixed(load, 2 * SECONDS), { isSampled: true, turns });
      load = onlyPauses(calm) ? calm : await atFullSpeed(calm);
    }
    const { routes, result } = sampled.at(-1)!;
    return { ...load, routeSeconds: secondsForRoutes(routes, result.summary.iterations, load.ratePerSecond) };
  }

  /**
   * Measures one trial for each side, and returns them in their order.
   * @param hasTwin whether a pair in the opposite order follows
   */
  async measure(order: readonly Side[], hasTwin: boolean, load: GateLoad): Promise<Trial[]> {
    if (this.#clusters.running.length === 0) {
      this.#control = await controlFigures();
      await this.#clusters.start();
      await this.#load(closed(load, 2), { isSampled: isSampled(load) });
    }
    const sides = this.#clusters.running.map(({ side }) => side);
    this.#apart.push(await this.#clusters.areApart());
    const busy = onlyPauses(load) ? undefined : await this.#atFullSpeed(load, order);
    const overloads = busy?.map(({ result }) => wouldSaturate(load, result));
    const paced = await this.#atFixedRate(load, order);
    const observed = await this.#clusters.each(async ({ station }, index) => ({
      busy: busy?.[index],
      paced: paced[index]!,
      startsMs: await station.startsMs(),
    }));
    const figures = readFigures(observed, load, this.answers.refusedByBase.length === 0);
    const trials = paced.map(({ result, routes }, index): Trial => {
      const hasDropped = result.summary.droppedShare > DROPPED_SHARE_MAX;
      return {
        ...this.#control,
        ...figures[index],
        isCutShort: busy?.[index]?.result.isCutShort || result.isCutShort || undefined,
        isSaturated: overloads?.[index] || hasDropped || undefined,
        routes: result.samples && routeFigures(routes),
        crossed: result.summary.crossed('times'),
      };
    });
    if (!(hasTwin && this.#startsSlowly)) await this.stop();
    return order.map((side) => trials[sides.indexOf(side)]!);
  }

  /** Calls the script's teardown(), and removes the clusters. */
  async stop(): Promise<void> {
    await this.#clusters.each(({ station, loads }) => station.tearDown(loads));
    await this.#clusters.stop();
  }

  /** Judges what only all loads together show. */
  finish(): void {
    for (const text of this.answers.notes) this.#evidence.note(text);
    if (this.#ranApart) this.#evidence.doubt(APART);
    const refused = this.answers.refusedByBase;
    if (refused.length > 0)
      this.#evidence.note(
        `the base does not serve ${listText(refused)}, so only the other routes are compared, not the totals`,
      );
    const slowdown = geometricMean(this.#slowdowns.filter(Number.isFinite));
    if (refused.length > 0 && slowdown > SLOWDOWN_BESIDE_NEW_MAX)
      this.#evidence.doubt(
        `at full speed the other routes took ${slowdown.toFixed(1)} times as long: to see whether the new route is the cause, use a --scenario without it`,
      );
    const limits = this.#limits.filter((limit) => limit !== undefined);
    if (2 * limits.length <= this.#limits.length) return;
    const text = `${limits.at(-1)} was the bottleneck at full speed, so a drop in throughput may go unnoticed`;
    // Without a bridge, the latencies at the fixed rate are the system's own.
    if (this.#hasBridge) this.#evidence.doubt(`${text}: use more cores, a heavier workload, or a lighter driver`);
    else this.#evidence.note(text);
  }

  close(): Promise<void> {
    return this.#clusters.close();
  }

  async #atFullSpeed(load: GateLoad, order: readonly Side[]): Promise<Measured[]> {
    await this.#prepare(closed(load));
    await this.#watch('strain');
    const all = await this.#load(closed(load), { isSampled: isSampled(load), turns: { lengthMs: load.turnMs, order } });
    this.#slowdowns.push(slowdownOfShared(all[0]!.routes, all.at(-1)!.routes));
    const cpuSeconds = sharedCpuSeconds(all);
    const strains = await this.#read('strain');
    const outcomes = all.map(({ result }, index) => ({
      ...strains[index]!,
      result,
      throughput: overallThroughput(result, load),
      cpuSeconds: cpuSeconds[index]!,
    }));
    this.#limits.push(limitingGenerator(outcomes));
    return all;
  }

  async #atFixedRate(load: GateLoad, order: readonly Side[]): Promise<Measured[]> {
    await this.#prepare(fixed(load));
    await this.#watch('counters');
    // The load of a stored gate from before 0.6 stays as it was, since writing samples costs time.
    const step = {
      isSampled: isSampled(load) || load.routeSeconds !== undefined,
      turns: { lengthMs: TURN.msMin, order },
    };
    const all = await this.#load(fixed(load), step);
    const [base, head] = await this.#clusters.each(async (one, index) => {
      const { usage, routes } = all[index]!;
      const hasRequests = [...routes.values()].some(({ isOperation }) => !isOperation);
      const counted = [...routes].filter(([, { isOperation }]) => isOperation !== hasRequests);
      const bill = {
        usage,
        counters: await one.station.read('counters'),
        requests: new Map(counted.map(([name, { all }]) => [name, all])),
      };
      if (one.side === 'head')
        this.#evidence.addArrival(one.run.journal.record.routes?.tested ?? [], bill, this.#differences);
      return bill;
    });
    if (head !== undefined) this.#bills.push({ base: base!, head });
    return all;
  }

  #prepare(shape: Shape): Promise<unknown> {
    return this.#clusters.each(({ station, loads }) => station.prepare(shape, loads));
  }

  #watch(meter: Meter): Promise<unknown> {
    return this.#clusters.each(({ station }) => station.watch(meter));
  }

  #read<M extends Meter>(meter: M): Promise<Reading<M>[]> {
    return this.#clusters.each(({ station }) => station.read(meter));
  }

  /** Gives all sides the same load, and checks their answers. */
  async #load(shape: Shape, step: Step): Promise<Measured[]> {
    const { running } = this.#clusters;
    // A cluster that has just started may give some errors.
    const isWarmUp = running[0]!.loads === 0;
    await this.#prepare(shape);
    if (step.turns) await this.#watch('usage');
    const results: LoadResult[] = [];
    const sampling = { ...step, isSampled: step.isSampled || this.answers.needsRoutes };
    const loadOne = async (one: Running) => {
      results[running.indexOf(one)] = await this.#loadOne(one, shape, sampling);
    };
    const inOrder = step.turns?.order[0] === 'head' ? running.toReversed() : running;
    for (const some of step.isOneByOne ? inOrder.map((one) => [one]) : [inOrder])
      await this.#clusters.each(loadOne, some);
    const usages = step.turns ? await this.#read('usage') : [];
    if (usages.includes(undefined)) this.#evidence.note('CPU time and memory could not be read in every pair');
    const routes = this.#names.of(results);
    for (const [index, { side }] of running.entries()) {
      this.#evidence.add(side, isWarmUp, results[index]!);
      if (!isWarmUp) this.answers.add(side, results[index]!, routes[index]!);
    }
    this.#assertFit();
    const [base, head] = results;
    const lack = head && !isWarmUp && shape.size.closed && fewerAnswers(base!, head);
    if (lack) throw this.#clusters.failure('head', lack);
    return results.map((result, index) => ({ result, routes: routes[index]!, usage: usages[index] }));
  }

  async #loadOne(one: Running, shape: Shape, { isSampled, turns }: Step): Promise<LoadResult> {
    const own = turns && { lengthMs: turns.lengthMs, place: turns.order.indexOf(one.side) };
    const result = await one.station.load(shape, one.loads++, { isSampled, turns: own });
    const useless = whyUnusable(result);
    if (useless !== undefined) throw new Error(useless);
    return result;
  }

  #assertFit(): void {
    const { failure } = this.answers;
    if (failure !== undefined) throw new MoreErrors(failure);
    for (const side of ['base', 'head'] as const) {
      const why = this.answers.whyUnfit(side);
      if (why !== undefined) throw this.#clusters.failure(side, why);
    }
  }
}

function isSampled({ scenarios }: GateLoad): boolean {
  return scenarios !== undefined;
}
