/** Measures the peak before a load with `of_peak`. Each step is a k6 process that pushes nothing to Prometheus, so no rule judges it. */

import { mkdir, open, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { highestRate, plannedOperations } from '../../loadtests/profiles.ts';
import { toolPaths } from '../inputs/manifest/systems.ts';
import { loadTimeMaxMs } from '../inputs/scenario/load_plan.ts';
import { GamedayError } from '../model/error.ts';
import { fastestPeak, type PeakStep } from '../model/peak.ts';
import { RUN_FILES } from '../model/record.ts';
import type { StepFiles } from '../model/segment.ts';
import { type LoadInput, loadInput } from '../programs/k6/environment.ts';
import { runK6 } from '../programs/k6/run.ts';
import { type LoadSummary, operationsOf, totalOf } from '../programs/k6/summary.ts';
import type { LoadContext } from './context.ts';
import { k6Options } from './k6_options.ts';
import { findPeak, settledRate } from './peak.ts';
import type { SpeedMeter } from './speed_meter.ts';

/** The duration of a step. It is long enough that a system cannot absorb the step in its queues. */
const STEP_SECONDS = 8;
/** The segment number of the first step. It is higher than that of any segment of the real load. */
export const FIRST_SEGMENT = 1_000_000;
/** The folder that is removed after each step. */
const SCRATCH = join(RUN_FILES.load, 'peak');
const SCRATCH_FILES: StepFiles = {
  history: join(SCRATCH, 'history.ndjson'),
  summary: join(SCRATCH, RUN_FILES.k6Summary),
};

/** Writes the peak into the record, and the rate that follows from it into the record's scenario. Throws LOAD_FAILED. */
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
  // The first step is only a warm-up, because cold code is slow.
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

/** Offers a steady load for a few seconds, and counts what was served. */
export async function runStep(
  context: LoadContext,
  ratePerSecond: number,
  segment: number,
  files = SCRATCH_FILES,
): Promise<PeakStep> {
  const { journal, options, targets, prometheusUrl } = context;
  const directory = join(journal.directory.path, SCRATCH);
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
    const summary = await runLoad(context, input, directory, files);
    if (totalOf(summary, 'operations') === 0)
      throw new GamedayError(
        'LOAD_FAILED',
        "no peak was found: measuring it needs a script that counts its operations with Gameday's k6 library",
      );
    const { all, failed } = operationsOf(summary);
    const seconds = Math.max(STEP_SECONDS, all / totalOf(summary, 'operations', 'rate'));
    const wrongAnswers = totalOf(summary, 'stale_reads') + totalOf(summary, 'duplicate_writes');
    await using history = await open(join(journal.directory.path, files.history));
    const settledPerSecond = await settledRate(history.readLines({ autoClose: false }), STEP_SECONDS);
    const planned = plannedOperations(input);
    const step = { ratePerSecond, planned, succeeded: all - failed, failed, seconds, settledPerSecond };
    return wrongAnswers === 0 ? step : { ...step, wrongAnswers };
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}

async function runLoad(
  context: LoadContext,
  input: LoadInput,
  directory: string,
  files: StepFiles,
): Promise<LoadSummary> {
  const { journal, options, tools } = context;
  const { loaded, seed, signal } = options;
  const { manifest, scenario } = loaded;
  const prepared = await manifest.prepareLoad?.({
    script: scenario.load.script,
    operations: plannedOperations(input),
    seed: seed + input.segment,
    directory,
    tools: toolPaths(manifest, tools),
    signal,
  });
  const { summary } = await runK6({
    ...k6Options(context, { ...prepared, GAMEDAY_LOAD: JSON.stringify(input) }),
    summaryFile: join(journal.directory.path, files.summary),
    logFile: join(journal.directory.path, RUN_FILES.logs, 'k6-peak.log'),
    historyFile: join(journal.directory.path, files.history),
    signal,
    durationMsMax: loadTimeMaxMs({ ...scenario.load, durationMs: 1000 * STEP_SECONDS }),
    mustLast: true,
  });
  return summary;
}
