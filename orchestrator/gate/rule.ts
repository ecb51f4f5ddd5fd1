/** Lets Prometheus evaluate the gate's alert rule. */
import type { Figure, SystemResult } from '../model/gate.ts';
import { firingRules } from '../run/prometheus/command_rules.ts';
import { seriesOf } from './regression/series.ts';
import type { Workplace } from './workplace.ts';

export async function firingFigures(
  measured: Pick<SystemResult, 'system' | 'rounds'>,
  place: Pick<Workplace, 'root' | 'scratch' | 'registry' | 'tools' | 'signal'>,
): Promise<Figure[]> {
  const firing = await firingRules('gate', (now) => seriesOf(measured, now), place);
  return firing.map(({ labels }) => labels.figure as Figure);
}
