/** A behaviour gives the true value of every series at every second. The run and the oracle only scrape it. */
import type { Lever } from './lever.ts';
import { healthyValue, type Shape } from './shapes.ts';
import type { Labels, Source } from './sources.ts';

export interface Behaviour {
  readonly sources: readonly Source[];
  readonly lever: Lever;
  readonly shape: Shape;
  /** Whether a series of errors exists only after the first one. */
  readonly hidesZero: boolean;
  /** The part of an event that each counter has at the start, in [0, 1). */
  readonly head: number;
  /** Whether a second instance, which stays healthy, exports the same series. */
  readonly hasReplica?: boolean;
  /** A factor around 1 for each second, by which requests come unevenly. It does not apply to a shape's own rhythm. */
  readonly unevenness?: (second: number) => number;
}

/** All times are seconds from the start of the load. */
export interface Timeline {
  /** The time of second 0, in epoch seconds. */
  readonly epoch: number;
  readonly loadUntil: number;
  /** The shape holds in the seconds after `from`, up to `to`. In the rest of the load the system is healthy. */
  readonly from: number;
  readonly to: number;
}

export interface Scraped {
  readonly labels: Labels;
  /** One value for each scrape; null where the series does not exist. */
  readonly values: readonly (number | null)[];
}

/** The system starts so long before the load. */
export const IDLE_SECONDS = 5;

/** Scrapes the behaviour at the given seconds, which ascend. `id` becomes the series' instance. */
export function scrape(behaviour: Behaviour, id: string, timeline: Timeline, seconds: readonly number[]): Scraped[] {
  const { sources, shape } = behaviour;
  const isDown = (second: number) => shape.isDown === true && timeline.from < second && second <= timeline.to;
  const found = new Map<string, { labels: Labels; values: (number | null)[] }>();
  const seriesOf = (own: Labels) => {
    const labels = { ...own, instance: id };
    const key = JSON.stringify(labels);
    if (!found.has(key)) found.set(key, { labels, values: seconds.map(() => null) });
    return found.get(key)!.values;
  };
  for (const [index, { name, series }] of sources.entries()) {
    const values = valuesOf(behaviour, index, timeline, seconds);
    for (const sums of series.map(seriesOf))
      for (const [i, value] of values.entries()) {
        if (isDown(seconds[i]!)) sums[i] = name === 'up' ? 0 : null;
        else if (!Number.isNaN(value)) sums[i] = (sums[i] ?? 0) + value;
      }
  }
  if (sources.every(({ name }) => name !== 'up'))
    for (const job of new Set(sources.map(({ series }) => series[0]!.job!))) {
      const up = seriesOf({ __name__: 'up', job });
      for (const [i, second] of seconds.entries()) up[i] = isDown(second) ? 0 : 1;
    }
  if (!behaviour.hasReplica) return [...found.values()];
  const healthy = { ...behaviour, hasReplica: false, shape: { text: '', at: () => 0, period: 0 } };
  const replica = scrape(healthy, id, { ...timeline, to: timeline.from }, seconds);
  return [...found.values(), ...replica.map((each) => ({ ...each, labels: { ...each.labels, replica: 'b' } }))];
}

/** Follows one source second by second, and returns what each scrape sees; NaN without a series. */
function valuesOf(behaviour: Behaviour, index: number, timeline: Timeline, seconds: readonly number[]): number[] {
  const { sources, shape, head, hidesZero } = behaviour;
  const { kind, name, isTrouble, series } = sources[index]!;
  const isTime = /(seconds|_sum)(_total)?$/.test(name);
  const isHidden = hidesZero && isTrouble && sources.some((other) => other.name === name && !other.isTrouble);
  const perScrape = shape.countsScrapes && kind === 'counter' && !isTrouble ? (isTime ? 0.001 : 1) : 0;
  const [levelAt, paceAt] = [
    courseOf(behaviour, index, 'level', timeline),
    courseOf(behaviour, index, 'pace', timeline),
  ];
  let [second, total, lastEvent, shown] = [-IDLE_SECONDS - 1, head, -1000, Number.NaN];
  const value = (): number => {
    const events = Math.floor(total + 1e-9);
    if (kind === 'counter') return isTime ? total - head : events;
    if (kind === 'timestamp') return timeline.epoch + second - levelAt(second);
    if (kind === 'resetting') return second - lastEvent;
    if (kind === 'trend') return levelAt(second) + total - head;
    if (kind === 'gauge') return levelAt(second);
    return name.includes('start_time') ? timeline.epoch + lastEvent : levelAt(second) + (events % 2);
  };
  return seconds.map((scrapedAt, scrapes) => {
    while (second < scrapedAt) {
      second += 1;
      const before = Math.floor(total + 1e-9);
      total += paceAt(second);
      if (Math.floor(total + 1e-9) > before) lastEvent = second;
      if (shape.isDown && kind === 'counter' && second === timeline.to) total = head;
      if (second === -IDLE_SECONDS || second % (shape.stepSeconds ?? 1) === 0) shown = value();
    }
    return isHidden && series.length === 1 && shown === 0 ? Number.NaN : shown + perScrape * scrapes;
  });
}

function courseOf(behaviour: Behaviour, index: number, field: Lever['field'], timeline: Timeline) {
  const { sources, lever, shape, unevenness } = behaviour;
  const { kind } = sources[index]!;
  const isLever = index === lever.source && field === lever.field;
  const usual = isLever ? healthyValue(lever) : lever.state[index]![field];
  const needsLoad = field === 'pace' && kind !== 'trend' && !shape.ignoresLoad;
  // A shape that ignores the load has begun before the system's first second.
  const [from, to] = shape.ignoresLoad ? [-IDLE_SECONDS - 1, Infinity] : [timeline.from, timeline.to];
  return (second: number): number => {
    if (needsLoad && (second <= 0 || second > timeline.loadUntil)) return 0;
    const factor = needsLoad && (!isLever || shape.period <= 1) ? (unevenness?.(second) ?? 1) : 1;
    if (isLever && from < second && second <= to) return shape.at(second - from) * factor;
    return kind === 'timestamp' && field === 'level' ? usual + second : usual * factor;
  };
}
