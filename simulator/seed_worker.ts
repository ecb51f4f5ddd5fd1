/** Entry point of a worker thread: runs batches of seeds, see fleet.ts. */
import { parentPort, workerData } from 'node:worker_threads';
import { reachedIn } from './coverage.ts';
import { type Assignment, addTallies, type Batch, EMPTY_TALLY, type Tally } from './fleet.ts';

const { system, bug, keepGoing, coverage } = workerData as Assignment;
const profiler = coverage ? await startCoverage() : null;
// V8 counts only in code that it compiles from now on.
const simulated = (await import('./systems.ts')).simulatedSystem(system);

async function startCoverage() {
  const session = new (await import('node:inspector/promises')).Session();
  session.connect();
  await session.post('Profiler.enable');
  await session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true });
  return session;
}

async function runSeed(seed: number): Promise<Tally> {
  const outcome = await simulated.run(simulated.plan(seed), { bug });
  const { messages, events, endUs, stats, failure, traceHash } = outcome;
  const failures = failure === null ? [] : [{ seed, failure, traceHash }];
  return { seeds: 1, messages, events, simulatedUs: endUs, stats, failures };
}

parentPort?.on('message', async ({ from, count }: Batch) => {
  let tally = EMPTY_TALLY;
  for (let seed = from; seed < from + count; seed++) {
    tally = addTallies(tally, await runSeed(seed));
    if (tally.failures.length > 0 && !keepGoing) break;
  }
  const taken = await profiler?.post('Profiler.takePreciseCoverage');
  parentPort?.postMessage({ ...tally, reached: taken && reachedIn(taken.result, system) });
});
