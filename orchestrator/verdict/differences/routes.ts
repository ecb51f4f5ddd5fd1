/** Turns the timeline into signals: the requests, errors and latency of each route. Pure. */

import { shown } from '../../model/requests/names.ts';
import type { Timeline } from '../../model/timeline/timeline.ts';
import type { Cells, Signal } from './signal.ts';

export interface RouteSignals {
  readonly served: Signal;
  readonly failed: Signal;
  /** The mean time of the requests in each cell. */
  readonly latency: Signal;
}

export function routeSignals(timeline: Timeline | undefined, cells: Cells): RouteSignals[] {
  const { routes = [], seconds = [] } = timeline ?? {};
  const kind = routes.some((route) => route.kind === 'request') ? 'request' : 'iteration';
  const byName = Map.groupBy(
    routes.filter((route) => route.kind === kind),
    ({ name }) => name,
  );
  return [...byName].map(([name, same]) => {
    const sums = Array.from({ length: cells.count }, () => ({ served: 0, failed: 0, timed: 0, seconds: 0 }));
    const spread = (from: number, to: number, field: keyof (typeof sums)[number], amount: number) => {
      for (let cell = cells.at(from); cell < cells.count && cells.edges[cell]! < to; cell++) {
        const overlap = Math.min(to, cells.edges[cell + 1]!) - Math.max(from, cells.edges[cell]!);
        sums[cell]![field] += (amount * overlap) / (to - from);
      }
    };
    for (const { from, to, routes: all } of seconds)
      for (const { served, started, durations, firstBadAt } of same.flatMap((route) => all.get(route) ?? [])) {
        spread(from, to, 'served', served);
        spread(Math.min(firstBadAt, to - 1), to, 'failed', started - served);
        spread(from, to, 'timed', durations.timed);
        spread(from, to, 'seconds', durations.seconds);
      }
    const common = { source: 'route', owner: shown(name), unit: 'count/s' } as const;
    const latencies = sums.map(({ timed, seconds }) => (seconds > 0 ? seconds / timed : Number.NaN));
    return {
      served: { ...common, title: 'served requests', values: sums.map(({ served }) => served) },
      failed: { ...common, title: 'failed requests', isError: true, values: sums.map(({ failed }) => failed) },
      latency: { ...common, title: 'latency', unit: 'seconds', values: latencies },
    };
  });
}
