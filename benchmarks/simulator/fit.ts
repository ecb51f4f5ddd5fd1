/** Fits the simulator's costs to what real nodes did on this machine. */
import { availableParallelism } from 'node:os';
import { COSTS, type CostTable } from '../../services/avalanche/model/costs.ts';
import { HARDWARE, type Hardware } from '../../simulator/cluster/hardware.ts';
import { leastSquares } from './least_squares.ts';
import { simulate } from './run.ts';

/** The number of transactions simulated for one figure, and the bounds of the simulated time. */
const SIMULATED = { transactions: 6000, secondsMin: 8, secondsMax: 40 };
/** The bounds of the duration of a peak load, and of its warm-up. Within them, each lasts one second per process. */
const PEAK_SECONDS = { least: 3, most: 12 };

/**
 * The weight of a factor's deviation from the last fit, relative to an equal error in a figure. Thirty noisy figures
 * cannot determine twelve factors, so the factors that a CPU profile shows are held more tightly.
 */
const PRIOR = { profiled: 1, other: 0.12 };

export interface Setting {
  readonly processes: number;
  readonly hostNodes: number;
  /** Transactions a second. */
  readonly low: number;
  readonly high: number;
  /** At the peak; each sends a transaction when its last one is accepted. */
  readonly clients: number;
}

/** Times to accepted in seconds, and transactions a second. */
export type Figures = Readonly<Record<(typeof FIGURES)[number], number>>;
export const FIGURES = ['low_p50', 'low_p95', 'high_p50', 'high_p95', 'peak'] as const;

export interface Result {
  readonly figures: Figures;
  /** In use by the nodes at the low rate. */
  readonly lowCores: number;
}

export interface Model {
  readonly hardware: Hardware;
  readonly costs: CostTable;
}

/** The factors to fit. Each scales a group of costs that were measured in proportion to each other. */
const FACTORS: readonly (readonly [prior: number, ...names: (keyof CostTable | keyof Hardware)[]])[] = [
  [PRIOR.profiled, 'attempt', 'verify'],
  [PRIOR.profiled, 'vertex', 'step'],
  [PRIOR.profiled, 'commit', 'committed'],
  [PRIOR.profiled, 'request', 'transaction', 'job', 'vertexTransaction', 'final'],
  [PRIOR.profiled, 'messageUs'],
  [PRIOR.other, 'statement', 'report'],
  [PRIOR.other, 'cleanUp'],
  [PRIOR.other, 'burst'],
  [PRIOR.other, 'wakeUs'],
  [PRIOR.other, 'clientUs'],
  [PRIOR.other, 'syncUs'],
  [PRIOR.other, 'crowding'],
];

/** The processes and k6 share its cores. */
export function onThisMachine(hardware: Hardware): Hardware {
  return { ...hardware, cores: availableParallelism(), isShared: true };
}

export async function predict(
  { processes, hostNodes, low, high, clients }: Setting,
  model: Model,
  signal: AbortSignal,
) {
  const setup = { ...model, mode: 'scaled', nodes: processes * hostNodes, hostNodes, network: 'zone' } as const;
  const steady = (perSecond: number) => {
    const { transactions, secondsMin, secondsMax } = SIMULATED;
    const seconds = Math.max(secondsMin, Math.min(secondsMax, Math.round(transactions / perSecond)));
    return simulate({ ...setup, perSecond, seconds, drainSeconds: 1 }, signal);
  };
  const slow = await steady(low);
  const fast = await steady(high);
  const seconds = Math.max(PEAK_SECONDS.least, Math.min(PEAK_SECONDS.most, processes));
  const busy = await simulate(
    { ...setup, perSecond: 0, clients, warmUpSeconds: seconds, seconds, drainSeconds: 0 },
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

/** Least squares of the logarithms, from the costs of the last fit. */
export async function fitModel(measured: readonly (readonly [Setting, Result])[], signal: AbortSignal): Promise<Model> {
  const found = await leastSquares(FACTORS.length, async (logarithms) => {
    const errors = logarithms.map((each, place) => FACTORS[place]![0] * each);
    for (const [setting, real] of measured) {
      const { figures, lowCores } = await predict(setting, modelWith(logarithms), signal);
      errors.push(
        ...FIGURES.map((name) => Math.log(figures[name] / real.figures[name])),
        Math.log(lowCores / real.lowCores),
      );
    }
    return errors;
  });
  return modelWith(found);
}

/** @param logarithms of the factors */
function modelWith(logarithms: readonly number[]): Model {
  let hardware = onThisMachine(HARDWARE);
  let costs = COSTS;
  for (const [place, [, ...names]] of FACTORS.entries()) {
    const factor = Math.exp(logarithms[place]!);
    [hardware, costs] = [scaled(hardware, names, factor), scaled(costs, names, factor)];
  }
  return { hardware, costs };
}

function scaled<Table extends object>(table: Table, names: readonly string[], factor: number): Table {
  const entries = Object.entries(table).map(([name, value]) => [name, names.includes(name) ? factor * value : value]);
  return Object.fromEntries(entries);
}
