import type { Target } from '../targets.ts';

/** The performance targets of the store. Ratios are relative to etcd. */
export const TARGETS: readonly Target[] = [
  { metric: 'writes_per_second_beside_grpc', of: 'ratio', is: 'at least', bound: 2 },
  { metric: 'reads_per_second_beside_grpc', of: 'ratio', is: 'at least', bound: 1.5 },
  { metric: 'pipelined_writes_per_second', of: 'ratio', is: 'at least', bound: 2 },
  { metric: 'pipelined_reads_per_second', of: 'ratio', is: 'at least', bound: 2 },
  { metric: 'write_latency_p50_seconds_beside_grpc', of: 'ratio', is: 'below', bound: 1 },
  { metric: 'write_latency_p50_seconds', of: 'ratio', is: 'below', bound: 1 },
  { metric: 'writes_per_second', of: 'ratio', is: 'at least', bound: 2 },
  { metric: 'write_p99_seconds', of: 'ratio', is: 'below', bound: 1 },
  { metric: 'reads_per_second', of: 'ratio', is: 'at least', bound: 2 },
  { metric: 'mixed_per_second', of: 'ratio', is: 'at least', bound: 2 },
  { metric: 'idle_cpu_cores', of: 'value', is: 'below', bound: 0.01 },
  { metric: 'memory_bytes', of: 'value', is: 'below', bound: 150_000_000 },
];
