/** Fits the simulator's costs to what real nodes did on this machine. */
import { availableParallelism } from 'node:os';
import { COSTS, type CostTable } from '../../simulator/avalanche/cluster/costs.ts';
import { HARDWARE, type Hardware } from '../../simulator/cluster/hardware.ts';
import { simulate } from './run.ts';

/** For the peak. */
export const CLIENTS = 256;
const SECONDS = { peak: 8, steady: 20 };
/** Each pass tries every factor larger and smaller by this much. */
const STEPS = [1.6, 1.6, 1.3, 1.3, 1.12, 1.05];

export interface Setting {
  readonly processes: number;
  readonly hostNodes: number;
  /** Transactions a second. */
  readonly low: number;
  readonly high: number;
}

/** Times to accepted in seconds, and transactions a second. */
export type Figures = Readonly<Record<(typeof FIGURES)[number], number>>;
export const FIGURES = ['low_p50', 'low_p95', 'high_p50', 'high_p95', 'peak'] as const;

export interface Model {
  readonly hardware: Hardware;
  readonly costs: CostTable;
}

/** What is fitted: each factor scales costs that were measured in proportion to each other. */
const FACTORS = {
  signatures: ['attempt', 'verify'],
  vertices: ['commit', 'job', 'vertex', 'statement', 'step', 'report', 'seal'],
  transactions: ['request', 'transaction', 'committed', 'intake', 'final'],
  messages: ['messageUs'],
  wakeUps: ['wakeUs'],
  client: ['clientUs'],
  disk: ['syncUs'],
} satisfies Record<string, readonly (keyof CostTable | keyof Hardware)[]>;

/** The processes and k6 share its cores. */
export function onThisMachine(hardware: Hardware): Hardware {
  return { ...hardware, cores: availableParallelism(), isShared: true };
}

export async function predict({ processes, hostNodes, low, high }: Setting, model: Model, signal: AbortSignal) {
  const setup = { ...model, mode: 'scaled', nodes: processes * hostNodes, hostNodes, network: 'zone' } as const;
  const steady = (perSecond: number) =>
    simulate({ ...setup, perSecond, seconds: SECONDS.steady, drainSeconds: 1 }, signal);
  const [slow, fast] = [await steady(low), await steady(high)];
  const busy = await simulate(
    { ...setup, perSecond: 0, clients: CLIENTS, warmUpSeconds: SECONDS.peak, seconds: SECONDS.peak, drainSeconds: 0 },
    signal,
  );
  const figures: Figures = {
    low_p50: slow.accepted.p50,
    low_p95: slow.accepted.p95,
    high_p50: fast.accepted.p50,
    high_p95: fast.accepted.p95,
    peak: busy.served / SECONDS.peak,
  };
  return { figures, lowCores: slow.cores };
}

/** Least squares of the logarithms, by one factor at a time. */
export async function fitModel(
  measured: readonly (readonly [Setting, Figures])[],
  signal: AbortSignal,
): Promise<Model> {
  const errorOf = async (model: Model) => {
    let sum = 0;
    for (const [setting, real] of measured) {
      const { figures } = await predict(setting, model, signal);
      for (const name of FIGURES) sum += Math.log(figures[name] / real[name]) ** 2;
    }
    return sum;
  };
  let best: Model = { hardware: onThisMachine(HARDWARE), costs: COSTS };
  let least = await errorOf(best);
  for (const step of STEPS)
    for (const names of Object.values(FACTORS))
      for (const factor of [step, 1 / step]) {
        const model = { hardware: scaled(best.hardware, names, factor), costs: scaled(best.costs, names, factor) };
        const error = await errorOf(model);
        if (!(error < least)) continue;
        [best, least] = [model, error];
        break;
      }
  return best;
}

function scaled<Table extends object>(table: Table, names: readonly string[], factor: number): Table {
  const entries = Object.entries(table).map(([name, value]) => [name, names.includes(name) ? factor * value : value]);
  return Object.fromEntries(entries);
}
