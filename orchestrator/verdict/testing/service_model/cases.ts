/** Draws a service, what goes wrong with it, and the k6 script that loads it. All times are milliseconds of the load. */
import { Prng } from '../../../../basics/prng.ts';
import type { Executor } from '../../../programs/k6/executors.ts';

export interface Trouble {
  readonly symptom: 'hang' | 'errors' | 'slow';
  /** The last route only, or this share of all requests. */
  readonly scope: 'route' | number;
  readonly from: number;
  /** Null if it is for good. Requests that hang are answered at its end, unless they are `lost`. */
  readonly to: number | null;
  readonly isLost?: boolean;
}

export interface Case {
  readonly seed: number;
  /** `rate`: an arrival rate. `users`: virtual users, who wait for their answers. */
  readonly executor: 'rate' | 'users';
  readonly shape: 'steady' | 'spike' | 'ramp' | 'up and down';
  /** Requests a second, outside a spike. */
  readonly rate: number;
  readonly routes: number;
  readonly thinkMs: number;
  readonly graceMs: number;
  readonly durationMs: number;
  readonly latencyMs: number;
  /** The shares of the requests that always fail, and that always take 20 times as long. */
  readonly noise: { readonly errors: number; readonly outliers: number };
  readonly hasChecks: boolean;
  readonly thresholds: 'none' | 'strict' | 'lenient';
  readonly fault?: { readonly from: number; readonly to: number } | undefined;
  /** What brings about the last trouble. */
  readonly cause: 'fault' | 'load' | 'none';
  readonly troubles: readonly Trouble[];
  readonly isBroken: boolean;
}

const SPIKE = { from: 12_000, to: 17_000, factor: 5 };
const SLOW_MS = 1500;

/** @param rateMax the highest rate that may be drawn; the lowest is 2 */
export function drawCase(seed: number, rateMax = 2000): Case {
  const random = new Prng(seed).fork('case');
  const between = (from: number, to: number) => Math.round(from + (to - from) * random.float());
  const when = random.pick(['never', 'unprovoked', 'unprovoked', 'peak', 'peak', 'in fault', 'after fault'] as const);
  const hasFault = when.endsWith('fault');
  const shape = when === 'peak' ? 'spike' : random.pick(['steady', 'steady', 'steady', 'ramp', 'up and down'] as const);
  const faultAt = between(8000, 11_000);
  const fault = hasFault ? { from: faultAt, to: faultAt + between(2000, 7000) } : undefined;
  const isBroken = when !== 'never' && random.float() < 0.5;
  const symptom = random.pick(['hang', 'errors', 'slow'] as const);
  const scope = random.pick(['route', 1, 1, 0.3, 0.6] as const);
  const from = {
    never: 0,
    unprovoked: between(10_000, 17_000),
    peak: between(SPIKE.from + 1000, SPIKE.to - 1000),
    'in fault': faultAt,
    'after fault': fault?.to ?? 0,
  }[when];
  const to = { peak: SPIKE.to + between(0, 3000), 'in fault': (fault?.to ?? 0) + between(0, 2000) }[when as string];
  const own: Trouble = { symptom, scope, from, to: isBroken ? null : (to ?? from + between(2000, 7000)) };
  const outage: Trouble[] =
    when === 'after fault' ? [{ symptom: random.pick(['errors', 'hang']), scope: 1, ...fault! }] : [];
  const executor = random.pick(['rate', 'users'] as const);
  return {
    seed,
    executor,
    shape,
    rate: Math.round(2 * (rateMax / 2) ** random.float()),
    routes: random.pick([1, 2, 3]),
    thinkMs: random.pick(executor === 'rate' ? [0, 0, 500] : [0, 100, 1000]),
    graceMs: random.pick([0, 5000, 30_000]),
    durationMs: 1000 * between(hasFault && random.float() < 0.2 ? 22 : 32, 42),
    latencyMs: random.pick([3, 20, 150]),
    noise: { errors: random.pick([0, 0, 0.002, 0.008]), outliers: random.pick([0, 0.01, 0.04]) },
    hasChecks: random.float() < 0.5,
    thresholds: random.pick(['none', 'strict', 'lenient'] as const),
    fault,
    cause: hasFault ? 'fault' : when === 'peak' ? 'load' : 'none',
    // A user whose request is lost never sends again, so only an arrival rate shows that the service has recovered.
    troubles: when === 'never' ? [] : [...outage, { ...own, isLost: executor === 'rate' && random.float() < 0.3 }],
    isBroken,
  };
}

/** Returns how long the service takes for a request that arrives at this time, and whether it fails. */
export function answerOf(given: Case, random: Prng, route: number, at: number): { ms: number; fails: boolean } {
  const { latencyMs, noise, troubles, routes } = given;
  const usualMs = latencyMs * (0.5 + random.float()) * (random.float() < noise.outliers ? 20 : 1);
  const trouble = troubles.find(({ from, to, scope }) => {
    const isStruck = scope === 'route' ? route === routes - 1 : random.float() < scope;
    return isStruck && from <= at && at < (to ?? Number.POSITIVE_INFINITY);
  });
  if (trouble === undefined) return { ms: usualMs, fails: random.float() < noise.errors };
  if (trouble.symptom === 'errors') return { ms: usualMs, fails: true };
  if (trouble.symptom === 'slow') return { ms: usualMs + SLOW_MS, fails: false };
  return {
    ms: trouble.to === null || trouble.isLost ? Number.POSITIVE_INFINITY : trouble.to - at + usualMs,
    fails: false,
  };
}

/** Returns the executor as the script's options have it. */
export function executorOf(given: Case): Executor {
  const { executor, shape, rate, routes, thinkMs, latencyMs, graceMs, durationMs } = given;
  const perSecond = rate / routes;
  // Rates are by the minute, since k6 takes only whole numbers.
  const level = Math.ceil(executor === 'rate' ? 60 * perSecond : (perSecond * (thinkMs + routes * latencyMs)) / 1000);
  const corners = {
    steady: [
      [0, 1],
      [durationMs, 1],
    ],
    spike: [
      [0, 1],
      [SPIKE.from, 1],
      [SPIKE.from + 1000, SPIKE.factor],
      [SPIKE.to - 1000, SPIKE.factor],
      [SPIKE.to, 1],
      [durationMs, 1],
    ],
    ramp: [
      [0, 0.3],
      [durationMs, 1.5],
    ],
    'up and down': [
      [0, 0],
      [3000, 1],
      [durationMs - 3000, 1],
      [durationMs, 0],
    ],
  }[shape] as [number, number][];
  const first = Math.ceil(level * corners[0]![1]);
  const stages = corners
    .slice(1)
    .map(([at, factor], place) => ({ duration: `${at - corners[place]![0]}ms`, target: Math.ceil(level * factor) }));
  const gracefulStop = `${graceMs}ms`;
  if (executor === 'users')
    return { executor: 'ramping-vus', startVUs: first, stages, gracefulStop, gracefulRampDown: gracefulStop };
  const preAllocatedVUs = Math.ceil((perSecond * durationMs) / 500) + 10;
  return { executor: 'ramping-arrival-rate', startRate: first, timeUnit: '1m', stages, preAllocatedVUs, gracefulStop };
}

export const THRESHOLDS = {
  none: undefined,
  strict: { failed: 0.02, p95Ms: 5000 },
  lenient: { failed: 0.9, p95Ms: 60_000 },
} as const;
