import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { ProcessCluster } from '../orchestrator/backends/processes/cluster.ts';
import type { BenchContext } from '../orchestrator/model/benchmark.ts';
import type { ClusterOptions } from '../orchestrator/run/cluster/types.ts';

const READY_TIMEOUT_MS = 30_000;

/** Nodes for a measurement, with their data and logs in a directory that no others had before. */
export function startCluster(
  { root, signal }: BenchContext,
  directory: string,
  options: Pick<ClusterOptions, 'registry' | 'manifest' | 'count'> & Partial<ClusterOptions>,
): Promise<ProcessCluster> {
  mkdirSync(directory, { recursive: true });
  return ProcessCluster.start({
    home: root,
    signal,
    readyTimeoutMs: READY_TIMEOUT_MS,
    dataDirectory: join(directory, 'nodes'),
    logDirectory: join(directory, 'logs'),
    onReady: () => {},
    onUnexpectedExit: () => {},
    ...options,
  });
}
