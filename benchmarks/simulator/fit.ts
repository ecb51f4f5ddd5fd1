/** Fits the simulator's costs to what real nodes did on this machine. */
import { availableParallelism } from 'node:os';
import { Prng } from '../../kit/prng.ts';
import { COSTS, type CostTable } from '../../simulator/avalanche/cluster/costs.ts';
import { HARDWARE, type Hardware } from '../../simulator/cluster/hardware.ts';
import { simulate } from './run.ts';

/** For the peak. */
export const CLIENTS = 256;
/** Simulated for one figure, within these bounds of time. */
const SIMULATED = { transactions: 6000, secondsMin: 8, secondsMax: 40 };
/** Of a peak, and as many before it: a second for each process, within these bounds. */
const PEAK_SECONDS = { least: 3, most: 12 };
/** Each try changes a few factors at random, by about this much at first and at last. */
const SEARCH = { tries: 150, first: 0.3, last: 0.05 };

/** The weight of a cost that differs from the last fit, beside a figure that is as far off. Twenty noisy figures do not decide nine factors. */
const PRIOR = 0.25;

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
  vertices: ['commit', 'vertex', 'step', 'seal'],
  transactions: ['request', 'transaction', 'job', 'committed', 'intake', 'final'],
  cleaning: ['cleanUp'],
  statements: ['statement', 'report'],
  bursts: ['burst'],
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
  const steady = (perSecond: number) => {
    const { transactions, secondsMin, secondsMax } = SIMULATED;
    const seconds = Math.max(secondsMin, Math.min(secondsMax, Math.round(transactions / perSecond)));
    return simulate({ ...setup, perSecond, seconds, drainSeconds: 1 }, signal);
  };
  const [slow, fast] = [await steady(low), await steady(high)];
  const seconds = Math.max(PEAK_SECONDS.least, Math.min(PEAK_SECONDS.most, processes));
  const busy = await simulate(
    { ...setup, perSecond: 0, clients: CLIENTS, warmUpSeconds: seconds, seconds, drainSeconds: 0 },
    signal,
  );
  const figures: Figures = {
    low_p50: slow.accepted.p50,
    low_p95: slow.accepted.p95,
    high_p50: fast.accepted.p50,
    high_p95: fast.accepted.p95,
    peak: busy.served / seconds,
  };
  return { figures, lowCores: slow.cores };
}

/** Least squares of the logarithms, by a random search from the costs of the last fit. */
export async function fitModel(
  measured: readonly (readonly [Setting, Figures])[],
  signal: AbortSignal,
): Promise<Model> {
  const errorOf = async (model: Model) => {
    const [costs, before] = [
      { ...model.hardware, ...model.costs },
      { ...HARDWARE, ...COSTS },
    ];
    let sum = 0;
    for (const [name] of Object.values(FACTORS)) sum += PRIOR * Math.log(costs[name!] / before[name!]) ** 2;
    for (const [setting, real] of measured) {
      const { figures } = await predict(setting, model, signal);
      for (const name of FIGURES) sum += Math.log(figures[name] / real[name]) ** 2;
    }
    return sum;
  };
  let best: Model = { hardware: onThisMachine(HARDWARE), costs: COSTS };
  let least = await errorOf(best);
  const random = new Prng(1);
  for (let tried = 0; tried < SEARCH.tries; tried++) {
    const width = SEARCH.first * (SEARCH.last / SEARCH.first) ** (tried / SEARCH.tries);
    let model = best;
    for (let changed = random.integer(1, 4); changed > 0; changed--) {
      const [names, factor] = [random.pick(Object.values(FACTORS)), Math.exp(2 * width * (2 * random.float() - 1))];
      model = { hardware: scaled(model.hardware, names, factor), costs: scaled(model.costs, names, factor) };
    }
    const error = await errorOf(model);
    if (error < least) [best, least] = [model, error];
  }
  return best;
}

function scaled<Table extends object>(table: Table, names: readonly string[], factor: number): Table {
  const entries = Object.entries(table).map(([name, value]) => [name, names.includes(name) ? factor * value : value]);
  return Object.fromEntries(entries);
}
