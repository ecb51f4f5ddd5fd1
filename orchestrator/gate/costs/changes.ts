/** Compares what a request costs on the two sides: CPU time, memory, and the services' own counters. */

import type { Usage } from '../../members/member.ts';
import { compare } from '../../model/comparison.ts';
import { shown } from '../../model/requests/names.ts';
import { sum } from '../../model/statistics.ts';
import { CERTAIN_CHANGE, FIGURES, notableDifference } from '../figures.ts';
import type { Cost, Side } from '../record.ts';
import type { ByService } from './meter.ts';

/** Over all pairs, a smaller difference may be the kernel's rounding or a timer's tick. */
const NOTABLE = { cpu: 0.1, memory: notableDifference(FIGURES.memory.limit!), counter: 20 };
const COUNTERS_MAX = 8;

/** What one side used in one load. */
export interface Bill {
  readonly usage: ByService<Usage> | undefined;
  readonly counters: ByService<ReadonlyMap<string, number>>;
  /** The number of requests by route. */
  readonly requests: ReadonlyMap<string, number>;
}

export type Bills = Readonly<Record<Side, Bill>>;

type Subject = Pick<Cost, 'service' | 'kind' | 'series' | 'route'>;

export function compareCosts(pairs: readonly Bills[]): Cost[] {
  const metered = pairs.filter(({ base, head }) => base.usage && head.usage);
  const ofUsage = keysOf(metered, ({ usage }) => usage!).flatMap((service) => [
    costOf(metered, { service, kind: 'cpu' }, ({ usage }) => usage!.get(service)?.cpuSeconds),
    costOf(metered, { service, kind: 'memory' }, ({ usage }) => usage!.get(service)?.memoryBytes),
  ]);
  const ofCounters = keysOf(pairs, ({ counters }) => counters).flatMap((service) =>
    changedCounters(
      pairs.filter(({ base, head }) => base.counters.has(service) && head.counters.has(service)),
      service,
    ),
  );
  // A counter that rises from nearly nothing says less than one that adds much to each request.
  const growth = ({ base = 0, head = 0 }: Cost) => (head + 1) / (base + 1);
  return [...ofCounters.sort((a, b) => growth(b) - growth(a)).slice(0, COUNTERS_MAX), ...ofUsage];
}

/** Shows each metric in the most telling way that has changed: by route, as a whole, or by series. */
function changedCounters(pairs: readonly Bills[], service: string): Cost[] {
  const routes = keysOf(pairs, ({ requests }) => requests);
  const all = keysOf(pairs, ({ counters }) => counters.get(service)!);
  return [...Map.groupBy(all, (series) => series.split('{')[0]!)].flatMap(([name, family]) => {
    const sumOf = (some: readonly string[], series: string, route?: string) =>
      costOf(pairs, { service, kind: 'counter', series, route }, ({ counters }) =>
        sum(some.map((each) => counters.get(service)!.get(each) ?? 0)),
      );
    // A metric that only one version exports says nothing about the work.
    const exports = (side: Side) =>
      pairs.some((pair) => family.some((each) => pair[side].counters.get(service)!.has(each)));
    if (!exports('base') || !exports('head')) return [];
    const byRoute = Map.groupBy(family, (series) => routeIn(series, routes));
    const ways = [
      [...byRoute].flatMap(([route, some]) => (route === undefined ? [] : [sumOf(some, name, route)])),
      [sumOf(family, name)],
      (byRoute.get(undefined) ?? []).map((series) => sumOf([series], series)),
    ];
    const changed =
      ways.map((costs) => costs.filter(({ hasChanged }) => hasChanged)).find(({ length }) => length > 0) ?? [];
    return changed.map((cost) => ({ ...cost, series: shown(cost.series!) }));
  });
}

/** Returns the one route that a label names, as `/orders/:id` and `orders/<int:id>/` name `GET /orders/#`. */
function routeIn(series: string, routes: readonly string[]): string | undefined {
  const bare = (path: string) => path.replaceAll(/<[^>]*>|\{[^}]*\}|:\w+/g, '#').replace(/^\^?\/?|\/?\$?$/g, '') || '/';
  const words = [...series.matchAll(/="((?:\\.|[^"\\])*)"/g)]
    .flatMap(([, value]) => value!.match(/\S+/g) ?? [])
    .map(bare);
  const method = words.find((word) => /^(GET|HEAD|POST|PUT|PATCH|DELETE)$/i.test(word))?.toUpperCase() ?? '';
  const named = routes.filter((route) => route.includes(method) && words.includes(bare(route.split(' ').at(-1)!)));
  return named.length === 1 ? named[0] : undefined;
}

function costOf(pairs: readonly Bills[], subject: Subject, amountOf: (bill: Bill) => number | undefined): Cost {
  const { kind, route } = subject;
  const unitsOf = ({ requests }: Bill) => {
    if (kind === 'memory') return 1;
    return route === undefined ? sum([...requests.values()]) : (requests.get(route) ?? 0);
  };
  const measure = (bill: Bill) => ({ amount: amountOf(bill), units: unitsOf(bill) });
  const measured = pairs.map(({ base, head }) => [measure(base), measure(head)] as const);
  const { before, after, hasChanged } = compare(measured, { factor: 1 + CERTAIN_CHANGE, least: NOTABLE[kind] });
  return { ...subject, base: before, head: after, hasChanged };
}

function keysOf(pairs: readonly Bills[], mapOf: (bill: Bill) => ReadonlyMap<string, unknown>): string[] {
  return [...new Set(pairs.flatMap(({ base, head }) => [...mapOf(base).keys(), ...mapOf(head).keys()]))];
}
