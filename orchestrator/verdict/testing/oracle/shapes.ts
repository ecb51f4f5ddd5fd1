/** The ways in which a lever moves over time. */
import type { Prng } from '../../../../basics/prng.ts';
import type { Lever } from './lever.ts';
import type { Source } from './sources.ts';

export interface Shape {
  /** Says what happens, with its figures. */
  readonly text: string;
  /** The lever's value in a second, counted from 1 at the start of the load or of the fault. */
  readonly at: (second: number) => number;
  /**
   * The seconds after which the behaviour repeats. It is 0 for a constant, a straight line, and noise that stays on one
   * side of the limit, and Infinity for what never repeats. A run has seen a behaviour whole if it has two periods.
   */
  readonly period: number;
  /** The system publishes new values only once in so many seconds. */
  readonly stepSeconds?: number;
  /** The system behaves the same without load. */
  readonly ignoresLoad?: true;
  /** The system counts each scrape as a quick, successful request. */
  readonly countsScrapes?: true;
  /** The system does not answer scrapes, and starts anew afterwards. */
  readonly isDown?: true;
}

export interface ShapeOptions {
  readonly lever: Lever;
  readonly source: Source;
  /** For how many seconds the run watches the behaviour. */
  readonly seconds: number;
  readonly prng: Prng;
}

/** Multiples of the limit, on both sides of it. */
const SEVERITIES = [0.3, 0.6, 0.8, 1.25, 1.6, 3];

/** Returns the lever's value for a multiple of its limit; above 1 is the bad side. */
export function leverAt({ limit, good, bad }: Lever, severity: number): number {
  if (limit === undefined) return severity > 1 ? bad : good;
  return (bad - good) * limit > 0 ? limit * severity : limit / severity;
}

/** Returns the lever's value in a system without trouble. */
export function healthyValue(lever: Lever): number {
  return lever.field === 'pace' && lever.good === 0 ? 0 : leverAt(lever, 0.3);
}

/** Returns one shape of each kind that suits the lever, by the name of the kind. */
export function shapesFor(options: ShapeOptions): Record<string, Shape> {
  const { lever, source } = options;
  if (lever.field === 'pace' && source.kind !== 'trend') return { ...ofCounter(options), ...seenInPart(options) };
  if (source.kind === 'timestamp') return ofTimestamp(options);
  return { ...ofGauge(options), ...seenInPart(options) };
}

const figure = (value: number) => Number(value.toPrecision(4));

function ofCounter({ lever, source, seconds, prng }: ShapeOptions): Record<string, Shape> {
  const isCounted = source.kind === 'counter';
  // A gauge cannot be seen to change more often than it is scraped.
  const pace = Math.min(leverAt(lever, prng.pick(SEVERITIES)), isCounted ? Infinity : 0.2);
  const period = prng.integer(3, Math.floor(seconds / 2) + 1);
  const length = prng.integer(1, Math.min(4, period));
  const offset = prng.integer(0, period);
  const healthy = healthyValue(lever);
  const steady = { text: `${figure(pace)} a second`, at: () => pace, period: pace === 0 ? 0 : 1 / pace };
  const events = (count: number, during: number): Shape => ({
    text: `${count} within ${during} s in every ${period} s`,
    at: (second) => ((second + offset) % period < during ? count / during : 0),
    period,
  });
  const shapes = {
    healthy: { text: `${figure(healthy)} a second`, at: () => healthy, period: healthy === 0 ? 0 : 1 / healthy },
    steady,
    rare: events(1, 1),
  };
  if (!isCounted) return shapes;
  const stepPeriod = period * Math.ceil(steady.period / period);
  return {
    ...shapes,
    bursts: events(Math.max(2, Math.round(pace * period)), length),
    steps: {
      ...steady,
      text: `${steady.text}, shown every ${period} s`,
      stepSeconds: period,
      period: stepPeriod || period,
    },
    'without load': { ...steady, ignoresLoad: true },
    ...(/request|handled/.test(source.name) && { 'counts scrapes': { ...steady, countsScrapes: true } }),
  };
}

