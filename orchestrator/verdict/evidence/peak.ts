/** Evidence that a load with `of_peak` reached the multiple of the measured peak that the scenario asks for. */

import { counted } from '../../../basics/counted.ts';
import { capacityText, fastestPeak, speedRatio } from '../../model/peak.ts';
import type { RunRecord } from '../../model/record.ts';
import { percent } from '../../model/scenario.ts';
import { totalOf } from '../../programs/k6/summary.ts';
import { type Load, missing, type RawFinding, shown } from './inputs.ts';

/** The share of the planned operations that k6 must start. */
const STARTED_MIN = 0.95;
/** The share of the requested multiple of the peak that the load must reach. */
const REACHED_MIN = 0.9;
/**
 * The machine's lowest speed during the load, relative to its speed when the peak was measured. Below it the measured
 * peak no longer applies.
 */
const SPEED_MIN = 0.6;

export function peakFindings({ scenario, peak, capacity, load }: RunRecord, { summary }: Load): RawFinding[] {
  const { ofPeak, durationMs, hasOwnCore } = scenario.load;
  const steps = capacity === undefined ? (peak?.steps ?? []) : [capacity.step];
  const wrong = steps.find(({ wrongAnswers }) => wrongAnswers !== undefined);
  // If the load had wrong answers too, the criteria say whether they are allowed.
  if (wrong !== undefined && totalOf(summary, 'stale_reads') + totalOf(summary, 'duplicate_writes') === 0)
    return [
      missing(
        `there were stale reads or duplicate writes at ${rate(wrong.ratePerSecond)} before the load, when no rule is evaluated; run a load at that rate`,
      ),
    ];
  if (capacity !== undefined) return [shown(capacityText(capacity, scenario.load.ratePerSecond))];
  if (ofPeak === undefined) return [];
  if (peak === undefined)
    return [
      missing('no peak was measured, so the load ran at its configured `rate`: `of_peak` needs real processes and k6'),
    ];
  const offered = ofPeak * fastestPeak(peak);
  const started = totalOf(summary, 'iterations');
  const planned = load!.planned ?? 0;
  const advice = hasOwnCore ? 'it needs a faster machine' : 'give it a dedicated core with `own_core`';
  if (started < STARTED_MIN * planned)
    return [
      missing(
        `k6 could not generate ${rate(offered)}: it started ${started.toLocaleString('en')} of ${counted(planned, 'operation')}; ${advice}`,
      ),
    ];
  const speed = speedRatio(peak.loadSpeed, peak.speed);
  if (speed < SPEED_MIN)
    return [
      missing(
        `during the load the machine had ${Math.round(100 * speed)}% of the speed at which the peak was measured; repeat the run on a quiet machine`,
      ),
    ];
  // The peak during the load follows the speed of the machine, and is at least what was served.
  const expected = peak.perSecond * speed;
  const served = (1000 * totalOf(summary, 'operations_succeeded')) / durationMs;
  const reached = offered / Math.max(expected, served);
  const ofWhat =
    served > expected
      ? `the ${rate(served)} that were served`
      : `the peak of ${rate(expected)} at the machine's speed during the load`;
  const what = `the load went up to ${rate(offered)}, ${Math.round(100 * reached)}% of ${ofWhat}`;
  if (reached >= REACHED_MIN * ofPeak) return [shown(what)];
  return [missing(`${what}, instead of ${percent(ofPeak)}; repeat the run on a quiet machine`)];
}

function rate(perSecond: number): string {
  return `${Math.round(perSecond).toLocaleString('en')}/s`;
}
