/** Lets Prometheus evaluate the gate's alert rules. */

import { firingRules } from '../../run/index.ts';
import type { GateContext } from '../context.ts';
import type { SystemResult } from '../record.ts';
import { measureKey } from './measures.ts';
import { toSeries } from './series.ts';

/** Returns the keys of the measures for which one fires. */
export async function firingMeasures(
  measured: Pick<SystemResult, 'system' | 'rounds'>,
  context: Pick<GateContext, 'root' | 'scratch' | 'registry' | 'tools' | 'signal'>,
): Promise<string[]> {
  const firing = await firingRules('gate', (now) => toSeries(measured, now), context);
  return firing.map(({ labels }) => measureKey(labels.figure!, labels.name));
}
