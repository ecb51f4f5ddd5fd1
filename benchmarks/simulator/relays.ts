/**
 * Checks the model of relays against real processes. One number is fitted, the speed of this machine, and only to networks without
 * relays. The model then predicts networks of other sizes with relays.
 */
import type { BenchContext } from '../../orchestrator/model/benchmark.ts';
import { HARDWARE } from '../../simulator/cluster/hardware.ts';
import { onNetwork, sign } from '../avalanche/start.ts';
import { alone, beside, type Findings } from '../bench.ts';
import { onThisMachine } from './fit.ts';
import { leastSquares } from './least_squares.ts';
import { simulate } from './run.ts';

const HOST_NODES = 10;
const SECONDS = 20;
const SIMULATED_SECONDS = 60;
/** These transactions come first, so that V8 has compiled the code of the relays. */
const WARM_UP = 200;

interface Setting {
  readonly processes: number;
  readonly directMax: number;
  /** Transactions a second. They keep about one core busy. */
  readonly rate: number;
}

const hasRelays = ({ processes, directMax }: Setting) => processes > directMax;

/** The two kinds take turns, since the machine's speed drifts. */
const SETTINGS: readonly Setting[] = [
  { processes: 9, directMax: 4, rate: 10 },
  { processes: 7, directMax: 7, rate: 12 },
  { processes: 12, directMax: 4, rate: 6 },
  { processes: 10, directMax: 10, rate: 8 },
];

/** Times to accepted, and the cores that the processes use. */
const FIGURES = ['p50_seconds', 'p95_seconds', 'cores'] as const;
type Figures = Readonly<Record<(typeof FIGURES)[number], number>>;

const nameOf = ({ processes }: Setting, figure: string) => `relayed_${figure}_in_${processes}`;
const namesOf = (setting: Setting) => FIGURES.map((figure) => nameOf(setting, figure));

export const RELAYED_METRICS = SETTINGS.filter(hasRelays).flatMap(namesOf);
export const RELAY_METRICS = ['cost_factor', ...RELAYED_METRICS];

export async function measureRelays(context: BenchContext): Promise<Findings> {
  const { signal } = context;
  const { only = RELAY_METRICS } = context.settings;
  const settings = SETTINGS.filter((each) => !hasRelays(each) || namesOf(each).some((name) => only.includes(name)));
  const measured = await measureAll(context, settings);
  context.onProgress('fitting');
  const direct = measured.filter(([setting]) => !hasRelays(setting));
  const costFactor = await fitCostFactor(direct, signal);
  const metrics = [alone('cost_factor', costFactor, 'times')];
  const notes: string[] = [];
  for (const [setting, real] of measured) {
    const predicted = await predict(setting, costFactor, signal);
    const unfitted = await predict(setting, 1, signal);
    const texts = FIGURES.map((figure) => {
      const values = [real, predicted, unfitted].map((each) => each[figure].toPrecision(3));
      return `${figure} ${values.join(', ')}`;
    });
    const kind = hasRelays(setting) ? 'with' : 'without';
    notes.push(
      `${setting.processes} processes ${kind} relays (real, simulated, with a factor of 1): ${texts.join('; ')}`,
    );
    if (!hasRelays(setting)) continue;
    for (const figure of FIGURES) {
      const unit = figure === 'cores' ? 'cores' : 'seconds';
      metrics.push(beside(nameOf(setting, figure), predicted[figure], unit, 'real', real[figure]));
    }
  }
  return { metrics, notes };
}

async function measureAll(context: BenchContext, settings: readonly Setting[]): Promise<[Setting, Figures][]> {
  const { seconds = SECONDS } = context.settings;
  const bodies = await sign(context, WARM_UP + Math.max(...settings.map(({ rate }) => rate * (seconds + 1))));
  const measured: [Setting, Figures][] = [];
  for (const setting of settings) {
    const { processes, rate } = setting;
    context.onProgress(`${processes} real processes`);
    await onNetwork(context, { ...setting, hostNodes: HOST_NODES }, bodies, async (network) => {
      await network.measure({ wait: 'accepted', rate: 0, clients: 2, warmUp: 0, count: WARM_UP });
      const real = await network.measure({ wait: 'accepted', rate, clients: 64, warmUp: rate, count: rate * seconds });
      const cores = real.nodeSeconds / (seconds + 1);
      measured.push([setting, { p50_seconds: real.p50Seconds, p95_seconds: real.p95Seconds, cores }]);
    });
  }
  return measured;
}

async function fitCostFactor(measured: readonly [Setting, Figures][], signal: AbortSignal): Promise<number> {
  const [found] = await leastSquares(1, async ([logarithm]) => {
    const errors: number[] = [];
    for (const [setting, real] of measured) {
      const predicted = await predict(setting, Math.exp(logarithm!), signal);
      errors.push(...FIGURES.map((figure) => Math.log(predicted[figure] / real[figure])));
    }
    return errors;
  });
  return Math.exp(found!);
}

async function predict(
  { processes, directMax, rate }: Setting,
  costFactor: number,
  signal: AbortSignal,
): Promise<Figures> {
  const size = { nodes: processes * HOST_NODES, hostNodes: HOST_NODES, directMax };
  const load = { perSecond: rate, seconds: SIMULATED_SECONDS, drainSeconds: 1 };
  const hardware = onThisMachine({ ...HARDWARE, costFactor });
  const { accepted, cores } = await simulate({ ...size, ...load, hardware, mode: 'scaled', network: 'zone' }, signal);
  return { p50_seconds: accepted.p50, p95_seconds: accepted.p95, cores };
}
