/** Lets Prometheus evaluate the gate's alert rule. */

import { firingRules } from '../../run/index.ts';
import type { GateContext } from '../context.ts';
import type { Figure, SystemResult } from '../record.ts';
import { toSeries } from './series.ts';

export async function firingFigures(
  measured: Pick<SystemResult, 'system' | 'rounds'>,
  context: Pick<GateContext, 'root' | 'scratch' | 'registry' | 'tools' | 'signal'>,
): Promise<Figure[]> {
  const firing = await firingRules('gate', (now) => toSeries(measured, now), context);
  return firing.map(({ labels }) => labels.figure as Figure);
}
