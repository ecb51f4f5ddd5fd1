/** The store beside etcd at its best: both are loaded by one program in Go, and etcd is asked by gRPC. */
import { type Findings, inTurns, merged } from '../bench.ts';
import { buildGoModule } from '../build.ts';
import type { SideName } from './api.ts';
import { measureGoLoad, NO_GO } from './go_load.ts';
import { disturbance, notesOf } from './notes.ts';
import type { KvPlan } from './plan.ts';
import { prefill } from './sides.ts';
import { CLIENTS, compared, ENTRIES, type Figure, WORKLOADS, type Workload, type WorkloadName } from './workloads.ts';

export const BESIDE_GRPC_METRICS: readonly string[] = Object.values(WORKLOADS).flatMap(metricsOf);

const PEER = 'etcd by gRPC';
/** As a multiple of the measured time. V8 is still compiling after ten seconds of load. */
const WARM_UP = 4;

export async function measureBesideGrpc(plan: KvPlan): Promise<Findings> {
  const client = await buildGoModule('kv_client');
  if (client === null) return { metrics: [], notes: [`the comparison with gRPC was skipped: ${NO_GO}`] };
  const findings: Findings[] = [];
  for (const name of Object.keys(WORKLOADS) as WorkloadName[]) {
    if (metricsOf(WORKLOADS[name]).some(plan.wants)) findings.push(await measureWorkload(name, client, plan));
  }
  return merged(findings);
}

function metricsOf({ besideGrpc, pipelined = [] }: Workload): string[] {
  return [...besideGrpc, ...pipelined].map(({ metric }) => metric);
}

/** A side, and a way to ask it. */
interface Way {
  readonly title: string;
  readonly side: SideName;
  readonly isPipelined?: boolean;
  readonly figures: readonly Figure[];
}

/** Both clusters run all the time, so that their turns are seconds apart. */
async function measureWorkload(name: WorkloadName, client: string, plan: KvPlan): Promise<Findings> {
  const { operation, clients, besideGrpc, pipelined = [] } = WORKLOADS[name];
  const { context, programs, seconds } = plan;
  await using kv = await plan.start('kv');
  await using etcd = await plan.start('etcd');
  const sides = { kv, etcd };
  const keysFiles = {
    kv: await prefill(kv, ENTRIES, context.signal),
    etcd: await prefill(etcd, ENTRIES, context.signal),
  };
  const offered: Way[] = [
    { title: 'kv', side: 'kv', figures: besideGrpc },
    { title: 'kv pipelined', side: 'kv', isPipelined: true, figures: pipelined },
  ];
  const ours = offered.filter(({ figures }) => figures.some(({ metric }) => plan.wants(metric)));
  const ways: Way[] = [...ours, { title: PEER, side: 'etcd', figures: [] }];
  const measure = ({ side, isPipelined }: Way, load: { clients: number; seconds: number }) =>
    measureGoLoad(client, sides[side], { ...load, operation, isPipelined, keysFile: keysFiles[side] }, programs);
  await inTurns(ways, 1, (way) => measure(way, { clients: CLIENTS, seconds: WARM_UP * seconds }));
  const series = await inTurns(ways, plan.pairs, async (way, pair) => {
    const measured = await measure(way, { clients, seconds });
    const rate = Math.round(measured.perSecond).toLocaleString('en');
    context.onProgress(`${name} beside gRPC, pair ${pair + 1} of ${plan.pairs}, ${way.title}: ${rate}/s`);
    return measured;
  });
  return {
    metrics: ours.flatMap(({ figures }, at) => compared(figures, series[at]!, PEER, series.at(-1)!)),
    notes: [
      ...disturbance(series.flat()),
      ...notesOf(`${name} beside gRPC`, Object.fromEntries(ways.map(({ title }, at) => [title, series[at]!]))),
    ],
  };
}
