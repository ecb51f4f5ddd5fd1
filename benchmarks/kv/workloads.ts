/** The workloads that both sides run, and the figures measured for each. */

import type { Metric } from '../../orchestrator/model/benchmark.ts';
import { beside, medianOf } from '../bench.ts';
import type { Load, Measured } from './load.ts';

export const CLIENTS = 50;
/** The number of entries that are read. It is large, so that no side can answer from a cache of recent reads. */
export const ENTRIES = 5_000;

export interface Figure {
  readonly metric: string;
  readonly unit: string;
  readonly of: (measured: Measured) => number;
}

export interface Workload {
  readonly operation: Load['operation'];
  readonly clients: number;
  /** Beside etcd's JSON gateway, both asked by the same k6 script. */
  readonly figures: readonly Figure[];
  /** Beside etcd's own client library, both asked by the same Go program. */
  readonly besideGrpc: readonly Figure[];
  /** The same, but the store's clients share one connection to each node, as etcd's do. */
  readonly pipelined?: readonly Figure[];
}

export type WorkloadName = 'writes' | 'reads' | 'mixed' | 'alone';

const seconds = (metric: string, of: Figure['of']): Figure => ({ metric, unit: 'seconds', of });
const perSecond = (metric: string, unit: string): Figure => ({ metric, unit, of: (measured) => measured.perSecond });
const nodesCpu = (metric: string) => seconds(metric, ({ usage, operations }) => (usage.nodes / operations) * 1000);
const clientCpu = (metric: string) => seconds(metric, ({ usage, operations }) => (usage.client / operations) * 1000);

export const WORKLOADS: Readonly<Record<WorkloadName, Workload>> = {
  writes: {
    operation: 'write',
    clients: CLIENTS,
    figures: [
      perSecond('writes_per_second', 'writes/s'),
      seconds('write_p50_seconds_50_clients', ({ p50Seconds }) => p50Seconds),
      seconds('write_p95_seconds_50_clients', ({ p95Seconds }) => p95Seconds),
      seconds('write_p99_seconds_50_clients', ({ p99Seconds }) => p99Seconds),
      nodesCpu('cpu_seconds_per_1000_writes'),
      clientCpu('client_cpu_seconds_per_1000_writes'),
      {
        metric: 'fsyncs_per_1000_writes',
        unit: 'fsyncs',
        of: ({ fsyncs, operations }) => (fsyncs / operations) * 1000,
      },
    ],
    besideGrpc: [
      perSecond('writes_per_second_beside_grpc', 'writes/s'),
      seconds('write_p99_seconds_beside_grpc', ({ p99Seconds }) => p99Seconds),
      nodesCpu('cpu_seconds_per_1000_writes_beside_grpc'),
      clientCpu('client_cpu_seconds_per_1000_writes_beside_grpc'),
    ],
    pipelined: [
      perSecond('pipelined_writes_per_second', 'writes/s'),
      seconds('pipelined_write_p99_seconds', ({ p99Seconds }) => p99Seconds),
      nodesCpu('cpu_seconds_per_1000_pipelined_writes'),
      clientCpu('client_cpu_seconds_per_1000_pipelined_writes'),
    ],
  },
  reads: {
    operation: 'read',
    clients: CLIENTS,
    figures: [
      perSecond('reads_per_second', 'reads/s'),
      seconds('read_p99_seconds_50_clients', ({ p99Seconds }) => p99Seconds),
    ],
    besideGrpc: [
      perSecond('reads_per_second_beside_grpc', 'reads/s'),
      nodesCpu('cpu_seconds_per_1000_reads_beside_grpc'),
      clientCpu('client_cpu_seconds_per_1000_reads_beside_grpc'),
    ],
    pipelined: [
      perSecond('pipelined_reads_per_second', 'reads/s'),
      nodesCpu('cpu_seconds_per_1000_pipelined_reads'),
      clientCpu('client_cpu_seconds_per_1000_pipelined_reads'),
    ],
  },
  mixed: {
    operation: 'mixed',
    clients: CLIENTS,
    figures: [perSecond('mixed_per_second', 'operations/s')],
    besideGrpc: [],
  },
  alone: {
    operation: 'write',
    clients: 1,
    figures: [seconds('write_latency_p50_seconds', ({ p50Seconds }) => p50Seconds)],
    besideGrpc: [seconds('write_latency_p50_seconds_beside_grpc', ({ p50Seconds }) => p50Seconds)],
  },
};

/** The medians of each figure; without those that cannot be known on this machine. */
export function compared(
  figures: readonly Figure[],
  ours: readonly Measured[],
  peer: string,
  theirs: readonly Measured[],
): Metric[] {
  return figures
    .map(({ metric, unit, of }) => beside(metric, medianOf(ours, of), unit, peer, medianOf(theirs, of)))
    .filter(({ value }) => !Number.isNaN(value));
}
