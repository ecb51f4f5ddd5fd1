import type { Target } from '../targets.ts';

/** The performance targets of the counters. */
export const TARGETS: readonly Target[] = [
  { metric: 'local_increments_per_second', of: 'ratio', is: 'at least', bound: 2 },
  { metric: 'merges_per_second', of: 'ratio', is: 'at least', bound: 2 },
  { metric: 'convergence_p99_seconds', of: 'value', is: 'below', bound: 0.005 },
  { metric: 'http_increments_per_second', of: 'ratio', is: 'at least', bound: 2 },
  { metric: 'durable_increments_per_second', of: 'ratio', is: 'at least', bound: 10 },
  { metric: 'durable_increments_one_by_one_per_second', of: 'ratio', is: 'at least', bound: 0.95 },
  { metric: 'catch_up_seconds', of: 'value', is: 'below', bound: 5 },
];
