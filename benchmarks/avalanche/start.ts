/** Real nodes of QR-Avalanche for a measurement, and the transactions for them. */
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { SystemManifest } from '../../api/system.ts';
import { PROJECT_ROOT } from '../../basics/installation.ts';
import { Systems } from '../../orchestrator/inputs/manifest/systems.ts';
import type { BenchContext } from '../../orchestrator/model/benchmark.ts';
import { obtain } from '../../tools/obtain.ts';
import { createRegistry, startCluster, startedWith } from '../cluster.ts';
import { profiled } from '../kv/profile.ts';
import { Programs } from '../kv/programs.ts';
import { Network } from './network.ts';

/** Dozens of processes start slowly on two cores. */
const READY_TIMEOUT_MS = 180_000;

const manifestOf = async (): Promise<SystemManifest> =>
  await (await Systems.project(PROJECT_ROOT)).manifest('avalanche');

/** One JSON body each. */
export async function sign({ directory, onProgress }: BenchContext, operations: number): Promise<string[]> {
  onProgress(`signing ${operations.toLocaleString('en')} transactions`);
  const { AVALANCHE_TRANSACTIONS: file } = await (await manifestOf()).prepareLoad!({
    script: 'avalanche/bench.ts',
    operations,
    seed: 1,
    directory,
  });
  const text = await readFile(file!, 'utf8');
  await rm(file!);
  return text.trimEnd().split('\n');
}

export interface NetworkSetup {
  readonly processes: number;
  readonly hostNodes: number;
  /** The nodes' `--direct-max`. */
  readonly directMax?: number;
  /** Another system with the same routes, in place of QR-Avalanche. */
  readonly peer?: SystemManifest;
}

export async function onNetwork<T>(
  context: BenchContext,
  { processes, hostNodes, directMax, peer }: NetworkSetup,
  bodies: readonly string[],
  measure: (network: Network) => Promise<T>,
): Promise<T> {
  const { signal, settings } = context;
  const nodes = processes * hostNodes;
  const variables = directMax === undefined ? undefined : { AVALANCHE_NODE_DIRECT_MAX: String(directMax) };
  const system = peer ?? startedWith(await manifestOf(), [], variables);
  const registry = createRegistry(context);
  const programs = new Programs(context, registry, (await obtain(['k6'], { signal })).get('k6')!.path);
  const manifest = settings.profile === undefined ? system : profiled(system, `${settings.profile}-${nodes}`);
  const running = await startCluster(context, {
    registry,
    manifest,
    count: processes,
    hostNodes,
    readyTimeoutMs: READY_TIMEOUT_MS,
  });
  try {
    return await measure(new Network(running, programs, bodies));
  } finally {
    await running[Symbol.asyncDispose]();
    await rm(join(running.directory, 'nodes'), { recursive: true });
  }
}
