/** Profiles the store's nodes under the write load: one CPU profile per node, and a summary. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import type { SystemManifest } from '../../api/system.ts';
import { alone, type Findings } from '../bench.ts';
import { warmUp } from './closed_loop.ts';
import { measureLoad } from './load.ts';
import type { KvPlan } from './plan.ts';
import { type CpuProfile, summaryOf, tableOf } from './profile_summary.ts';
import { rolesOf } from './recovery.ts';
import { prefill } from './sides.ts';
import { CLIENTS, ENTRIES } from './workloads.ts';

/** The same nodes, which write their profile into `directory` when they end. */
export function profiled(manifest: SystemManifest, directory: string): SystemManifest {
  return {
    ...manifest,
    start: (node, plan) => {
      const command = manifest.start!(node, plan);
      const options = `--cpu-prof --cpu-prof-dir=${directory} --cpu-prof-name=${fileOf(node.index)}`;
      return {
        ...command,
        environment: {
          ...command.environment,
          NODE_OPTIONS: [command.environment.NODE_OPTIONS, options].filter(Boolean).join(' '),
        },
      };
    },
  };
}

function fileOf(node: number): string {
  return `node_${node}.cpuprofile`;
}

/** Leaves `node_N.cpuprofile` and `summary.md` in the directory. */
export async function profileNodes(plan: KvPlan, directory: string): Promise<Findings> {
  mkdirSync(directory, { recursive: true });
  const { signal, root } = plan.context;
  const { leader, count, perSecond, window } = await underLoad();
  const tables = Array.from({ length: count }, (_, node) => {
    const profile = JSON.parse(readFileSync(join(directory, fileOf(node)), 'utf8')) as CpuProfile;
    return tableOf(
      `node ${node}, ${node === leader ? 'the leader' : 'a follower'}`,
      summaryOf(profile, window, root + sep),
    );
  });
  writeFileSync(join(directory, 'summary.md'), `${tables.join('\n\n')}\n`);
  return {
    metrics: [alone('writes_per_second', perSecond, 'writes/s')],
    notes: [
      `profiles and summary.md are in ${directory}; with the profiler on, everything is slower`,
      ...tables.join('\n\n').split('\n'),
    ],
  };

  async function underLoad() {
    await using side = await plan.start('kv', profiled(plan.manifest, directory));
    const keysFile = await prefill(side, ENTRIES, signal);
    await warmUp(side, 'write', keysFile, plan, 'start');
    const from = monotonicUs();
    const load = { operation: 'write', clients: CLIENTS, seconds: plan.seconds, keysFile } as const;
    const measured = await measureLoad(side, load, plan.programs);
    const until = monotonicUs();
    const { leader } = await rolesOf(side, signal);
    return {
      leader: leader.index,
      count: side.cluster.nodes.length,
      perSecond: measured.perSecond,
      window: { fromUs: from, untilUs: until },
    };
  }
}

/** The clock of V8's profiles. */
function monotonicUs(): number {
  return Number(process.hrtime.bigint() / 1000n);
}
