import type { Target } from '../targets.ts';

/** The performance targets of the Avalanche consensus. */
export const TARGETS: readonly Target[] = [
  { metric: 'accepted_p95_seconds_150', of: 'value', is: 'below', bound: 0.01777 },
  { metric: 'confirmed_p95_seconds_150', of: 'value', is: 'below', bound: 0.1 },
  { metric: 'accepted_per_second_150', of: 'value', is: 'at least', bound: 560 },
  { metric: 'accepted_per_second_500', of: 'value', is: 'at least', bound: 200 },
  { metric: 'final_p95_seconds_150', of: 'value', is: 'below', bound: 1 },
  { metric: 'memory_bytes_per_node', of: 'value', is: 'below', bound: 20e6 },
  { metric: 'violations', of: 'value', is: 'below', bound: 1 },
];
