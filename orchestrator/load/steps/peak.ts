/** Measures the peak throughput before a load with `of_peak`. */

import { highestRate } from '../../../loadtests/profiles.ts';
import { GamedayError } from '../../model/error.ts';
import { fastestPeak, type PeakRecord, type PeakStep, SERVED_MIN, speedRatio } from '../../model/peak.ts';
import type { StepFiles } from '../../model/segment.ts';
import { operationsOf, totalOf, usesLibrary } from '../../programs/k6/summary.ts';
import { between } from '../../programs/k6/totals.ts';
import type { LoadContext } from '../context.ts';
import type { SpeedMeter } from '../speed_meter.ts';
import { wrongAnswersOf } from './measure.ts';
import type { StepRunner } from './runner.ts';
import { boundsOf, nextTry, type Tried } from './search.ts';
import { warmUp } from './warm_up.ts';

/** It is long enough that a system cannot absorb the step in its queues. */
const STEP_SECONDS = 8;
/** The search stays within these multiples of the written rate. */
const RANGE = { least: 1 / 4, most: 256 };

/** Writes the peak into the record, and the rate that follows from it into the record's scenario. Throws LOAD_FAILED. */
export async function measurePeak(context: LoadContext, runner: StepRunner, meter: SpeedMeter): Promise<void> {
  const { journal, options } = context;
  const written = journal.record.scenario.load.ratePerSecond;
  await warmUp(context, runner, written);
  const peak = await findPeak(written, async (rate) => {
    const step = await peakStep(runner, rate);
    options.emit({
      type: 'peak',
      text: `${Math.round(step.succeeded / step.seconds)}/s served of ${Math.round(rate)}/s`,
    });
    return { ...step, speed: meter.recent(step.seconds) };
  });
  const { scenario } = journal.record;
  const { load } = scenario;
  const highest = highestRate({ profile: load.profile, ratePerSecond: 1, durationSeconds: load.durationMs / 1000 });
  const ratePerSecond = Math.ceil((load.ofPeak! * fastestPeak(peak)) / highest);
  journal.update({ peak, scenario: { ...scenario, load: { ...load, ratePerSecond } } });
  const text = `${peak.perSecond}/s; the load goes up to ${Math.round(ratePerSecond * highest)}/s`;
  options.emit({ type: 'peak', text });
}

/** Offers a steady load, and counts what was served. Of a script without Gameday's library, it counts the iterations. */
export async function peakStep(runner: StepRunner, rate: number, files?: StepFiles): Promise<PeakStep> {
  const { summary, readings } = await runner.offer({ rate, seconds: STEP_SECONDS, files, options: { thresholds: {} } });
  const planned = Math.round(rate * STEP_SECONDS);
  // In the first half, the clients connect.
  const late = between(readings[Math.floor(readings.length / 2)]!, readings.at(-1)!);
  if (!usesLibrary(summary)) {
    // Without a deadline, all requests are answered in the end. Only those that were answered in time count.
    const share = ((late.ended - late.failed) / late.started || 0) * (1 - late.dropped / (rate * late.seconds));
    const succeeded = Math.round(planned * Math.max(0, Math.min(1, share)));
    return { ratePerSecond: rate, planned, succeeded, failed: planned - succeeded, seconds: STEP_SECONDS };
  }
  const { all, failed } = operationsOf(summary);
  const seconds = Math.max(STEP_SECONDS, all / totalOf(summary, 'operations', 'rate'));
  const wrongAnswers = wrongAnswersOf(summary);
  const settledPerSecond = (late.ended - late.failed) / late.seconds;
  return { ratePerSecond: rate, planned, succeeded: all - failed, failed, seconds, settledPerSecond, wrongAnswers };
}

/** Throws LOAD_FAILED if no step overloaded the system, or if it served none. */
export async function findPeak(first: number, offer: (rate: number) => Promise<PeakStep>): Promise<PeakRecord> {
  const range = { first, least: first * RANGE.least, most: first * RANGE.most, isRough: true };
  const steps: PeakStep[] = [];
  const tried: Tried[] = [];
  for (let next = nextTry(tried, range); next !== undefined; next = nextTry(tried, range)) {
    const step = await offer(next.rate);
    const servedShare = step.succeeded / step.planned;
    steps.push(step);
    tried.push({ ...next, holds: servedShare >= SERVED_MIN, servedShare });
  }
  const { held, failed } = boundsOf(tried);
  const rate = (each: Tried | undefined) => `${Math.round(each!.rate)} operations a second`;
  if (failed === undefined) throw notFound(`the system served ${rate(held)}: raise \`rate\``);
  if (!steps.some((step) => step.failed > (1 - SERVED_MIN) * step.planned))
    throw notFound(
      `k6 could not offer ${rate(failed)}, and the system served what it got: give k6 a core of its own with \`own_core\``,
    );
  if (held === undefined) throw notFound(`the system did not even serve ${rate(failed)}: lower \`rate\``);
  return summarize(steps);
}

function summarize(steps: readonly PeakStep[]): PeakRecord {
  const speeds = steps.flatMap((step) => step.speed ?? []);
  const speed = speeds.length === 0 ? undefined : Math.round(speeds.reduce((sum, each) => sum + each) / speeds.length);
  const rates = steps.map((step) => step.succeeded / step.seconds / speedRatio(step.speed, speed));
  return { perSecond: Math.round(Math.max(...rates)), speed, steps };
}

function notFound(why: string): GamedayError {
  return new GamedayError('LOAD_FAILED', `no peak was found: ${why}`);
}
