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
}

export class Breakdown {
  readonly #routes = new Map<string, { route: Route; tally: RequestTally; failures: Failures[] }>();

  add({ kind: protocol, tags, tally, from, to }: Batch<Protocol>): void {
    const route = routeOf(protocol, tags);
    const key = JSON.stringify(route);
    const entry = this.#routes.get(key) ?? { route, tally: new RequestTally(), failures: [] };
    this.#routes.set(key, entry);
    entry.tally.add(tally);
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

type Counts = Pick<RouteRow, 'tally' | 'failures'>;

export function sumOf(rows: readonly Counts[]): Counts {
  const tally = new RequestTally();
  for (const row of rows) tally.add(row.tally);
  return { tally, failures: byError(rows.flatMap(({ failures }) => failures)) };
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
