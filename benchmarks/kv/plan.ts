/** The input of every part of `gameday bench kv`. */
import { join } from 'node:path';
import type { BenchContext } from '../../orchestrator/model/benchmark.ts';
import { ProcessRegistry } from '../../orchestrator/programs/process/registry.ts';
import { systems } from '../../services/index.ts';
import { obtain } from '../../tools/obtain.ts';
import { etcdManifest } from '../etcd.ts';
import type { NodesName } from './api.ts';
import { bareManifest } from './bare_manifest.ts';
import { Programs } from './programs.ts';
import { Side, type SidesOptions } from './sides.ts';

/** As many as the lowest number of pairs whose median one bad one on either side cannot move. */
const PAIRS = 5;
const SECONDS = 6;

export interface Plan {
  readonly context: BenchContext;
  readonly programs: Programs;
  readonly pairs: number;
  /** The duration of one measurement under load. */
  readonly seconds: number;
  /** A sentence for the notes: versions, and what every measurement has in common. */
  readonly conditions: string;
  readonly sides: SidesOptions;
  wants(metric: string): boolean;
  /** Starts nodes with fresh data directories. */
  start(nodes: NodesName): Promise<Side>;
}

export async function planOf(context: BenchContext): Promise<Plan> {
  const { root, directory, runId, signal, settings } = context;
  const tools = await obtain(['k6', 'etcd'], { signal });
  const registry = new ProcessRegistry({ file: join(directory, 'processes.json'), runId, runDirectory: directory });
  const k6 = tools.get('k6')!;
  const etcd = tools.get('etcd')!;
  const manifests = { kv: (await systems.kv!()).default, etcd: etcdManifest(etcd.path), bare: bareManifest(directory) };
  const sides: SidesOptions = { context, registry, manifests };
  let started = 0;
  return {
    context,
    pairs: settings.pairs ?? PAIRS,
    seconds: settings.seconds ?? SECONDS,
    sides,
    programs: new Programs({ k6: k6.path, root, registry, signal }),
    conditions:
      `etcd ${etcd.version} with default settings, k6 ${k6.version}; three nodes of each side, asked in turn, on this machine, nothing ` +
      'between clients and nodes or between nodes; both fsync before they acknowledge; fresh data directories for every comparison',
    wants: (metric) => settings.only?.includes(metric) ?? true,
    start: (nodes) => Side.start(nodes, `${nodes}-${++started}`, sides),
  };
}
