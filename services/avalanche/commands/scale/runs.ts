/** Runs the catalogue: each scenario by a `gameday run` of its own, several at once. */
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { mapConcurrently } from '../../../../basics/map_concurrently.ts';
import { parseJson } from '../../../../basics/or_undefined.ts';
import { gamedayCommand, type Result, RUN_FILES, type RunRecord } from '../../../../orchestrator/index.ts';
import type { SimulationFigures } from '../../../../simulator/cluster/figures.ts';
import type { ScaleRunPlan } from './catalogue.ts';

export interface ScaleRun extends ScaleRunPlan {
  readonly result: Result | 'error';
  /** Why the run did not pass; empty if it did. */
  readonly reasons: readonly string[];
  /** The real time of the run, including its setup and its judging. */
  readonly wallSeconds: number;
  /** The run's results; absent if it did not finish. */
  readonly made?: { readonly directory: string; readonly record: RunRecord; readonly figures: SimulationFigures };
}

export type FinishedRun = ScaleRun & Required<Pick<ScaleRun, 'made'>>;

export interface RunsOptions {
  readonly root: string;
  /** The directory in which the runs are stored. */
  readonly directory: string;
  /** Flags that every run gets. */
  readonly flags: readonly string[];
  readonly workers: number;
  readonly signal: AbortSignal;
  readonly onRun: (run: ScaleRun) => void;
}

/** Starts the largest runs first, so that all workers end at about the same time. @returns the runs in the order of the plan */
export async function runAll(plan: readonly ScaleRunPlan[], options: RunsOptions): Promise<ScaleRun[]> {
  const queue = plan.toSorted((a, b) => b.nodes - a.nodes);
  const runs = await mapConcurrently(queue, options.workers, async (planned): Promise<ScaleRun> => {
    if (options.signal.aborted) return { ...planned, ...INTERRUPTED, wallSeconds: 0 };
    const begunMs = performance.now();
    const run = { ...planned, ...(await runOne(planned, options)), wallSeconds: (performance.now() - begunMs) / 1000 };
    options.onRun(run);
    return run;
  });
  return plan.map((planned) => runs[queue.indexOf(planned)]!);
}

const INTERRUPTED = { result: 'inconclusive', reasons: ['interrupted'] } as const;

async function runOne(
  { words }: ScaleRunPlan,
  options: RunsOptions,
): Promise<Pick<ScaleRun, 'result' | 'reasons' | 'made'>> {
  const { root, directory: base, flags, signal } = options;
  const program = gamedayCommand();
  const child = spawn(program.command, [...program.arguments, 'run', ...words, ...flags, '--keep', '--json'], {
    cwd: root,
    env: { ...process.env, ...program.environment, GAMEDAY_DIRECTORY: base, GAMEDAY_LAUNCHER: String(process.pid) },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const stop = () => child.kill('SIGTERM');
  signal.addEventListener('abort', stop);
  const [output, errors] = await Promise.all([text(child.stdout), text(child.stderr)]);
  signal.removeEventListener('abort', stop);
  // A process that was killed, or ran out of memory, has printed nothing.
  const { runs = [], error } = parseJson<Printed>(output) ?? {};
  const { directory, record } = runs[0] ?? {};
  if (record?.verdict === undefined || directory === undefined) {
    const reason = (record?.error ?? error)?.message ?? errors.trim().split('\n').at(-1)!;
    return signal.aborted ? INTERRUPTED : { result: 'error', reasons: [reason.split('\n    at ')[0]!] };
  }
  const figures = JSON.parse(readFileSync(join(directory, RUN_FILES.simulation), 'utf8')) as SimulationFigures;
  return { result: record.verdict.result, reasons: record.verdict.reasons, made: { directory, record, figures } };
}

interface Printed {
  readonly runs?: readonly { readonly directory: string; readonly record: RunRecord }[];
  readonly error?: { readonly message: string };
}
