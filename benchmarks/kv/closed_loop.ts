/** k6's users, with one request under way each: what the sides can do at most, beside each other, and how fast they answer one alone. */
import { type Findings, medianOf } from '../bench.ts';
import { type Load, type Measured, measureLoad } from './load.ts';
import { disturbance, notesOf } from './notes.ts';
import type { KvPlan } from './plan.ts';
import { inPairs, prefill, type Side } from './sides.ts';
import { CLIENTS, compared, ENTRIES, WORKLOADS, type WorkloadName } from './workloads.ts';

export const CLOSED_LOOP_METRICS: readonly string[] = Object.values(WORKLOADS).flatMap(({ figures }) =>
  figures.map(({ metric }) => metric),
);

/**
 * The warm-up time as a multiple of the measured time: for a fresh process, and for one that has served another load.
 * V8 is still compiling after ten seconds of load.
 */
const WARM_UP = { start: 5, another: 2 };

export interface ClosedLoop extends Findings {
  /** Median writes per second of etcd; undefined when writes were not measured. */
  readonly etcdPeak: number | undefined;
}

type ByWorkload = Readonly<Partial<Record<WorkloadName, Measured>>>;

/** @param needsPeak whether etcd's peak is needed, whatever was asked for */
export async function measureClosedLoop(plan: KvPlan, needsPeak: boolean): Promise<ClosedLoop> {
  const all = Object.keys(WORKLOADS) as WorkloadName[];
  const names = all.filter(
    (name) => WORKLOADS[name].figures.some(({ metric }) => plan.wants(metric)) || (name === 'writes' && needsPeak),
  );
  if (names.length === 0) return { metrics: [], notes: [], etcdPeak: undefined };
  const visits = await inPairs(plan.pairs, async (name, pair) => {
    await using side = await plan.start(name);
    const keysFile = await prefill(side, ENTRIES, plan.context.signal);
    const measured = await measureSide(side, names, keysFile, plan);
    plan.context.onProgress(`pair ${pair + 1} of ${plan.pairs}, ${name}: ${inWords(measured)}`);
    return measured;
  });
  const seriesOf = (name: WorkloadName) => ({
    kv: visits.kv.map((visit) => visit[name]!),
    etcd: visits.etcd.map((visit) => visit[name]!),
  });
  return {
    metrics: names.flatMap((name) => compared(WORKLOADS[name].figures, seriesOf(name).kv, 'etcd', seriesOf(name).etcd)),
    notes: [
      ...disturbance([...visits.kv, ...visits.etcd].flatMap((visit) => Object.values(visit))),
      ...names.flatMap((name) => notesOf(name, seriesOf(name))),
    ],
    etcdPeak: names.includes('writes') ? medianOf(seriesOf('writes').etcd, ({ perSecond }) => perSecond) : undefined,
  };
}

/** Every kind of operation is warmed up before it is measured for the first time; what the warm-up measures is dropped. */
async function measureSide(
  side: Side,
  names: readonly WorkloadName[],
  keysFile: string,
  plan: KvPlan,
): Promise<ByWorkload> {
  const warm = new Set<Load['operation']>();
  const measured: Partial<Record<WorkloadName, Measured>> = {};
  for (const name of names) {
    const { operation, clients } = WORKLOADS[name];
    if (!warm.has(operation)) await warmUp(side, operation, keysFile, plan, warm.size === 0 ? 'start' : 'another');
    warm.add(operation);
    measured[name] = await measureLoad(side, { operation, clients, seconds: plan.seconds, keysFile }, plan.programs);
  }
  return measured;
}

export async function warmUp(
  side: Side,
  operation: Load['operation'],
  keysFile: string,
  { seconds, programs }: KvPlan,
  after: keyof typeof WARM_UP,
): Promise<void> {
  const load = { operation, clients: CLIENTS, seconds: WARM_UP[after] * seconds, keysFile };
  await measureLoad(side, load, programs);
}

function inWords(measured: ByWorkload): string {
  return Object.entries(measured)
    .map(([name, { perSecond, p50Seconds, p99Seconds }]) => {
      const [p50, p99] = [p50Seconds, p99Seconds].map((seconds) => (seconds * 1000).toFixed(1));
      return `${name} ${Math.round(perSecond).toLocaleString('en')}/s (p50 ${p50} ms, p99 ${p99} ms)`;
    })
    .join(', ');
}
