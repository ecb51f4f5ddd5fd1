/** Runs short loads with the scenario's script. Both sides get the script of the worktree, with the same seeds. */

import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { plannedOperations } from '../../../loadtests/profiles.ts';
import { importSpecifier } from '../../../tools/k6/interface.ts';
import { toolPaths } from '../../inputs/manifest/systems.ts';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import { scriptFile } from '../../inputs/scenario/script_file.ts';
import { addressing } from '../../load/addressing.ts';
import type { Cluster } from '../../members/types.ts';
import { RUN_FILES } from '../../model/record.ts';
import { type LoadInput, loadInput } from '../../programs/k6/environment.ts';
import { readJsonLog } from '../../programs/k6/log.ts';
import { blockingOptions } from '../../programs/k6/named_hosts.ts';
import { type K6Result, runK6 } from '../../programs/k6/run.ts';
import type { GateContext } from '../context.ts';
import type { Side } from '../record.ts';
import type { LoadResult } from './figures.ts';
import { Samples } from './samples.ts';
import { type Shape, toExecutor } from './shapes.ts';
import { Summary } from './summary.ts';

/** `loadtests/gate.ts` writes this to the console, followed by what setup() returned. */
const SETUP = 'gate_setup ';

export interface LoadRequest {
  readonly side: Side;
  readonly cluster: Cluster;
  /** The number of this load on its cluster, from 0. */
  readonly segment: number;
  /** `Order` in `loadtests/gate.ts` explains these three. */
  readonly turns?: { readonly lengthMs: number; readonly place: number };
  readonly isSampled: boolean;
  readonly isLast: boolean;
}

type Files = Readonly<Record<'summary' | 'samples' | 'console' | 'log', string>>;

export class Loader {
  readonly #loaded: LoadedScenario;
  readonly #context: GateContext;
  readonly #prepared = new Map<string, Readonly<Record<string, string>> | undefined>();
  /** The value that setup() returned, by cluster. It runs once for each cluster, as it would in a run. */
  readonly #setups = new WeakMap<Cluster, unknown>();

  constructor(loaded: LoadedScenario, context: GateContext) {
    this.#loaded = loaded;
    this.#context = context;
  }

  /**
   * Makes the files that the script needs. Every cluster is new, so all can get the same files, and they are made only once.
   * @param segment the number of the load on its cluster
   */
  async prepare(shape: Shape, segment: number): Promise<Readonly<Record<string, string>> | undefined> {
    const { manifest, scenario } = this.#loaded;
    const { scratch, tools, signal } = this.#context;
    const operations = plannedOperations(this.#input(shape, segment, [])) + 1;
    const directory = join(scratch, 'load', `${manifest.name}-${segment}-${operations}`);
    if (!this.#prepared.has(directory)) {
      mkdirSync(directory, { recursive: true });
      const request = { script: scenario.load.script, operations, seed: segment, directory, signal };
      this.#prepared.set(directory, await manifest.prepareLoad?.({ ...request, tools: toolPaths(manifest, tools) }));
    }
    return this.#prepared.get(directory);
  }

  async run(shape: Shape, request: LoadRequest): Promise<LoadResult> {
    const { cluster, isSampled } = request;
    const files = this.#outputFiles(request.side);
    for (const file of Object.values(files)) rmSync(file, { force: true });
    const outcome = await this.#runK6(shape, request, files);
    if (outcome.failure === 'marked') throw new Error('the load script marked the test as failed');
    if (!this.#setups.has(cluster)) {
      const setup = readJsonLog(files.console).find(({ msg }) => msg.startsWith(SETUP));
      if (setup !== undefined) this.#setups.set(cluster, JSON.parse(setup.msg.slice(SETUP.length)));
    }
    const summary = new Summary(outcome.summary);
    const ports = cluster.all.flatMap((node) => Object.values(node.place.ports));
    const isClosed = shape.size.closed !== undefined;
    return {
      summary,
      samples: isSampled ? await Samples.read(files.samples, ports) : undefined,
      errors: readJsonLog(files.log).flatMap(({ level, scenario, msg }) =>
        level === 'error' && scenario !== undefined ? [{ scenario, message: msg.split('\n')[0]! }] : [],
      ),
      isCutShort: summary.count('gate_begun') > summary.iterations || (isClosed && summary.droppedShare > 0),
    };
  }

  async #runK6(shape: Shape, request: LoadRequest, files: Files): Promise<K6Result> {
    const { cluster, segment, isSampled } = request;
    const { registry, tools, signal } = this.#context;
    const targets = cluster.nodes.map(({ url }) => url);
    const { manifest, scenario } = this.#loaded;
    const addressed = addressing(this.#script, manifest, scenario.load, { targets: targets.slice(0, 1) });
    const environment = {
      ...addressed.environment,
      ...manifest.environment,
      ...(await this.prepare(shape, segment)),
      GAMEDAY_LOAD: JSON.stringify(this.#input(shape, segment, targets)),
    };
    return runK6({
      binary: tools.get('k6')!.path,
      script: this.#script,
      entry: this.#wrapper(shape, request, addressed.changes.blocked),
      workingDirectory: this.#loaded.home,
      environment,
      summaryFile: files.summary,
      logFile: files.log,
      historyFile: files.console,
      samplesFile: isSampled ? files.samples : undefined,
      logFormat: 'json',
      registry,
      signal,
      durationMsMax: 1000 * shape.secondsMax,
    });
  }

  get #script(): string {
    return scriptFile(this.#loaded.home, this.#loaded.scenario.load);
  }

  #outputFiles(side: Side): Files {
    const { scratch, directory } = this.#context;
    return {
      summary: join(scratch, side, RUN_FILES.k6Summary),
      samples: join(scratch, side, 'samples.ndjson'),
      console: join(scratch, side, 'console.log'),
      log: join(directory.path, RUN_FILES.logs, `${this.#loaded.scenario.system}-${side}`, 'k6.log'),
    };
  }

  /** Returns the source of the module that k6 runs in place of the script. */
  #wrapper(shape: Shape, { cluster, turns, isSampled, isLast }: LoadRequest, blocked?: readonly string[]): string {
    const deadlineSeconds = this.#loaded.scenario.load.deadlineMs / 1000;
    const executors = Object.entries(shape.sizes).map(([name, size]) => [
      name,
      toExecutor(size, shape, deadlineSeconds),
    ]);
    const order = {
      executor: toExecutor(shape.size, shape, deadlineSeconds),
      executors: Object.fromEntries(executors),
      turns,
      isSampled,
      prepared: this.#setups.get(cluster),
      isLast,
    };
    return [
      `import { inTurns } from ${importSpecifier(join(this.#context.root, 'loadtests/gate.ts'))};`,
      `import * as script from ${importSpecifier(this.#script)};`,
      `const load = inTurns(script, ${JSON.stringify(order)});`,
      `export const options = { ${['...load.options', ...blockingOptions(blocked)].join(', ')} };`,
      'export const setup = load.setup, teardown = load.teardown;',
      'export default load.iteration;',
    ].join('\n');
  }

  #input({ size }: Shape, segment: number, targets: readonly string[]): LoadInput {
    const { scenario: given } = this.#loaded;
    const scenario = {
      ...given,
      objectives: {},
      faults: [],
      load: { ...given.load, closed: undefined, ...size, history: false },
    };
    return loadInput({
      runId: this.#context.directory.id,
      segment,
      seed: segment,
      targets,
      scenario,
      prometheusUrl: '',
    });
  }
}
