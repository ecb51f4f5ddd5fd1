/** Runs short loads with the scenario's script. Both sides get the script of the worktree, with the same seeds. */

import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { mask } from '../../../basics/secrets/mask.ts';
import { plannedOperations } from '../../../loadtests/profiles.ts';
import { importSpecifier } from '../../../tools/k6/interface.ts';
import type { RunContext } from '../../context/run_context.ts';
import { toolPaths } from '../../inputs/manifest/systems.ts';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import { scriptFile } from '../../inputs/scenario/script_file.ts';
import { type Addressing, addressing } from '../../load/addressing.ts';
import type { Fence } from '../../load/fence/fence.ts';
import type { Cluster } from '../../members/types.ts';
import { RUN_FILES } from '../../model/record.ts';
import { hostPortOf, routeOf } from '../../model/routes.ts';
import { addressImports, addressOptions, type ScriptChanges } from '../../programs/k6/entry.ts';
import { type LoadInput, loadInput } from '../../programs/k6/environment.ts';
import { readJsonLog } from '../../programs/k6/log.ts';
import { runK6 } from '../../programs/k6/run.ts';
import { usageOfProcesses } from '../../programs/process/usage.ts';
import type { GateContext } from '../context.ts';
import type { Side } from '../record.ts';
import type { LoadResult } from './load_result.ts';
import { Samples, type ServiceFinder } from './samples.ts';
import { type Shape, toExecutor } from './shapes.ts';
import { Summary } from './summary.ts';

/** `loadtests/gate.ts` writes this to the console, followed by what setup() returned. */
const SETUP = 'gate_setup ';

/** `Order` in `loadtests/gate.ts` explains these. */
export interface LoadRequest {
  readonly turns?: { readonly lengthMs: number; readonly place: number } | undefined;
  readonly isSampled: boolean;
  readonly isTeardown?: boolean;
}

/** A cluster that is ready for loads. */
export interface Site {
  readonly side: Side;
  readonly cluster: Cluster;
  readonly run: RunContext;
  /** Where the load goes. */
  readonly targets: readonly string[];
  readonly fence: Fence | undefined;
  /** A folder that is removed with the cluster. */
  readonly scratch: string;
  readonly logs: string;
}

type Context = Pick<GateContext, 'root' | 'directory' | 'scratch' | 'tools' | 'registry' | 'signal'>;
type Files = Readonly<Record<'summary' | 'samples' | 'console' | 'log', string>>;

export class Loader {
  readonly #loaded: LoadedScenario;
  readonly #context: Context;
  readonly #prepared = new Map<string, Promise<Readonly<Record<string, string>> | undefined>>();
  /** The value that setup() returned, by cluster. It runs once for each cluster, as it would in a run. */
  readonly #setups = new WeakMap<Site, { readonly hasTeardown: boolean }>();

  constructor(loaded: LoadedScenario, context: Context) {
    this.#loaded = loaded;
    this.#context = context;
  }

