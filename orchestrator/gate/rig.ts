/** Measures both versions on new clusters: a warm-up that is dropped, a closed load for capacity, then a fixed rate for latency. */

import { realpathSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf } from '../../basics/message_of.ts';
import { ProcessCluster } from '../backends/processes/cluster.ts';
import { type Systems, toolPaths } from '../inputs/manifest/systems.ts';
import type { LoadedScenario } from '../inputs/scenario/load.ts';
import { GamedayError } from '../model/error.ts';
import type { GateLoad, Side, Trial } from '../model/gate.ts';
import { processesOf } from '../model/hosting.ts';
import { changedParameters, parameterValues } from '../model/parameters.ts';
import { RUN_FILES } from '../model/record.ts';
import { readyTimeoutMs } from '../run/cluster/readiness.ts';
import { FIRST_LOAD, fittingLoad, SECONDS, TURN } from './calibration.ts';
import { type Checkouts, whySameProgram } from './difference.ts';
import { Evidence, fewerAnswers, whyUnusable, wrongAnswers } from './evidence.ts';
import { latenciesOf, pauses, throughputOf, throughputsOf } from './figures.ts';
import type { LoadResult } from './load_result.ts';
import { Loader, type LoadRequest } from './loader.ts';
import { controlFigures, cpuSeconds } from './machine.ts';
import { type Program, programOf } from './program.ts';
import { servingChain } from './serving.ts';
import { closed, FIRST_LOAD_SECONDS_MAX, fixed, type Shape } from './shapes.ts';
import type { Workplace } from './workplace.ts';

/** The estimated time for one pair, including the start of the clusters and of k6. */
export const PAIR_MS = 25_000;
/** Less CPU time is too coarse to compare: the kernel counts in steps of 10 ms. */
const CPU_SECONDS_MIN = 0.3;
/** Above this share of a side's capacity its latency is that of a queue. */
const SATURATED_SHARE = 0.8;
const DROPPED_SHARE_MAX = 0.05;
const NEWER_SCRIPT =
  "\nBoth sides get the worktree's load script. If the base cannot serve it, give another --scenario.";

type Built = Readonly<Partial<Record<Side, Systems>>>;
type Step = Pick<LoadRequest, 'segment' | 'isSampled'> & { readonly turnMs?: number; readonly isLast?: boolean };

/** One version while its cluster runs. */
interface Running {
  readonly side: Side;
  /** 0 or 1: whether this side takes the even or the odd turns. */
  readonly place: number;
  cluster?: ProcessCluster;
  crash?: string;
}

export class Rig {
  readonly #loaded: LoadedScenario;
  readonly #built: Built;
  readonly #checkouts: Checkouts;
  readonly #place: Workplace;
  readonly #loader: Loader;
  readonly #evidence: Evidence;
  readonly #programs: Partial<Record<Side, Program>> = {};

  constructor(loaded: LoadedScenario, built: Built, checkouts: Checkouts, place: Workplace) {
    this.#loaded = loaded;
    this.#built = built;
    this.#checkouts = checkouts;
    this.#place = place;
    this.#loader = new Loader(loaded, place);
    this.#evidence = new Evidence((text) => place.say('warning', text));
  }

  /** The evidence that is missing so far. */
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