function ofGauge({ lever, seconds, prng }: ShapeOptions): Record<string, Shape> {
  const severity = prng.pick(SEVERITIES);
  const [value, good, bad] = [severity, 0.6, 1.6].map((each) => leverAt(lever, each)) as [number, number, number];
  const period = prng.integer(3, Math.floor(seconds / 2) + 1);
  const length = prng.integer(1, period);
  const offset = prng.integer(0, period);
  const shapes = {
    healthy: { text: `${figure(good)}`, at: () => good, period: 0 },
    steady: { text: `${figure(value)}`, at: () => value, period: 0 },
    broken: { text: `${figure(bad)}`, at: () => bad, period: 0 },
    flapping: {
      text: `${figure(bad)} for ${length} s in every ${period} s, else ${figure(good)}`,
      at: (second: number) => ((second + offset) % period < length ? bad : good),
      period,
    },
  };
  const { limit } = lever;
  if (limit === undefined || lever.field === 'pace') return shapes;
  const noise = noiseOf(prng);
  const start = leverAt(lever, 0.8);
  // The slower growth is too slow to matter within a year.
  const reachedAfter = prng.pick([600, 1200, 2400, 1e8]);
  const saw = (second: number) => ((second + offset) % period) / period - 0.5;
  return {
    ...shapes,
    noisy: { text: `${figure(value)} ± 15 %`, at: (second) => value * (0.85 + 0.3 * noise(second)), period: 0 },
    sawtooth: { text: `${figure(value)} ± 30 % in ${period} s`, at: (now) => value * (1 + 0.6 * saw(now)), period },
    growth: {
      text: `from ${figure(start)}, at the limit after ${reachedAfter} s`,
      at: (second) => start + (limit - start) * Math.min(second / reachedAfter, 3),
      period: 0,
      ignoresLoad: true,
    },
  };
}

/** The lever is the age of a timestamp. */
function ofTimestamp({ lever, seconds, prng }: ShapeOptions): Record<string, Shape> {
  const limit = lever.limit ?? 0;
  const period = prng.integer(3, Math.floor(seconds / 2) + 1);
  const stuck = (age: number): Shape => {
    return { text: `${figure(age)} s old`, at: (second) => age + second, period: 0, ignoresLoad: true };
  };
  const early = limit - prng.pick([600, 1200, 2400]);
  const renewed: Shape = {
    text: `every ${period} s`,
    at: (now) => (now + 60 * period) % period,
    period,
    ignoresLoad: true,
  };
  return {
    old: stuck(limit + Math.abs(limit)),
    ageing: stuck(limit < 0 ? early : Math.max(early, 10)),
    ...(limit < 0 ? { healthy: stuck(3 * limit) } : { renewed }),
  };
}

/** Behaviours of which no short run can know how they go on. */
function seenInPart({ lever, source, seconds, prng }: ShapeOptions): Record<string, Shape> {
  const isCounter = lever.field === 'pace' && source.kind !== 'trend';
  const good = healthyValue(lever);
  const bad = isCounter && lever.bad > lever.good ? Math.max(1, leverAt(lever, 3)) : leverAt(lever, 3);
  const turn = prng.integer(3, seconds - 2);
  const noise = noiseOf(prng);
  const share = prng.pick([0.1, 0.5, 0.9]);
  const shape = (text: string, isBad: (second: number) => boolean): Shape => ({
    text: `${figure(bad)} ${text}, else ${figure(good)}`,
    at: (second) => (isBad(second) ? bad : good),
    period: Infinity,
  });
  const shapes = {
    once: shape(`in second ${turn}`, (second) => second === turn),
    'warm-up': shape('in the first 3 s', (second) => second <= 3),
    onset: shape(`from second ${turn}`, (second) => second >= turn),
    random: shape(`in ${share * 100} % of the seconds`, (second) => noise(second) < share),
  };
  return Object.fromEntries([prng.pick(Object.entries(shapes))]);
}

/** Returns a number in [0, 1) for each second. */
export function noiseOf(prng: Prng): (second: number) => number {
  const own = prng.fork(`noise ${prng.nextUint32()}`);
  const drawn: number[] = [];
  return (second) => {
    while (drawn.length <= second) drawn.push(own.float());
    return drawn[second]!;
  };
}