  /**
   * Makes the files that the script needs. Every cluster is new, so all can get the same files, and they are made only once.
   * @param segment the number of the load on its cluster
   */
  prepare(shape: Shape, segment: number): Promise<Readonly<Record<string, string>> | undefined> {
    const { manifest, scenario } = this.#loaded;
    const { scratch, tools, signal } = this.#context;
    const operations = plannedOperations(this.#input(shape, segment)) + 1;
    const directory = join(scratch, 'load', `${manifest.name}-${segment}-${operations}`);
    return this.#prepared.getOrInsertComputed(directory, async () => {
      mkdirSync(directory, { recursive: true });
      const request = { script: scenario.load.script, operations, seed: segment, directory, signal };
      return manifest.prepareLoad?.({ ...request, tools: toolPaths(manifest, tools) });
    });
  }

  /** The variables that the manifest gives the script. */
  get environment() {
    return this.#loaded.manifest.environment;
  }

  hasTeardown(site: Site): boolean {
    return this.#setups.get(site)?.hasTeardown === true;
  }

  /** Lists the addresses of the script or the shell that the load will not use. */
  warnings(site: Site): readonly string[] {
    return this.#addressing(site).warnings;
  }

  async run(site: Site, shape: Shape, segment: number, request: LoadRequest): Promise<LoadResult> {
    const files = this.#outputFiles(site);
    for (const file of Object.values(files)) rmSync(file, { force: true });
    const outcome = await this.#runK6(site, shape, segment, request, files);
    if (outcome.failure === 'marked') throw new Error('the load script marked the test as failed');
    if (!this.#setups.has(site)) {
      const setup = readJsonLog(files.console).find(({ msg }) => msg.startsWith(SETUP));
      if (setup !== undefined) this.#setups.set(site, JSON.parse(setup.msg.slice(SETUP.length)));
    }
    const summary = new Summary(outcome.summary);
    const isClosed = shape.size.closed !== undefined;
    return {
      summary,
      samples: request.isSampled ? await Samples.read(files.samples, serviceFinder(site)) : undefined,
      startCpuSeconds: outcome.startCpuSeconds,
      errors: readJsonLog(files.log).flatMap(({ level, scenario, msg }) =>
        level === 'error' && scenario !== undefined
          ? [{ scenario, message: mask(msg.split('\n')[0]!, 'message') }]
          : [],
      ),
      isCutShort: summary.count('gate_begun') > summary.iterations || (isClosed && summary.droppedShare > 0),
    };
  }

  #addressing({ cluster, targets, fence, run }: Site): Addressing {
    const { manifest, scenario } = run.options.loaded;
    return addressing(this.#script, manifest, scenario.load, {
      targets: targets.slice(0, 1),
      front: cluster.front,
      fence,
    });
  }

  async #runK6(site: Site, shape: Shape, segment: number, request: LoadRequest, files: Files) {
    const { registry, tools, signal } = this.#context;
    const addressed = this.#addressing(site);
    const environment = {
      ...this.environment,
      ...addressed.environment,
      ...(await this.prepare(shape, segment)),
      GAMEDAY_LOAD: JSON.stringify(this.#input(shape, segment, site)),
    };
    const name = `k6 of the ${site.side}`;
    let startCpuSeconds = 0;
    const outcome = await runK6({
      name,
      onRunning: () => {
        const own = registry.processes.filter((each) => each.name === name);
        startCpuSeconds = usageOfProcesses(own.map(({ pid }) => pid)).cpuSeconds;
      },
      binary: tools.get('k6')!.path,
      script: this.#script,
      entry: this.#wrapper(site, shape, request, addressed.changes),
      workingDirectory: this.#loaded.home,
      environment,
      summaryFile: files.summary,
      logFile: files.log,
      historyFile: files.console,
      samplesFile: request.isSampled ? files.samples : undefined,
      logFormat: 'json',
      registry,
      signal,
      durationMsMax: 1000 * shape.secondsMax,
    });
    return { ...outcome, startCpuSeconds };
  }

  get #script(): string {
    return scriptFile(this.#loaded.home, this.#loaded.scenario.load);
  }

  #outputFiles({ scratch, logs }: Site): Files {
    return {
      summary: join(scratch, RUN_FILES.k6Summary),
      samples: join(scratch, 'samples.ndjson'),
      console: join(scratch, 'console.log'),
      log: join(logs, 'k6.log'),
    };
  }

  /** Returns the source of the module that k6 runs in place of the script. */
  #wrapper(site: Site, shape: Shape, request: LoadRequest, changes: ScriptChanges): string {
    const deadlineSeconds = this.#loaded.scenario.load.deadlineMs / 1000;
    const executors = Object.entries(shape.sizes).map(([name, size]) => [
      name,
      toExecutor(size, shape, deadlineSeconds),
    ]);
    const order = {
      executor: toExecutor(shape.size, shape, deadlineSeconds),
      executors: Object.fromEntries(executors),
      ...request,
      prepared: this.#setups.get(site),
      isRouted: changes.isRouted === true,
    };
    return [
      addressImports(changes, this.#context.root),
      `import { inTurns } from ${importSpecifier(join(this.#context.root, 'loadtests/gate.ts'))};`,
      `import * as script from ${importSpecifier(this.#script)};`,
      `const load = inTurns(script, ${JSON.stringify(order)});`,
      `export const options = { ${['...load.options', ...addressOptions(changes)].join(', ')} };`,
      'export const setup = load.setup, teardown = load.teardown;',
      'export default load.iteration;',
    ].join('\n');
  }

  #input({ size }: Shape, segment: number, site?: Site): LoadInput {
    const { scenario: given } = site?.run.journal.record ?? this.#loaded;
    const scenario = {
      ...given,
      objectives: {},
      faults: [],
      load: { ...given.load, closed: undefined, clients: undefined, idle: undefined, ...size, history: false },
    };
    return loadInput({
      runId: this.#context.directory.id,
      segment,
      seed: segment,
      targets: site?.targets ?? [],
      scenario,
      prometheusUrl: '',
    });
  }
}

/** Without a front, the ports tell. They are reserved for each cluster, so no other address uses them. */
function serviceFinder({ cluster, run }: Site): ServiceFinder {
  const groups = new Map(
    cluster.all.flatMap(({ place, group }) => Object.values(place.ports).map((port) => [port, group])),
  );
  if (cluster.bridge !== undefined) groups.set(hostPortOf(cluster.bridge.url)!.port, '');
  const known = new Map<string, string | undefined>();
  return (origin) => {
    if (!known.has(origin))
      known.set(
        origin,
        routeOf(run.journal.record.routes, origin)?.service ?? groups.get(hostPortOf(origin)?.port ?? 0),
      );
    return known.get(origin);
  };
}
