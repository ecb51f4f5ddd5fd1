/** Nodes for a measurement: fresh data directories, no proxy between them or before them, and nobody who scrapes them. */
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import type { SystemManifest } from '../api/system.ts';
import { ProcessCluster } from '../orchestrator/backends/processes/cluster.ts';
import type { ClusterOptions } from '../orchestrator/members/types.ts';
import type { BenchContext } from '../orchestrator/model/benchmark.ts';
import { ProcessRegistry } from '../orchestrator/programs/process/registry.ts';

const READY_TIMEOUT_MS = 30_000;
const STOP_MS = 10_000;

export interface RunningCluster extends AsyncDisposable {
  readonly cluster: ProcessCluster;
  readonly urls: readonly string[];
  /** Holds the nodes' data in `nodes/` and their logs in `logs/`. A measurement may add files. */
  readonly directory: string;
}

export function createRegistry({ directory, runId }: BenchContext): ProcessRegistry {
  return new ProcessRegistry({ file: join(directory, 'processes.json'), runId, runDirectory: directory });
}

export async function startCluster(
  context: BenchContext,
  options: Pick<ClusterOptions, 'registry' | 'manifest' | 'count'> & Partial<ClusterOptions>,
): Promise<RunningCluster> {
  const directory = mkdtempSync(join(context.directory, `${options.manifest.name}-`));
  const cluster = await ProcessCluster.start({
    home: context.root,
    signal: context.signal,
    readyTimeoutMs: READY_TIMEOUT_MS,
    dataDirectory: join(directory, 'nodes'),
    logDirectory: join(directory, 'logs'),
    onReady: () => {},
    onUnexpectedExit: () => {},
    ...options,
  });
  const urls = cluster.nodes.map(({ url }) => url);
  return { cluster, urls, directory, [Symbol.asyncDispose]: () => cluster.stop(STOP_MS) };
}

/** Returns the same system, whose nodes get these flags of Node and these environment variables. */
export function startedWith(
  manifest: SystemManifest,
  flags: readonly string[],
  variables: Readonly<Record<string, string>> = {},
): SystemManifest {
  const start: SystemManifest['start'] = (node, plan) => {
    const command = manifest.start!(node, plan);
    return {
      ...command,
      arguments: [...flags, ...command.arguments],
      environment: { ...command.environment, ...variables },
    };
  };
  const { groups } = manifest;
  return { ...manifest, start, ...(groups && { groups: { ...groups, node: { ...groups.node!, start } } }) };
}
