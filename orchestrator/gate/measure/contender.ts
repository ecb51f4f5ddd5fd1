/** One side of a gate, which starts a cluster of its version whenever it is asked. Each cluster is an experiment of `run/`. */

import { cpSync, existsSync, mkdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { ParameterValues } from '../../../api/system.ts';
import { runId } from '../../context/directory.ts';
import type { RunEvent } from '../../context/events.ts';
import { type Journal, newRecord } from '../../context/journal.ts';
import type { RunContext } from '../../context/run_context.ts';
import { SharedBuilds } from '../../context/shared_builds.ts';
import { tidyAway } from '../../files/housekeeping.ts';
import { readyTimeoutMs } from '../../members/readiness.ts';
import type { Blocked } from '../../model/blocked.ts';
import { RUN_FILES } from '../../model/record.ts';
import { ProcessRegistry } from '../../programs/process/registry.ts';
import { obtainRunTools, openRun, type RunPlan } from '../../run/index.ts';
import type { GateContext } from '../context.ts';
import type { Side } from '../record.ts';
import type { Loader, Site } from './loader.ts';
import { stationVisit } from './remote_station.ts';
import { runStation, type Station } from './station.ts';

/**
 * A version that has served before gets this many times the manifest's time to be ready. Both sides restart at once and share the
 * machine, and a slow start is a figure to compare.
 */
const RESTART_PATIENCE = 3;

export interface Running {
  readonly side: Side;
  readonly station: Station;
  readonly run: RunContext;
  /** Present if this process has started the cluster. */
  readonly site?: Site;
  /** The number of loads that the cluster has had. */
  loads: number;
}

export class Contender {
  readonly side: Side;
  readonly logs: string;
  /** Whether one of its clusters has become ready. */
  hasServed = false;
  readonly #plan: RunPlan;
  readonly #context: GateContext;
  readonly #loader: Loader;
  readonly #warn: (text: string) => void;
  readonly #builds = new SharedBuilds();
  /** The folders by which `down --all` finds what a killed gate has left. */
  readonly #folders: string[] = [];
  /** Those of the side's clusters, the last at the end. */
  readonly #journals: Journal[] = [];
  #stop: (() => Promise<void>) | undefined;

  constructor(side: Side, plan: RunPlan, context: GateContext, loader: Loader, warn: (text: string) => void) {
    this.side = side;
    this.logs = join(context.directory.path, RUN_FILES.logs, `${plan.loaded.scenario.system}-${side}`);
    this.#plan = plan;
    this.#context = context;
    this.#loader = loader;
    this.#warn = warn;
  }

  /** @param rival the parameters of the other side, so that the members can tell whether those would affect them */
  start(rival: ParameterValues | undefined): Promise<Running> {
    const over = Promise.withResolvers<void>();
    return new Promise((ready, fail) => {
      const ended = this.#experiment(rival, fail, (running) => {
        this.hasServed = true;
        ready(running);
        return over.promise;
      });
      ended.catch(fail);
      this.#stop = () => {
        over.resolve();
        return ended;
      };
    });
  }

  /** What the side has tried to reach, over all its clusters. */
  get blocked(): Blocked[] {
    const all = this.#journals.flatMap(({ record }) => record.blocked ?? []);
    return [...Map.groupBy(all, ({ by, host, port }) => `${by} ${host} ${port}`).values()].map((same) => ({
      ...same[0]!,
      count: same.reduce((sum, { count }) => sum + count, 0),
    }));
  }

  async stop(): Promise<void> {
    await this.#stop?.();
  }

  /** Also removes what was built. */
  async close(): Promise<void> {
    await this.stop().finally(() => this.#builds.remove());
    const hasLeftovers = (folder: string, index: number) =>
      existsSync(join(folder, RUN_FILES.compose)) || this.#journals[index]?.record.kubernetes?.cleanUp !== undefined;
    tidyAway(...this.#folders.filter((folder, index) => !hasLeftovers(folder, index)));
  }

  async #experiment(
    rival: ParameterValues | undefined,
    failed: (error: unknown) => void,
    use: (running: Running) => Promise<void>,
  ): Promise<void> {
    const { root, directories, registry: parent, signal, directory: gate } = this.#context;
    const { side, logs } = this;
    const { loaded, source } = this.#plan;
    const id = runId(`${loaded.scenario.system}-${side}`, new Date(), String(this.#folders.length));
    const directory = { id: gate.id, path: join(gate.path, 'runs', id) };
    this.#folders.push(directory.path);
    using _ = this.#builds.removeOnAbort(signal);
    const scratch = join(this.#context.scratch, side);
    for (const folder of [scratch, logs]) mkdirSync(folder, { recursive: true });
    const { manifestFile } = this.#context.systems;
    const emit = (event: RunEvent) => this.#show(event);
    const options = {
      ...this.#plan,
      root,
      directories,
      signal,
      seed: 0,
      // Another process loads the manifest again.
      manifestFile: manifestFile && source.visit ? join(loaded.home, basename(manifestFile)) : manifestFile,
      builds: this.#builds,
      originalHome: this.#context.systems.home,
      emit,
    };
    using opened = openRun(options, directory, newRecord(directory, options));
    this.#journals.push(opened.journal);
    const timeoutMs = readyTimeoutMs(loaded.manifest) * (this.hasServed ? RESTART_PATIENCE : 1);
    if (source.driver === undefined) {
      const order = { side, readyTimeoutMs: timeoutMs, environment: this.#loader.environment };
      const visit = stationVisit(opened, order, (station) => use({ side, station, run: opened, loads: 0 }));
      mkdirSync(join(directory.path, RUN_FILES.logs));
      await source.visit!(opened, visit).catch(failed);
      return cpSync(join(directory.path, RUN_FILES.logs), logs, { recursive: true });
    }
    const file = join(scratch, RUN_FILES.processes);
    const registry = new ProcessRegistry({ file, runId: gate.id, runDirectory: gate.path, parent });
    const run = { ...opened, registry, tools: await obtainRunTools(opened, this.#plan) };
    const { programs = [] } = run.journal.record;
    await runStation(run, source.driver, {
      side,
      scratch,
      logs,
      loader: this.#loader,
      use: (station, site) => use({ side, station, run, site, loads: 0 }),
      failed,
      cleanUp: () => ({ afterStop: [() => tidyAway(scratch)] }),
      clusterOptions: {
        dataDirectory: join(scratch, RUN_FILES.nodes),
        readyTimeoutMs: timeoutMs,
        isSecond: side === 'head',
        versions: rival && [loaded.scenario.parameters!, rival].map((parameters) => ({ parameters, programs })),
      },
    });
  }

  #show(event: RunEvent): void {
    if (event.type === 'warning') this.#warn(event.message);
    if (event.type !== 'backend' || this.#folders.length > 1) return;
    // Pods report their progress every second.
    if (!(event.isPassing && this.#plan.source.visit)) this.#context.say(event.label, `${this.side}: ${event.text}`);
  }
}
