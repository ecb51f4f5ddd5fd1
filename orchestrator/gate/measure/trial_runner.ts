/** Measures both versions on new clusters: a warm-up that is dropped, a closed load for capacity, then a fixed rate for latency. */

import { realpathSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { deferred } from '../../../basics/deferred.ts';
import { messageOf } from '../../../basics/message_of.ts';
import { newRecord } from '../../context/journal.ts';
import type { Systems } from '../../inputs/manifest/systems.ts';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import type { Cluster } from '../../members/types.ts';
import { whyNot } from '../../model/capabilities.ts';
import { GamedayError } from '../../model/error.ts';
import { RUN_FILES } from '../../model/record.ts';
import { obtainRunTools, openRun, type Procedure, runExperiment } from '../../run/index.ts';
import type { GateContext } from '../context.ts';
import type { GateLoad, Side, Trial } from '../record.ts';
import { scenarioOfSide } from '../scenarios.ts';
import { type Checkouts, whySameProgram } from '../versions/difference.ts';
import { identifyProgram, type Program } from '../versions/program.ts';
import { servingChain } from '../versions/serving.ts';
import { FIRST_LOAD, fittingLoad, SECONDS, TURN } from './calibration.ts';
import { Evidence, fewerAnswers, whyUnusable, wrongAnswers } from './evidence.ts';
import { type LoadResult, latencyFigures, overallThroughput, pauses, scenarioThroughputs } from './figures.ts';
import { Loader, type LoadRequest } from './loader.ts';
import { controlFigures, cpuSeconds } from './machine.ts';
import { closed, FIRST_LOAD_SECONDS_MAX, fixed, type Shape } from './shapes.ts';

/** CPU times below this are too coarse to compare, because the kernel counts in steps of 10 ms. */
const CPU_SECONDS_MIN = 0.3;
/** Above this share of a side's capacity, latency measures only the time in a queue. */
const SATURATED_SHARE = 0.8;
const DROPPED_SHARE_MAX = 0.05;
const NEWER_SCRIPT =
  "\nBoth sides get the worktree's load script. If the base cannot serve it, give another --scenario.";

type Built = Readonly<Partial<Record<Side, Systems>>>;
type Step = Pick<LoadRequest, 'segment' | 'isSampled'> & { readonly turnMs?: number; readonly isLast?: boolean };

/** One version while its cluster runs. */
interface Running {
  readonly side: Side;
  /** This is 0 for the side that takes the even turns, and 1 for the other. */
  readonly turn: number;
  cluster?: Cluster;
  crash?: string;
}

export class TrialRunner {
  readonly #loaded: LoadedScenario;
  readonly #built: Built;
  readonly #checkouts: Checkouts;
  readonly #context: GateContext;
  readonly #loader: Loader;
  readonly #evidence: Evidence;
  readonly #programs: Partial<Record<Side, Program>> = {};

  constructor(loaded: LoadedScenario, built: Built, checkouts: Checkouts, context: GateContext) {
    this.#loaded = loaded;
    this.#built = built;
    this.#checkouts = checkouts;
    this.#context = context;
    this.#loader = new Loader(loaded, context);
    this.#evidence = new Evidence((text) => context.say('warning', text));
  }

  /** Lists the evidence that is missing so far. */
  doubts(): string[] {
    return this.#evidence.doubts;
  }

  /** Starts a side only to check which program it runs. */
  inspect(side: Side): Promise<void> {
    return this.#onClusters([side], async () => {});
  }

  /** Finds a load that fits the side on this machine. */
  calibrate(side: Side): Promise<GateLoad> {
    return this.#onClusters([side], async (all) => {
      const refit = async (shape: Shape, step: Step) => {
        const [result] = await this.#each(all, (one) => this.#load(one, shape, step));
        return fittingLoad(result!);
      };
      const first = { ...closed(FIRST_LOAD), secondsMax: FIRST_LOAD_SECONDS_MAX };
      let load = await refit(first, { segment: 0, isSampled: true });
      const last = closed(load).pausingSeconds > SECONDS ? 1 : 2;
      for (let segment = 1; segment <= last; segment++)
        load = await refit(closed(load), { segment, isSampled: isSampled(load), isLast: segment === last });
      return load;
    });
  }

  /** Measures one trial for each side, and returns them in the order of `sides`. */
  async measure(sides: readonly Side[], load: GateLoad): Promise<Trial[]> {
    const warmUp = closed(load, 2);
    const full = closed(load);
    const paced = fixed(load);
    for (const [segment, shape] of [warmUp, full, paced].entries()) await this.#loader.prepare(shape, segment);
    const control = await controlFigures();
    const step = (segment: number, turnMs?: number) => ({ segment, turnMs, isSampled: isSampled(load) });
    return this.#onClusters(sides, async (all) => {
      await this.#each(all, (one) => this.#load(one, warmUp, step(0)));
      const cpuOf = ({ cluster }: Running) => cpuSeconds(cluster!.all.map(({ pid }) => pid!));
      const before = all.map(cpuOf);
      const busy = await this.#each(all, (one) => this.#load(one, full, step(1, load.turnMs)));
      const used = all.map((one) => cpuOf(one) - before[one.turn]!);
      return this.#each(all, async (one) => {
        const result = busy[one.turn]!;
        const seconds = used[one.turn]!;
        const ofBase = busy[sides.indexOf('base')];
        const lack = one.side === 'head' && ofBase !== undefined ? fewerAnswers(ofBase, result) : undefined;
        if (lack !== undefined) throw new Error(lack);
        const atFixedRate = wouldSaturate(load, result)
          ? undefined
          : await this.#load(one, paced, { ...step(2, TURN.msMin), isLast: true });
        const cpu = Math.max(seconds, CPU_SECONDS_MIN) / result.summary.iterations;
        const capacity = {
          ...control,
          throughput: overallThroughput(result, load),
          cpu: Math.max(...used) < CPU_SECONDS_MIN ? undefined : cpu,
          isCutShort: result.isCutShort || atFixedRate?.isCutShort || undefined,
        };
        if (atFixedRate === undefined || atFixedRate.summary.droppedShare > DROPPED_SHARE_MAX)
          return { ...capacity, isSaturated: true };
        return { ...capacity, ...latencyFigures(atFixedRate, load) };
      });
    });
  }

  async #load(one: Running, shape: Shape, { turnMs, isLast = false, ...step }: Step): Promise<LoadResult> {
    const { side, turn, cluster } = one;
    const turns = turnMs === undefined ? undefined : { lengthMs: turnMs, place: turn };
    const result = await this.#loader.run(shape, { ...step, side, cluster: cluster!, turns, isLast });
    if (one.crash !== undefined) throw new Error(one.crash);
    const useless = whyUnusable(result);
    if (useless !== undefined) throw new Error(useless);
    // A cluster that has just started may give some errors.
    const isWarmUp = step.segment === 0;
    const wrong = isWarmUp ? undefined : wrongAnswers(result);
    if (wrong !== undefined) throw new Error(`${wrong}${side === 'base' ? NEWER_SCRIPT : ''}`);
    this.#evidence.add(side, isWarmUp ? 'warm-up' : shape.size.closed ? 'closed' : 'fixed', result);
    return result;
  }

  /** Runs `work` for all sides at once, and waits for all of them even if one fails. */
  async #each<T>(all: readonly Running[], work: (one: Running) => Promise<T>): Promise<T[]> {
    const results = await Promise.allSettled(all.map(work));
    this.#context.signal.throwIfAborted();
    return results.map((result, index) => {
      if (result.status === 'fulfilled') return result.value;
      const { side, cluster, crash = messageOf(result.reason) } = all[index]!;
      const hint = cluster === undefined ? '\nFiles that git ignores are not there: make them with --build.' : '';
      throw new GamedayError(
        'GATE_FAILED',
        `the ${side} could not be measured: ${crash}${hint}\nIts logs are in ${this.#logFolder(side)}`,
      );
    });
  }

  /** Runs an experiment for each side at once. They end together, when `work` has ended or one of them has not started. */
  async #onClusters<T>(sides: readonly Side[], work: (all: readonly Running[]) => Promise<T>): Promise<T> {
    const all = sides.map((side, turn): Running => ({ side, turn }));
    const over = deferred<void>();
    const ends: Promise<void>[] = [];
    const start = (one: Running) =>
      new Promise<void>((ready, fail) => {
        const end = this.#experiment(one, ({ cluster }) => {
          one.cluster = cluster;
          ends.push(end);
          ready();
          return over.promise;
        });
        end.catch(fail);
      });
    try {
      await this.#each(all, start);
      if (this.#programs.head === undefined) await this.#comparePrograms(all);
      return await work(all);
    } finally {
      over.resolve();
      await Promise.all(ends);
      for (const side of sides) rmSync(join(this.#context.scratch, side), { recursive: true, force: true });
    }
  }

  async #experiment(one: Running, steps: Procedure<void>['steps']): Promise<void> {
    const { root, directories, scratch, registry, signal } = this.#context;
    const loaded = await scenarioOfSide(this.#loaded, this.#built[one.side]!);
    await this.#context.obtainPrograms(loaded.manifest, loaded.scenario.parameters);
    const plan = await this.#context.plan(loaded);
    const lack = whyNot(plan.backend, 'gate');
    if (lack !== undefined) throw new Error(lack);
    const options = { ...plan, root, directories, signal, seed: 0, emit: () => {} };
    const directory = { id: this.#context.directory.id, path: join(scratch, one.side) };
    using run = openRun(options, directory, newRecord(directory, options));
    await runExperiment({ ...run, registry, tools: await obtainRunTools(run, plan) }, plan.source.driver!, {
      steps,
      discards: true,
      clusterOptions: {
        logDirectory: this.#logFolder(one.side),
        onUnexpectedExit: (node, { code, signal: by }) => {
          one.crash ??= `${node.name} crashed with ${by ?? `exit code ${code}`}`;
        },
      },
    });
  }

  async #comparePrograms(all: readonly Running[]): Promise<void> {
    for (const { side, cluster } of all) {
      const { nodes } = cluster!;
      const plan = cluster!.plan!;
      const systems = this.#built[side]!;
      const manifest = await systems.manifest(this.#loaded.scenario.system);
      const chain = servingChain(Number(new URL(nodes[0]!.url).port), nodes[0]!.pid!);
      const start = manifest.start!(plan.nodes[0]!, plan);
      this.#programs[side] = identifyProgram(start, chain, systems.home, realpathSync(this.#context.scratch));
    }
    const doubt = whySameProgram(this.#checkouts, this.#programs);
    if (doubt !== undefined) this.#evidence.doubt(doubt);
  }

  #logFolder(side: Side): string {
    return join(this.#context.directory.path, RUN_FILES.logs, `${this.#loaded.scenario.system}-${side}`);
  }
}

function isSampled({ scenarios }: GateLoad): boolean {
  return scenarios !== undefined;
}

/** Whether the fixed rate would saturate a side, judging by its result in the closed load. */
function wouldSaturate(load: GateLoad, result: LoadResult): boolean {
  return [...scenarioThroughputs(result, load.turnMs)].some(([name, throughput]) => {
    const { ratePerSecond } = load.scenarios?.[name] ?? load;
    return !pauses(load, name) && ratePerSecond > SATURATED_SHARE * throughput;
  });
}
