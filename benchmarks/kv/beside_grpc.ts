/** The store beside etcd at its best: both are loaded by one program in Go, and etcd is asked by gRPC. */
import { type Findings, merged } from '../bench.ts';
import { buildGoModule } from '../build.ts';
import { measureGoLoad, NO_GO } from './go_load.ts';
import { disturbance, notesOf } from './notes.ts';
import type { KvPlan } from './plan.ts';
import { inPairs, prefill } from './sides.ts';
import { CLIENTS, compared, ENTRIES, WORKLOADS, type WorkloadName } from './workloads.ts';

export const BESIDE_GRPC_METRICS: readonly string[] = Object.values(WORKLOADS).flatMap(({ besideGrpc }) =>
  besideGrpc.map(({ metric }) => metric),
);

const PEER = 'etcd by gRPC';
/** As a multiple of the measured time. V8 is still compiling after ten seconds of load. */
const WARM_UP = 4;

export async function measureBesideGrpc(plan: KvPlan): Promise<Findings> {
  const client = await buildGoModule('kv_client');
  if (client === null) return { metrics: [], notes: [`the comparison with gRPC was skipped: ${NO_GO}`] };
  const findings: Findings[] = [];
  for (const name of Object.keys(WORKLOADS) as WorkloadName[]) {
    const isWanted = WORKLOADS[name].besideGrpc.some(({ metric }) => plan.wants(metric));
    if (isWanted) findings.push(await measureWorkload(name, client, plan));
  }
  return merged(findings);
}

/** Both clusters run all the time, so that their turns are seconds apart. */
async function measureWorkload(name: WorkloadName, client: string, plan: KvPlan): Promise<Findings> {
  const { operation, clients, besideGrpc } = WORKLOADS[name];
  const { context, programs, seconds } = plan;
  await using kv = await plan.start('kv');
  await using etcd = await plan.start('etcd');
  const sides = { kv, etcd };
  const keysFiles = {
    kv: await prefill(kv, ENTRIES, context.signal),
    etcd: await prefill(etcd, ENTRIES, context.signal),
  };
  const measure = (side: keyof typeof sides, load: { clients: number; seconds: number }) =>
    measureGoLoad(client, sides[side], { ...load, operation, keysFile: keysFiles[side] }, programs);
  await inPairs(1, (side) => measure(side, { clients: CLIENTS, seconds: WARM_UP * seconds }));
  const series = await inPairs(plan.pairs, async (side, pair) => {
    const measured = await measure(side, { clients, seconds });
    const rate = Math.round(measured.perSecond).toLocaleString('en');
    context.onProgress(`${name} beside gRPC, pair ${pair + 1} of ${plan.pairs}, ${side}: ${rate}/s`);
    return measured;
  });
  return {
    metrics: compared(besideGrpc, series.kv, PEER, series.etcd),
    notes: [
      ...disturbance([...series.kv, ...series.etcd]),
      ...notesOf(`${name} beside gRPC`, { kv: series.kv, [PEER]: series.etcd }),
    ],
  };
}
