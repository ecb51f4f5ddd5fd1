/** Short loads with the scenario's script. Both sides get the script of the worktree, with the same seeds. */

import { addAbortListener } from 'node:events';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { plannedOperations } from '../../loadtests/profiles.ts';
import { FAILED_TEST, specifierOf } from '../../tools/k6/interface.ts';
import type { ProcessCluster } from '../backends/processes/cluster.ts';
import { toolPaths } from '../inputs/manifest/systems.ts';
import type { LoadedScenario } from '../inputs/scenario/load.ts';
import { scriptFile } from '../inputs/scenario/script_file.ts';
import type { Side } from '../model/gate.ts';
import { RUN_FILES } from '../model/record.ts';
import { type LoadInput, loadInput } from '../programs/k6/environment.ts';
import { K6, reportsFailedTest } from '../programs/k6/k6.ts';
import { blockingOptions } from '../programs/k6/named_hosts.ts';
import { Child } from '../programs/process/child.ts';
import type { ExitStatus } from '../programs/process/exit_status.ts';
import { reservePorts } from '../programs/process/ports.ts';
import { addressing } from '../run/load/addressing.ts';
import type { LoadResult } from './load_result.ts';
import { Samples } from './samples.ts';
import { executorOf, type Shape } from './shapes.ts';
import { Summary } from './summary.ts';
import type { Workplace } from './workplace.ts';

/** `loadtests/gate.ts` writes this to the console, followed by what setup() returned. */
const SETUP = 'gate_setup ';
/** Time beyond the load's own limit, after which a hanging k6 is stopped. k6 limits setup() and teardown() itself. */
const HANG_TIMEOUT_MS = 600_000;

export interface LoadRequest {
  readonly side: Side;
  readonly cluster: ProcessCluster;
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
  readonly #place: Workplace;
  readonly #prepared = new Map<string, Readonly<Record<string, string>> | undefined>();
  /** The value that setup() returned, by cluster. It runs once for each cluster, as it would in a run. */
  readonly #setups = new WeakMap<ProcessCluster, unknown>();

  constructor(loaded: LoadedScenario, place: Workplace) {
    this.#loaded = loaded;
    this.#place = place;
  }

