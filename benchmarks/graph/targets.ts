import type { Target } from '../targets.ts';

/** The performance targets of the graph. */
export const TARGETS: readonly Target[] = [
  { metric: 'sync_p99_seconds_beside_stored', of: 'ratio', is: 'below', bound: 1 },
  { metric: 'sync_p99_seconds', of: 'value', is: 'below', bound: 0.05 },
  { metric: 'burst_seconds', of: 'value', is: 'below', bound: 10 },
  { metric: 'partition_healed_seconds', of: 'value', is: 'below', bound: 5 },
  { metric: 'heap_growth_ratio', of: 'value', is: 'below', bound: 1.1 },
];
