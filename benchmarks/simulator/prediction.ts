/** Fits the simulator to some real networks on this machine, and holds its predictions against others. */

import type { BenchContext } from '../../orchestrator/model/benchmark.ts';
import { onNetwork, sign } from '../avalanche/start.ts';
import { beside, type Findings } from '../bench.ts';
import { FIGURES, fitModel, predict, type Result, type Setting } from './fit.ts';

const SECONDS = 20;
const CLIENTS = 256;
const WARM_UP_SECONDS = 6;
/** Transactions of a peak, for one second of `--seconds` and one process. */
const PEAK_OPERATIONS = 1500;
/** The same for one client, at most. */
const CLIENT_OPERATIONS = 100;

/** At the high rate two cores are more than half busy. Closer to the knee, two real runs of the same work differ threefold. */
const setting = (processes: number, hostNodes: number, clients = CLIENTS): Setting => ({
  clients,
  processes,
  hostNodes,
  low: Math.max(8, Math.round(168 / processes)),
  high: Math.max(16, Math.round(1800 / processes ** 1.5)),
});

/** With two clients each vertex has one transaction, as among hundreds of processes, and the main threads are as busy. */
const FITTED = [setting(2, 20, 2), setting(2, 40), setting(4, 30), setting(8, 25), setting(16, 20), setting(22, 10)];
/** 500 nodes do not fit into three processes. */
const PREDICTED = [setting(3, 50), setting(10, 15), setting(25, 6), setting(5, 100), setting(10, 50), setting(25, 20)];

const nameOf = ({ processes, hostNodes }: Setting, figure: string) =>
  `predicted_${figure}_${processes * hostNodes}_in_${processes}`;

export const PREDICTION_METRICS = PREDICTED.flatMap((each) => FIGURES.map((figure) => nameOf(each, figure)));

export async function measurePrediction(context: BenchContext): Promise<Findings> {
  const { onProgress, signal, settings } = context;
  const { only = PREDICTION_METRICS } = settings;
  const predicted = PREDICTED.filter((each) => FIGURES.some((figure) => only.includes(nameOf(each, figure))));
  const real = await measureAll(context, [...FITTED, ...predicted]);
  onProgress('fitting');
  const model = await fitModel(
    FITTED.map((each) => [each, real.get(each)!]),
    signal,
  );
  const findings = [];
  for (const each of predicted) {
    const { figures, lowCores } = await predict(each, model, signal);
    const measured = real.get(each)!;
    findings.push({
      metrics: FIGURES.map((figure) => {
        const unit = figure === 'peak' ? 'transactions/s' : 'seconds';
        return beside(nameOf(each, figure), figures[figure], unit, 'real', measured.figures[figure]);
      }),
      note: `${nameOf(each, '*')}: at ${each.low} and ${each.high} a second; at the first, ${lowCores.toFixed(2)} cores in use, real nodes ${measured.lowCores.toFixed(2)}`,
    });
  }
  const fitted = Object.entries({ ...model.hardware, ...model.costs }).map(([name, value]) =>
    typeof value === 'number' ? `${name} ${Number(value.toPrecision(3))}` : `${name} ${value}`,
  );
  return {
    metrics: findings.flatMap(({ metrics }) => metrics),
    notes: [
      ...findings.map(({ note }) => note),
      ...FITTED.map((each) => {
        const figures = FIGURES.map((figure) => `${figure} ${real.get(each)!.figures[figure].toPrecision(3)}`);
        return `for the fit, ${each.processes} processes and ${each.clients} clients at ${each.low} and ${each.high} a second: ${figures.join(', ')}, cores ${real.get(each)!.lowCores.toFixed(2)}`;
      }),
      `fitted to ${[...new Set(FITTED.map(({ processes }) => processes))].join(', ')} processes: ${fitted.join(', ')}`,
    ],
  };
}

async function measureAll(context: BenchContext, all: readonly Setting[]) {
  const { seconds = SECONDS } = context.settings;
  const loadsOf = ({ processes, low, high, clients }: Setting) => {
    const load = (rate: number, count: number, warmUp: number) =>
      ({ wait: 'accepted', rate, count, warmUp, clients: rate === 0 ? clients : rate + 64 }) as const;
    const peak = Math.ceil(Math.min(PEAK_OPERATIONS / processes, CLIENT_OPERATIONS * clients) * seconds);
    // The peak comes first, and its first half lets V8 compile. RocksDB cleans up after it, which the low rate has room for.
    return [
      load(0, peak, peak),
      load(low, low * seconds, WARM_UP_SECONDS * low),
      load(high, high * seconds, 2 * high),
    ] as const;
  };
  const needed = (each: Setting) => loadsOf(each).reduce((sum, { count, warmUp }) => sum + count + warmUp, 0);
  const bodies = await sign(context, Math.max(...all.map(needed)));
  const measured = new Map<Setting, Result>();
  for (const each of all.toSorted((a, b) => a.processes - b.processes)) {
    context.onProgress(`${each.processes * each.hostNodes} real nodes in ${each.processes} processes`);
    await onNetwork(context, each, bodies, async (network) => {
      const loads = loadsOf(each);
      const peak = await network.measure(loads[0]);
      const low = await network.measure(loads[1]);
      const high = await network.measure(loads[2]);
      const figures = {
        low_p50: low.p50Seconds,
        low_p95: low.p95Seconds,
        high_p50: high.p50Seconds,
        high_p95: high.p95Seconds,
        peak: peak.perSecond,
      };
      measured.set(each, { figures, lowCores: low.nodeSeconds / (seconds + WARM_UP_SECONDS) });
    });
  }
  return measured;
}
