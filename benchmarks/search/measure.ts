/** Makes the searches that have no result yet, and reports on all. */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { counted } from '../../basics/counted.ts';
import { mapConcurrently } from '../../basics/map_concurrently.ts';
import { makeFolder } from '../../orchestrator/files/data_directory.ts';
import { tidyAway } from '../../orchestrator/files/housekeeping.ts';
import type { BenchContext, BenchOutcome } from '../../orchestrator/model/benchmark.ts';
import { GamedayError } from '../../orchestrator/model/error.ts';
import { createRegistry } from '../cluster.ts';
import { attempt } from './attempt.ts';
import type { Bug } from './bug.ts';
import { checkoutAt, oldCheckout } from './checkouts.ts';
import { planTasks, type Subject, type Task } from './plan.ts';
import { prepare, sharedEnvironment } from './programs.ts';
import { outcomeText, report } from './report.ts';
import { notRun, openResults, type Result, readResults } from './results.ts';
import { searcherFor } from './searcher.ts';

export async function measureSearches(bugs: readonly Bug[], context: BenchContext): Promise<BenchOutcome> {
  const { root, directory, settings } = context;
  const file = settings.results ?? join(dirname(directory), 'search.ndjson');
  const tasks = planTasks(bugs, settings);
  if (settings.report && !existsSync(file))
    throw new GamedayError(
      'USAGE',
      `there are no results in ${file}: leave out --report, or name a file with --results`,
    );
  const earlier = readResults(file);
  const open = tasks.filter(({ key }) => (earlier.get(key)?.outcome ?? 'not run') === 'not run');
  if (!settings.report && open.length > 0) {
    const minutes = Math.ceil(open.length / (settings.jobs ?? 1)) * open[0]!.minutes;
    const time = minutes < 120 ? `${Math.ceil(minutes)} min` : `${Math.round(minutes / 60)} h`;
    context.onProgress(`${counted(open.length, 'search', 'searches')} to run, about ${time} if none finds its bug`);
    context.onProgress(
      `${file} has ${tasks.length - open.length} of the ${tasks.length} results; run the same command to resume`,
    );
    await searchAll(open, file, context);
  }
  return report(tasks, readResults(file), { ...settings, file, revision: checkoutAt(root).revision });
}

async function searchAll(tasks: readonly Task[], file: string, given: BenchContext): Promise<void> {
  // After an error, the other searches are ended and waited for.
  const failed = new AbortController();
  const context = { ...given, signal: AbortSignal.any([given.signal, failed.signal]) };
  const { signal, settings, onProgress } = context;
  const append = openResults(file);
  const search = await prepareSearches(tasks, file, context);
  let done = 0;
  await mapConcurrently(tasks, settings.jobs ?? 1, async (task) => {
    try {
      signal.throwIfAborted();
      const result = await search(task);
      signal.throwIfAborted();
      append(result);
      const { subject, contender, seed } = task;
      const name = settings.titles ? `${subject.id} (${subject.title})` : subject.id;
      onProgress(`${++done}/${tasks.length}  ${name}, ${contender}, seed ${seed}: ${outcomeText(result, settings)}`);
    } catch (error) {
      failed.abort(error);
    }
  });
  signal.throwIfAborted();
}

/** Obtains all that the searches need, and returns the function that makes one. */
async function prepareSearches(
  tasks: readonly Task[],
  file: string,
  context: BenchContext,
): Promise<(task: Task) => Promise<Result>> {
  const registry = createRegistry(context);
  const own = checkoutAt(context.root);
  const old = tasks.some(({ contender }) => contender === 'old') ? await oldCheckout(context, registry) : own;
  const shared = await sharedEnvironment(context.signal);
  const obstacles = new Map<Subject, string | undefined>();
  for (const { subject } of tasks) if (!obstacles.has(subject)) obstacles.set(subject, await prepare(subject, context));
  return async (task) => {
    const { key, subject, contender, seed, minutes } = task;
    const { path: checkout, revision } = contender === 'old' ? old : own;
    const facts = { key, id: subject.id, contender, seed, minutes, revision };
    const obstacle = obstacles.get(subject);
    if (obstacle !== undefined) return { ...facts, ...notRun(obstacle) };
    const folder = join(`${file}.d`, `${subject.id}-${contender}-${seed}-${key}`);
    tidyAway(folder);
    makeFolder(folder);
    // An older Gameday builds nothing: it runs the programs that this one has obtained.
    const environment = contender === 'old' ? { ...shared, GOPROXY: 'off' } : shared;
    const searcher = searcherFor(task, { ...context, registry, checkout, environment, folder });
    try {
      return { ...facts, ...(await attempt(task, searcher)), folder };
    } finally {
      if (context.signal.aborted) tidyAway(folder);
    }
  };
}
