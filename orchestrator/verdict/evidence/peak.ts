/** A load with `of_peak` went as far beyond the measured peak as the scenario says. */
import type { Finding } from '../../model/evidence.ts';
import { speedRatio } from '../../model/peak.ts';
import type { RunRecord } from '../../model/record.ts';
import { percent } from '../../model/scenario.ts';
import { totalOf } from '../load_seen.ts';
import { counted, type Load, missing, shown } from './inputs.ts';

/** Of the operations that are planned. */
const STARTED_MIN = 0.95;
/** Of the peak, at the speed that the machine had during the load. If the load is served faster on average, what was measured was no peak. */
const SERVED_MAX = 1.1;

export function peakFindings({ scenario, peak, load }: RunRecord, { summary }: Load): Finding[] {
  const { ofPeak } = scenario.load;
  if (ofPeak === undefined) return [];
  if (peak === undefined)
    return [
      missing('no peak was measured, so the load had its `rate` as written: `of_peak` needs real processes and k6'),
    ];
  const [started, planned = 0] = [totalOf(summary, 'iterations'), load!.planned];
  const what = `${percent(ofPeak)} of the measured peak of ${peak.perSecond.toLocaleString('en')}/s`;
  const served = Math.round((1000 * totalOf(summary, 'operations_succeeded')) / scenario.load.durationMs);
  const speed = speedRatio(peak.loadSpeed, peak.speed);
  if (served > SERVED_MAX * speed * peak.perSecond)
    return [
      missing(
        `the load went up to ${what}, but ${served.toLocaleString('en')}/s were served: that was not the peak; repeat the run on a quiet machine`,
      ),
    ];
  const machine =
    peak.loadSpeed === undefined ? '' : `, and the machine had ${Math.round(100 * speed)}% of its speed then`;
  if (started >= STARTED_MIN * planned) return [shown(`the load went up to ${what}${machine}`)];
  return [
    missing(
      `k6 could not offer ${what}: it started ${started.toLocaleString('en')} of ${counted(planned, 'operation')}; give it a core of its own with \`own_core\``,
    ),
  ];
}
