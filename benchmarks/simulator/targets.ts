import type { Target } from '../targets.ts';
import { MODE_METRICS } from './modes.ts';
import { PREDICTION_METRICS } from './prediction.ts';
import { RELAYED_METRICS } from './relays.ts';

export const TARGETS: readonly Target[] = [
  { metric: 'messages_per_second', of: 'value', is: 'at least', bound: 10e6 },
  { metric: 'wall_per_simulated_10000', of: 'value', is: 'below', bound: 1 },
  { metric: 'memory_bytes_10000', of: 'value', is: 'below', bound: 2 * 2 ** 30 },
  ...MODE_METRICS.flatMap(([, names]) => names).flatMap((metric): Target[] => [
    { metric, of: 'ratio', is: 'at least', bound: 0.95 },
    { metric, of: 'ratio', is: 'below', bound: 1.05 },
  ]),
  ...[...PREDICTION_METRICS, ...RELAYED_METRICS].flatMap((metric): Target[] => [
    { metric, of: 'ratio', is: 'at least', bound: 0.75 },
    { metric, of: 'ratio', is: 'below', bound: 1.25 },
  ]),
  { metric: 'polls_until_broken_3000', of: 'value', is: 'below', bound: 1000 },
];