  /** @returns a trial for each side, in their order */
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
      const used = all.map((one) => cpuOf(one) - before[one.place]!);
      return this.#each(all, async (one) => {
        const result = busy[one.place]!;
        const seconds = used[one.place]!;
        const ofBase = busy[sides.indexOf('base')];
        const lack = one.side === 'head' && ofBase !== undefined ? fewerAnswers(ofBase, result) : undefined;
        if (lack !== undefined) throw new Error(lack);
        const atFixedRate = wouldSaturate(load, result)
          ? undefined
          : await this.#load(one, paced, { ...step(2, TURN.msMin), isLast: true });
        const cpu = Math.max(seconds, CPU_SECONDS_MIN) / result.summary.iterations;
        const capacity = {
          ...control,
          throughput: throughputOf(result, load),
          cpu: Math.max(...used) < CPU_SECONDS_MIN ? undefined : cpu,
          isCutShort: result.isCutShort || atFixedRate?.isCutShort || undefined,
        };
        if (atFixedRate === undefined || atFixedRate.summary.droppedShare > DROPPED_SHARE_MAX)
          return { ...capacity, isSaturated: true };
        return { ...capacity, ...latenciesOf(atFixedRate, load) };
      });
    });
  }

  async #load(one: Running, shape: Shape, { turnMs, isLast = false, ...step }: Step): Promise<LoadResult> {
    const { side, place, cluster } = one;
    const turns = turnMs === undefined ? undefined : { lengthMs: turnMs, place };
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
    this.#place.signal.throwIfAborted();
    return results.map((result, place) => {
      if (result.status === 'fulfilled') return result.value;
      const { side, cluster, crash = messageOf(result.reason) } = all[place]!;
      const hint = cluster === undefined ? '\nFiles that git ignores are not there: make them with --build.' : '';
      throw new GamedayError(
        'GATE_FAILED',
        `the ${side} could not be measured: ${crash}${hint}\nIts logs are in ${this.#logsOf(side)}`,
      );
    });
  }

  async #onClusters<T>(sides: readonly Side[], work: (all: readonly Running[]) => Promise<T>): Promise<T> {
    const all = sides.map((side, place): Running => ({ side, place }));
    try {
      await this.#each(all, (one) => this.#start(one));
      if (this.#programs.head === undefined) await this.#comparePrograms(all);
      return await work(all);
    } finally {
      await Promise.all(all.map(({ cluster }) => cluster?.stop(0)));
      for (const side of sides) rmSync(join(this.#place.scratch, side), { recursive: true, force: true });
    }
  }

  async #start(one: Running): Promise<void> {
    const { scenario } = this.#loaded;
    const { scratch, registry, tools, signal } = this.#place;
    const systems = this.#built[one.side]!;
    const manifest = await systems.manifest(scenario.system);
    // Each side keeps its own defaults, since a changed default may be what is compared.
    const parameters = parameterValues(manifest, {}, changedParameters(this.#loaded.manifest, scenario.parameters));
    one.cluster = await ProcessCluster.start({
      manifest,
      home: systems.home,
      registry,
      signal,
      onReady: () => {},
      dataDirectory: join(scratch, one.side, RUN_FILES.nodes),
      logDirectory: this.#logsOf(one.side),
      count: processesOf(scenario),
      hostNodes: scenario.hostNodes,
      backing: scenario.backing,
      tools: toolPaths(this.#loaded.manifest, tools),
      parameters,
      programFolders: await this.#place.programFolders(manifest, parameters),
      readyTimeoutMs: readyTimeoutMs(manifest),
      onUnexpectedExit: (node, { code, signal: by }) => {
        one.crash ??= `${node.name} crashed with ${by ?? `exit code ${code}`}`;
      },
    });
  }

  async #comparePrograms(all: readonly Running[]): Promise<void> {
    for (const { side, cluster } of all) {
      const { plan, nodes } = cluster!;
      const systems = this.#built[side]!;
      const manifest = await systems.manifest(this.#loaded.scenario.system);
      const chain = servingChain(Number(new URL(nodes[0]!.url).port), nodes[0]!.pid!);
      const start = manifest.start!(plan.nodes[0]!, plan);
      this.#programs[side] = programOf(start, chain, systems.home, realpathSync(this.#place.scratch));
    }
    const doubt = whySameProgram(this.#checkouts, this.#programs);
    if (doubt !== undefined) this.#evidence.doubt(doubt);
  }

  #logsOf(side: Side): string {
    return join(this.#place.directory.path, RUN_FILES.logs, `${this.#loaded.scenario.system}-${side}`);
  }
}

function isSampled({ scenarios }: GateLoad): boolean {
  return scenarios !== undefined;
}

/** Whether the fixed rate would saturate a side, judging by its result in the closed load. */
function wouldSaturate(load: GateLoad, result: LoadResult): boolean {
  return [...throughputsOf(result, load.turnMs)].some(([name, throughput]) => {
    const { ratePerSecond } = load.scenarios?.[name] ?? load;
    return !pauses(load, name) && ratePerSecond > SATURATED_SHARE * throughput;
  });
}
