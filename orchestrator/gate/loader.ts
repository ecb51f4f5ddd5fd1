/** Short loads with the scenario's script. Both sides get the script of the worktree, with the same seeds. */
import { addAbortListener } from 'node:events';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadScenario, plannedOperations } from '../../loadtests/profiles.ts';
import { Child } from '../cluster/child.ts';
import { reservePorts } from '../cluster/ports.ts';
import { type LoadInput, loadInput } from '../load/environment.ts';
import { foundWanting, K6 } from '../load/k6.ts';
import { parseLoadSummary } from '../load_summary.ts';
import type { Side } from '../model/gate.ts';
import { RUN_FILES } from '../model/record.ts';
import type { LoadPlan } from '../model/scenario.ts';
import { toolPaths } from '../run/systems.ts';
import type { LoadedScenario } from '../scenario/load.ts';
import type { Workplace } from './workplace.ts';

export type Shape = Pick<LoadPlan, 'profile' | 'ratePerSecond' | 'durationMs' | 'closed'>;

/** Times are in seconds. */
export interface LoadResult {
  readonly iterations: number;
  readonly droppedShare: number;
  readonly failedShare: number;
  readonly iterationMean: number;
  readonly p50: number;
  readonly p95: number;
  readonly isCutShort?: boolean;
}

/** A load that takes longer is cut short, and measured as far as it came. */
const LOAD_MS_MAX = 20_000;

export function readLoadResult(summaryFile: string): LoadResult {
  const { metrics = [] } = parseLoadSummary(readFileSync(summaryFile, 'utf8')) ?? {};
  const of = (metric: string) => metrics.find(({ name }) => name === metric)?.values;
  const count = (metric: string) => of(metric)?.count ?? 0;
  const iterations = count('iterations');
  const times = of('gate_duration') ?? of('iteration_duration');
  const { med = 0, 'p(95)': p95 = 0 } = of('operation_duration') ?? times ?? {};
  const refused = of('iterations_begun')
    ? 1 - count('operations_succeeded') / Math.max(1, count('operations'))
    : Math.max(of('http_req_failed')?.value ?? (count('data_received') > 0 ? 0 : 1), 1 - (of('checks')?.value ?? 1));
  const failedShare = Math.max(refused, count('gate_exceptions') / Math.max(1, iterations));
  const iterationMean = (times?.avg ?? 0) / 1000;
  return {
    iterations,
    droppedShare: count('dropped_iterations') / Math.max(1, iterations),
    failedShare,
    iterationMean,
    p50: med / 1000,
    p95: p95 / 1000,
  };
}

export interface LoadOrder {
  readonly side: Side;
  readonly targets: readonly string[];
  /** Counts the loads of a cluster. */
  readonly segment: number;
  /** See `loadtests/gate.ts`. */
  readonly turns?: { readonly lengthMs: number; readonly place: number };
}

export class Loader {
  readonly #loaded: LoadedScenario;
  readonly #place: Workplace;
  readonly #prepared = new Map<string, Readonly<Record<string, string>> | undefined>();

  constructor(loaded: LoadedScenario, place: Workplace) {
    this.#loaded = loaded;
    this.#place = place;
  }

  /** Makes the files that the script needs, once: every cluster is new, so all can get the same. @param segment counts the loads of a cluster */
  async prepare(shape: Shape, segment: number): Promise<Readonly<Record<string, string>> | undefined> {
    const [{ manifest, scenario }, { scratch, tools, signal }] = [this.#loaded, this.#place];
    const operations = plannedOperations(this.#input(shape, segment, [])) + 1;
    const directory = join(scratch, 'load', `${manifest.name}-${segment}-${operations}`);
    if (!this.#prepared.has(directory)) {
      mkdirSync(directory, { recursive: true });
      const request = { script: scenario.load.script, operations, seed: segment, directory, signal };
      this.#prepared.set(directory, await manifest.prepareLoad?.({ ...request, tools: toolPaths(manifest, tools) }));
    }
    return this.#prepared.get(directory);
  }

  async run(shape: Shape, { side, targets, segment, turns }: LoadOrder): Promise<LoadResult> {
    const [{ home, scenario, manifest }, { root, scratch, directory, registry, tools, signal }] = [
      this.#loaded,
      this.#place,
    ];
    const input = this.#input(shape, segment, targets);
    const environment = {
      ...manifest.environment,
      ...(await this.prepare(shape, segment)),
      GAMEDAY_LOAD: JSON.stringify(input),
    };
    const [script, summaryFile] = [join(scratch, side, 'load.js'), join(scratch, side, RUN_FILES.k6Summary)];
    const logFile = join(directory.path, RUN_FILES.logs, `${scenario.system}-${side}`, 'k6.log');
    for (const file of [summaryFile, logFile]) rmSync(file, { force: true });
    const lines = [
      `import * as script from ${JSON.stringify(join(home, 'loadtests', scenario.load.script))};`,
      `import { inTurns } from ${JSON.stringify(join(root, 'loadtests/gate.ts'))};`,
      `const load = inTurns(script, ${JSON.stringify(loadScenario(input))}, ${JSON.stringify(turns)});`,
      'export const options = load.options, setup = load.setup, teardown = load.teardown;',
      'export default load.iteration;',
    ];
    writeFileSync(script, lines.join('\n'));
    const api = await reservePorts(1);
    await api.release();
    const k6 = await K6.start({
      ...{
        binary: tools.get('k6')!.path,
        script,
        workingDirectory: home,
      },
      ...{ environment, summaryFile, logFile, historyFile: '/dev/null', apiPort: api.ports[0]! },
      spawn: (child) => Child.start(child, registry),
    });
    const late = AbortSignal.timeout(LOAD_MS_MAX);
    const listeners = [signal, late].map((each) => addAbortListener(each, () => k6.stop(3000)));
    const status = await k6.exited;
    for (const listener of listeners) listener[Symbol.dispose]();
    signal.throwIfAborted();
    if ((!late.aborted || status.code === null) && foundWanting(status, k6.logTail()))
      throw new Error('the load script called the test failed');
    return { ...readLoadResult(summaryFile), isCutShort: late.aborted };
  }

  #input(shape: Shape, segment: number, targets: readonly string[]): LoadInput {
    const { scenario: given } = this.#loaded;
    const scenario = {
      ...given,
      objectives: {},
      faults: [],
      load: { ...given.load, closed: undefined, ...shape, history: false },
    };
    return loadInput({ runId: this.#place.directory.id, segment, seed: segment, targets, scenario, prometheusUrl: '' });
  }
}