  /** Makes the files that the script needs, once: every cluster is new, so all can get the same. @param segment counts the loads of a cluster */
  async prepare(shape: Shape, segment: number): Promise<Readonly<Record<string, string>> | undefined> {
    const { manifest, scenario } = this.#loaded;
    const { scratch, tools, signal } = this.#place;
    const operations = plannedOperations(this.#input(shape, segment, [])) + 1;
    const directory = join(scratch, 'load', `${manifest.name}-${segment}-${operations}`);
    if (!this.#prepared.has(directory)) {
      mkdirSync(directory, { recursive: true });
      const request = { script: scenario.load.script, operations, seed: segment, directory, signal };
      this.#prepared.set(directory, await manifest.prepareLoad?.({ ...request, tools: toolPaths(manifest, tools) }));
    }
    return this.#prepared.get(directory);
  }

  async run(shape: Shape, order: LoadRequest): Promise<LoadResult> {
    const { cluster, isSampled } = order;
    const files = this.#filesOf(order.side);
    for (const file of Object.values(files)) rmSync(file, { force: true });
    const status = await this.#runK6(shape, order, files);
    const log = readLog(files.log);
    const tail = log.slice(-15).map(({ msg }) => msg);
    if (reportsFailedTest(status, tail.join('\n')) && status.code === FAILED_TEST.marked)
      throw new Error('the load script called the test failed');
    if (!this.#setups.has(cluster)) {
      const setup = readLog(files.console).find(({ msg }) => msg.startsWith(SETUP));
      if (setup !== undefined) this.#setups.set(cluster, JSON.parse(setup.msg.slice(SETUP.length)));
    }
    const summary = Summary.read(files.summary);
    const ports = [...cluster.plan.nodes, ...(cluster.plan.backing ?? [])].flatMap((each) => Object.values(each.ports));
    const isClosed = shape.size.closed !== undefined;
    return {
      summary,
      samples: isSampled ? await Samples.read(files.samples, ports) : undefined,
      errors: log.flatMap(({ level, scenario, msg }) =>
        level === 'error' && scenario !== undefined ? [{ scenario, message: msg.split('\n')[0]! }] : [],
      ),
      isCutShort: summary.count('gate_begun') > summary.iterations || (isClosed && summary.droppedShare > 0),
    };
  }

  async #runK6(shape: Shape, order: LoadRequest, files: Files): Promise<ExitStatus> {
    const { cluster, segment, isSampled } = order;
    const { registry, tools, signal } = this.#place;
    const targets = cluster.nodes.map(({ url }) => url);
    const { manifest, scenario } = this.#loaded;
    const addressed = addressing(this.#script, manifest, scenario.load, { targets: targets.slice(0, 1) });
    const environment = {
      ...addressed.environment,
      ...manifest.environment,
      ...(await this.prepare(shape, segment)),
      GAMEDAY_LOAD: JSON.stringify(this.#input(shape, segment, targets)),
    };
    const flags = ['--log-format', 'json', ...(isSampled ? ['--out', `json=${files.samples}`] : [])];
    const api = await reservePorts(1);
    await api.release();
    const k6 = await K6.start({
      binary: tools.get('k6')!.path,
      script: this.#script,
      entry: this.#wrapper(shape, order, addressed.changes.blocked),
      workingDirectory: this.#loaded.home,
      environment,
      summaryFile: files.summary,
      logFile: files.log,
      historyFile: files.console,
      apiPort: api.ports[0]!,
      spawn: (child) => Child.start({ ...child, arguments: [...child.arguments, ...flags] }, registry),
    });
    const late = AbortSignal.timeout(1000 * shape.secondsMax + HANG_TIMEOUT_MS);
    const listeners = [signal, late].map((each) => addAbortListener(each, () => k6.stop(3000)));
    const status = await k6.exited;
    for (const listener of listeners) listener[Symbol.dispose]();
    signal.throwIfAborted();
    return status;
  }

  get #script(): string {
    return scriptFile(this.#loaded.home, this.#loaded.scenario.load);
  }

  #filesOf(side: Side): Files {
    const { scratch, directory } = this.#place;
    return {
      summary: join(scratch, side, RUN_FILES.k6Summary),
      samples: join(scratch, side, 'samples.ndjson'),
      console: join(scratch, side, 'console.log'),
      log: join(directory.path, RUN_FILES.logs, `${this.#loaded.scenario.system}-${side}`, 'k6.log'),
    };
  }

  /** The script that k6 runs. */
  #wrapper(shape: Shape, { cluster, turns, isSampled, isLast }: LoadRequest, blocked?: readonly string[]): string {
    const deadlineSeconds = this.#loaded.scenario.load.deadlineMs / 1000;
    const executors = Object.entries(shape.sizes).map(([name, size]) => [
      name,
      executorOf(size, shape, deadlineSeconds),
    ]);
    const order = {
      executor: executorOf(shape.size, shape, deadlineSeconds),
      executors: Object.fromEntries(executors),
      turns,
      isSampled,
      prepared: this.#setups.get(cluster),
      isLast,
    };
    return [
      `import { inTurns } from ${specifierOf(join(this.#place.root, 'loadtests/gate.ts'))};`,
      `import * as script from ${specifierOf(this.#script)};`,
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
    return loadInput({ runId: this.#place.directory.id, segment, seed: segment, targets, scenario, prometheusUrl: '' });
  }
}

/** k6 writes a JSON object for each message, and its summary as text. */
function readLog(file: string): { readonly msg: string; readonly level?: string; readonly scenario?: string }[] {
  const lines = readFileSync(file, 'utf8').split('\n');
  return lines
    .filter((line) => line.trim() !== '')
    .map((line) => {
      try {
        return { msg: line, ...JSON.parse(line) };
      } catch {
        return { msg: line };
      }
    });
}
