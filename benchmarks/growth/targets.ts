import type { Metric } from '../../orchestrator/model/benchmark.ts';
import type { Target } from '../targets.ts';
import { FACTOR } from './sizes.ts';

/** Nothing grows faster than its input. */
export function targetsOf(metrics: readonly Metric[]): Target[] {
  return metrics.map(({ name }) => ({ metric: name, of: 'ratio', is: 'below', bound: FACTOR }));
}
