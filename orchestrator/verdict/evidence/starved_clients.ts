/** Decides whether a starved machine explains the operations that k6 counted as failed or dropped. */

import { speedDependence } from '../../model/speed.ts';
import type { Span } from '../../model/verdict.ts';
import { faultWindows } from '../facts.ts';
import { starvationOf } from '../machine.ts';
import { isTwin } from '../thresholds.ts';
import type { EvidenceInput } from './inputs.ts';

/** The range of the alerts on k6's totals. */
const RANGE_MS = 4000;

/**
 * Describes the lack of CPU, or returns null. A count of k6 is excused on the same terms as the alert on that count.
 * @param metric k6's name of the count
 * @param span the time that the count covers; by default the whole load
 */
export function starvedClients(input: EvidenceInput, metric: string, span?: Span): string | null {
  const { record, machine, alerts, results } = input;
  if (machine === undefined) return null;
  const { from = 0, to = from } = record.load ?? {};
  const twin = results.find(({ alert, annotations }) => isTwin(metric, alert) && annotations.depends_on_speed);
  if (span === undefined && twin?.result === 'fail') return null;
  const dependence = twin ? speedDependence(twin) : alerts.find(({ name }) => isTwin(metric, name))?.dependsOnSpeed;
  const [firing] = twin?.firing ?? [];
  const judged = span ?? (firing ? { from: firing.from - RANGE_MS, to: firing.from } : { from, to });
  return starvationOf(dependence ?? 'progress_outside_faults', machine, judged, faultWindows(record, to));
}
