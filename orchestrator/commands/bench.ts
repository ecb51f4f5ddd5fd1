/** `bench`: runs a benchmark and prints its figures. */

import { randomBytes } from 'node:crypto';
import { availableParallelism, totalmem } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { IS_CLONE, MODULE_ENDING } from '../../basics/installation.ts';
import { suggestion } from '../../basics/suggestion.ts';
import { makeFolder } from '../files/data_directory.ts';
import { tidyAway } from '../files/housekeeping.ts';
import type { Bench, BenchContext, BenchRegistry, BenchSettings, Metric } from '../model/benchmark.ts';
import { GamedayError } from '../model/error.ts';
import { EXIT, type ExitCode } from '../model/exit_code.ts';
import { columns } from '../print/columns.ts';
import { type Context, note, print, printJson } from './cli/context.ts';

/** Loads the benchmarks by path, like a manifest: they import the orchestrator, so it does not import them. */
export async function loadBenchmarks(root: string): Promise<BenchRegistry> {
  const url = pathToFileURL(join(root, 'benchmarks', `index${MODULE_ENDING}`));
  const { benches }: { benches: BenchRegistry } = await import(url.href);
  return benches;
}

/** The settings as they were typed: a path may be relative. */
export interface BenchFlags extends BenchSettings {
  readonly json: boolean;
}

/** The settings of every benchmark that has `selectable`. */
const OF_SELECTABLE = ['only', 'pairs', 'seconds', 'seeds', 'profile'];

export async function benchCommand(context: Context, name: string | undefined, flags: BenchFlags): Promise<ExitCode> {
  const benches = await loadBenchmarks(context.root);
  if (name === undefined) {
    const all = await Promise.all(Object.values(benches).map((load) => load()));
    const list = all.map(({ name: known, summary }) => ({ name: known, summary }));
    if (flags.json) printJson(context, { benches: list });
    else print(context, columns(list.map(({ name: known, summary }) => [known, summary])));
    return EXIT.pass;
  }
  const load = Object.hasOwn(benches, name) ? benches[name] : undefined;
  if (load === undefined) {
    const names = Object.keys(benches);
    note(context, `unknown benchmark "${name}": expected ${names.join(', ')}${suggestion(name, names)}`);
    return EXIT.usage;
  }
  if (!IS_CLONE)
    throw new GamedayError(
      'USAGE',
      'benchmarks run in a clone of Gameday only: they need other systems, built from source',
    );
  const bench = await load();
  const settings = checkedSettings(bench, flags, context.workingDirectory);
  const runId = `bench-${name}-${randomBytes(2).toString('hex')}`;
  const directory = join(context.directories.base, 'bench', runId);
  makeFolder(directory);
  context.signals.watch(directory);
  const { text, exitCode = EXIT.pass, ...result } = await measure(context, bench, { directory, runId, settings });
  const notes = [machine(), ...result.notes];
  if (flags.json) printJson(context, { ...result, notes });
  else print(context, [text ?? table(result.metrics), '', ...notes].join('\n'));
  return exitCode;
}

/** @throws USAGE for a flag that this benchmark does not take, and for a metric that it does not measure */
function checkedSettings(
  { name, selectable, takes = [] }: Bench,
  { json: _, profile, against, results, ...others }: BenchFlags,
  workingDirectory: string,
): BenchSettings {
  const settings = {
    ...others,
    ...(profile === undefined ? {} : { profile: resolve(workingDirectory, profile) }),
    ...(against === undefined ? {} : { against: resolve(workingDirectory, against) }),
    ...(results === undefined ? {} : { results: resolve(workingDirectory, results) }),
  };
  const taken = [...takes, ...(selectable === undefined ? [] : OF_SELECTABLE)];
  const flag = Object.keys(settings).find((each) => !taken.includes(each));
  if (flag !== undefined) throw new GamedayError('USAGE', `the benchmark ${name} has no option --${flag}`);
  const unknown = settings.only?.find((metric) => !selectable!.includes(metric));
  if (unknown === undefined) return settings;
  throw new GamedayError(
    'USAGE',
    `--only ${unknown}: the benchmark ${name} has no such metric${suggestion(unknown, selectable!)}; it has ${selectable!.join(', ')}`,
  );
}

async function measure(
  context: Context,
  bench: Bench,
  given: Pick<BenchContext, 'directory' | 'runId' | 'settings'>,
): ReturnType<Bench['run']> {
  const { signal } = context.signals;
  try {
    return await bench.run({ ...given, root: context.root, signal, onProgress: (what) => note(context, what) });
  } catch (error) {
    // A signal also kills the child processes: report the signal, not their errors.
    signal.throwIfAborted();
    throw error;
  } finally {
    tidyAway(given.directory);
  }
}

function table(metrics: readonly Metric[]): string {
  return columns(metrics.map((metric) => [metric.name, figure(metric.value), metric.unit, comparison(metric)]));
}

function comparison({ peer, peer_value, ratio }: Metric): string {
  if (peer === null || peer_value === null || ratio === null) return '';
  return `${peer} ${figure(peer_value)}, ratio ${ratio.toFixed(2)}`;
}

function figure(value: number): string {
  return value >= 1000 ? Math.round(value).toLocaleString('en') : value.toPrecision(3);
}

function machine(): string {
  const memory = Math.round(totalmem() / 2 ** 30);
  return `${availableParallelism()} cores, ${memory} GiB, ${process.platform}, Node ${process.version}`;
}
