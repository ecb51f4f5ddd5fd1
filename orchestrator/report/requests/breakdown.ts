/** Adds up a script's requests by route and by error. */
import type { Batch, Protocol } from '../../model/requests/batch.ts';
import { type Route, routeNames, routeOf } from '../../model/requests/names.ts';
import { RequestTally } from '../../model/requests/tally.ts';
import type { Span } from '../../model/verdict.ts';
import { errorName } from './errors.ts';

/** The requests of one route that failed with one error, from the first to the last. */
export interface Failures extends Span {
  readonly error: string;
  readonly count: number;
}

export interface RouteRow {
  readonly protocol: Protocol;
  readonly name: string;
  readonly group: string;
  readonly tally: RequestTally;
  /** The most frequent error comes first. */
  readonly failures: readonly Failures[];
  /** The requests in each of the periods that the caller tells apart. */
  readonly periods: readonly RequestTally[];
}

export class Breakdown {
  readonly #routes = new Map<string, { route: Route; failures: Failures[] } & Pick<RouteRow, 'tally' | 'periods'>>();

  /** @param shares the part of the batch that belongs to each period */
  add({ kind: protocol, tags, tally, from, to }: Batch<Protocol>, shares: readonly number[] = []): void {
    const route = routeOf(protocol, tags);
    const key = JSON.stringify(route);
    if (!this.#routes.has(key))
      this.#routes.set(key, { route, tally: new RequestTally(), failures: [], periods: shares.map(emptyTally) });
    const entry = this.#routes.get(key)!;
    entry.tally.add(tally);
    for (const [period, share] of shares.entries()) if (share > 0) entry.periods[period]!.add(tally, share);
    if (tally.failed === 0) return;
    entry.failures = byError([...entry.failures, { error: errorName(protocol, tags), count: tally.failed, from, to }]);
  }

  /** Returns a row for each name and group: those with the most failures first, then the slowest. */
  rows(isNode: (host: string) => boolean): RouteRow[] {
    const entries = [...this.#routes.values()];
    const routes = entries.map(({ route }) => route);
    const names = routeNames(routes, isNode);
    const named = entries.map((entry, place) => ({ ...entry, name: names[place]!, group: entry.route.group }));
    const rows = [...Map.groupBy(named, ({ name, group }) => `${name}\n${group}`).values()].map((some) => {
      const { name, group, route } = some[0]!;
      const sum = sumOf(some);
      return { protocol: route.protocol, name, group, ...sum, p95: sum.tally.quantile(0.95) ?? 0 };
    });
    return rows.sort((a, b) => b.tally.failed - a.tally.failed || b.p95 - a.p95);
  }
}

type Counts = Pick<RouteRow, 'tally' | 'failures' | 'periods'>;

const emptyTally = () => new RequestTally();

export function sumOf(rows: readonly Counts[]): Counts {
  const tally = emptyTally();
  const periods = rows[0]?.periods.map(emptyTally) ?? [];
  for (const row of rows) {
    tally.add(row.tally);
    for (const [place, period] of periods.entries()) period.add(row.periods[place]!);
  }
  return { tally, periods, failures: byError(rows.flatMap(({ failures }) => failures)) };
}

function byError(failures: readonly Failures[]): Failures[] {
  const joined = (one: Failures, other: Failures): Failures => ({
    error: one.error,
    count: one.count + other.count,
    from: Math.min(one.from, other.from),
    to: Math.max(one.to, other.to),
  });
  const sums = [...Map.groupBy(failures, ({ error }) => error).values()].map((some) => some.reduce(joined));
  return sums.sort((a, b) => b.count - a.count);
}
