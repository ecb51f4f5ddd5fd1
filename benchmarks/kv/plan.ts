/** The input of every part of `gameday bench kv`. */
import type { SystemManifest } from '../../api/system.ts';
import type { BenchContext } from '../../orchestrator/model/benchmark.ts';
import { obtain } from '../../tools/obtain.ts';
import { startCluster } from '../cluster.ts';
import { etcdManifest } from '../etcd.ts';
import { createPlan, type Plan } from '../plan.ts';
import { apis, type NodesName } from './api.ts';
import { bareManifest } from './bare_manifest.ts';
import { Programs } from './programs.ts';
import type { Side } from './sides.ts';

/** This is the lowest number of pairs whose median one bad pair on either side cannot move. */
const PAIRS = 5;
const SECONDS = 6;

export interface KvPlan extends Plan {
  readonly programs: Programs;
  /** A sentence for the notes: versions, and what every measurement has in common. */
  readonly conditions: string;
  /** Starts three nodes with fresh data directories. `manifest` takes the place of their own. */
  start(name: NodesName, manifest?: SystemManifest): Promise<Side>;
}

export async function planOf(context: BenchContext): Promise<KvPlan> {
  const { directory, signal } = context;
  const tools = await obtain(['k6', 'etcd'], { signal });
  const plan = await createPlan(context, 'kv', { pairs: PAIRS, seconds: SECONDS });
  const { registry } = plan;
  const k6 = tools.get('k6')!;
  const etcd = tools.get('etcd')!;
  const manifests = { kv: plan.manifest, etcd: etcdManifest(etcd.path), bare: bareManifest(directory) };
  return {
    ...plan,
    programs: new Programs(context, registry, k6.path),
    conditions:
      `etcd ${etcd.version} with default settings, k6 ${k6.version}; three nodes of each side, asked in turn, on this machine, nothing ` +
      'between clients and nodes or between nodes; both fsync before they acknowledge; fresh data directories for every comparison',
    async start(name, manifest = manifests[name]) {
      const running = await startCluster(context, { registry, manifest, count: 3 });
      return { ...running, name, api: apis[name] };
    },
  };
}
