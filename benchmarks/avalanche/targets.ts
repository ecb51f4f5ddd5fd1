import type { Target } from '../targets.ts';

/** The network sizes, in nodes, at which agreement is measured. */
export const SIZES = [100, 1_000, 10_000];

/** The performance targets of the Avalanche consensus. */
export const TARGETS: readonly Target[] = [
  ...SIZES.flatMap((nodes): Target[] => [
    { metric: `queries_per_second_${nodes}`, of: 'ratio', is: 'at least', bound: 1 },
    { metric: `rounds_${nodes}`, of: 'ratio', is: 'at least', bound: 0.8 },
    { metric: `rounds_${nodes}`, of: 'ratio', is: 'below', bound: 1.2 },
  ]),
  { metric: 'accepted_p95_seconds_150', of: 'value', is: 'below', bound: 0.01777 },
  { metric: 'accepted_per_second_150', of: 'value', is: 'at least', bound: 560 },
  { metric: 'accepted_per_second_500', of: 'value', is: 'at least', bound: 200 },
  { metric: 'final_p95_seconds_150', of: 'value', is: 'below', bound: 1 },
  { metric: 'memory_bytes_per_node', of: 'value', is: 'below', bound: 20e6 },
  { metric: 'violations', of: 'value', is: 'below', bound: 1 },
];
