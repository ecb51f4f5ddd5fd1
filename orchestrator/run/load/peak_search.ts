/** Measures the peak before a load with `of_peak`. Each step is a k6 process that pushes nothing to Prometheus, so no rule judges it. */

import { mkdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { highestRate, plannedOperations } from '../../../loadtests/profiles.ts';
import { toolPaths } from '../../inputs/manifest/systems.ts';
import { loadTimeMaxMs } from '../../inputs/scenario/load_plan.ts';
import { scriptFile } from '../../inputs/scenario/script_file.ts';
import { GamedayError } from '../../model/error.ts';
import { fastestPeak, type PeakStep } from '../../model/peak.ts';
import { RUN_FILES } from '../../model/record.ts';
import { entryFor } from '../../programs/k6/entry.ts';
import { type LoadInput, loadInput } from '../../programs/k6/environment.ts';
import { K6, reportsFailedTest } from '../../programs/k6/k6.ts';
import { findPeak } from '../../programs/k6/peak.ts';
import { parseLoadSummary } from '../../programs/k6/summary.ts';
import { reservePorts } from '../../programs/process/ports.ts';
import { operationsOf, totalOf } from '../../verdict/k6_output.ts';
import { addressing } from './addressing.ts';
import type { LoadContext } from './context.ts';
import { spawnK6 } from './spawn.ts';
import type { SpeedMeter } from './speed_meter.ts';

/** The duration of a step. It is long enough that a system cannot absorb the step in its queues. */
const STEP_SECONDS = 8;
/** How long k6 may take to exit after a step. */
const OVERTIME_MS = 60_000;
/** The segment number of the first step. It is higher than that of any segment of the real load. */
const FIRST_SEGMENT = 1_000_000;

/** Writes the peak into the record, and the rate that follows from it into the record's scenario. @throws LOAD_FAILED */
export async function measurePeak(context: LoadContext, ofPeak: number, meter: SpeedMeter): Promise<void> {
  const { journal, options } = context;
  const { scenario } = journal.record;
  const { load } = scenario;
  let segment = FIRST_SEGMENT;
  const offer = async (rate: number) => {
    const step = await runStep(context, rate, segment++);
    options.emit({ type: 'peak', text: `${Math.round(step.succeeded / step.seconds)}/s served of ${rate}/s` });
    return { ...step, speed: meter.recent(step.seconds) };
  };
  // A warm-up step, because cold code is slow.
  await runStep(context, load.ratePerSecond, segment++);
  const peak = await findPeak(load.ratePerSecond, offer);
  const highest = highestRate({ profile: load.profile, ratePerSecond: 1, durationSeconds: load.durationMs / 1000 });
  const ratePerSecond = Math.ceil((ofPeak * fastestPeak(peak)) / highest);
  journal.update({ peak, scenario: { ...scenario, load: { ...load, ratePerSecond } } });
  options.emit({
    type: 'peak',
    text: `${peak.perSecond}/s; the load goes up to ${Math.round(ratePerSecond * highest)}/s`,
  });
}

async function runStep(context: LoadContext, ratePerSecond: number, segment: number): Promise<PeakStep> {
  const { journal, options, targets, prometheusUrl } = context;
  const directory = join(journal.directory.path, RUN_FILES.load, 'peak');
  const input: LoadInput = {
    ...loadInput({
      runId: journal.directory.id,
      segment,
      seed: options.seed,
      targets,
      scenario: journal.record.scenario,
      prometheusUrl,
    }),
    profile: 'steady',
    ratePerSecond,
    durationSeconds: STEP_SECONDS,
    objectives: {},
  };
  await mkdir(directory, { recursive: true });
  try {
    const summaryFile = join(directory, RUN_FILES.k6Summary);
    await runK6(context, input, directory, summaryFile);
    const summary = parseLoadSummary(await readFile(summaryFile, 'utf8'));
    if (summary === null || totalOf(summary, 'operations') === 0)
      throw new GamedayError(
        'LOAD_FAILED',
        "no peak was found: `of_peak` needs a script that counts its operations with Gameday's k6 library",
      );
    const { all, failed } = operationsOf(summary);
    const seconds = Math.max(STEP_SECONDS, all / totalOf(summary, 'operations', 'rate'));
    return { ratePerSecond, planned: plannedOperations(input), succeeded: all - failed, failed, seconds };
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}

async function runK6(context: LoadContext, input: LoadInput, directory: string, summaryFile: string): Promise<void> {
  const { journal, options, registry, tools } = context;
  const { loaded, root, seed, signal } = options;
  const { manifest, home, scenario } = loaded;
  const prepared = await manifest.prepareLoad?.({
    script: scenario.load.script,
    operations: plannedOperations(input),
    seed: seed + input.segment,
    directory,
    tools: toolPaths(manifest, tools),
    signal,
  });
  const api = await reservePorts(1);
  await api.release();
  const script = scriptFile(home, scenario.load);
  const { environment, changes } = addressing(script, manifest, scenario.load, context);
  const k6 = await K6.start({
    binary: tools.get('k6')!.path,
    apiPort: api.ports[0]!,
    spawn: (child) => spawnK6(child, scenario.load, registry),
    collectsFirst: scenario.load.hasOwnCore,
    script,
    entry: entryFor(script, root, home, changes),
    environment: { ...environment, ...manifest.environment, ...prepared, GAMEDAY_LOAD: JSON.stringify(input) },
    workingDirectory: home,
    summaryFile,
    logFile: join(journal.directory.path, RUN_FILES.logs, 'k6-peak.log'),
    historyFile: join(directory, 'history.ndjson'),
  });
  const stop = () => void k6.stop(0);
  let overdue: NodeJS.Timeout | undefined;
  signal.addEventListener('abort', stop);
  try {
    await k6.running(signal);
    overdue = setTimeout(stop, loadTimeMaxMs({ ...scenario.load, durationMs: 1000 * STEP_SECONDS }) + OVERTIME_MS);
    const status = await k6.exited;
    signal.throwIfAborted();
    reportsFailedTest(status, k6.logTail());
  } finally {
    clearTimeout(overdue);
    signal.removeEventListener('abort', stop);
    await k6.stop(0);
  }
}
