/** Gives the routes of both sides the same names in all loads of a gate. */

import { type Route, routeNames } from '../../model/requests/names.ts';
import type { RouteTrial } from '../record.ts';
import { geometricMean, type LoadResult, quantile } from './load_result.ts';
import type { RouteSamples } from './samples.ts';
import { FIXED_SECONDS_MAX } from './shapes.ts';

/** With more names than this, the script puts ids into the names of its requests or groups. */
const NAMES_MAX = 100;
/** The answers that a trial should have of a typical route. */
const ANSWERS_WANTED = 200;
/** A script that times its operations in whole milliseconds gives zeros, which have no logarithm. */
const LATENCY_MS_MIN = 0.05;

export type NamedRoutes = ReadonlyMap<string, Omit<RouteSamples, 'route'>>;

export class RouteNames {
  readonly #seen = new Map<string, Route>();
  readonly #written: ReadonlySet<string>;

  /** @param texts the script's strings. A word that they have after a slash is no id. */
  constructor(texts: string) {
    this.#written = new Set(texts.match(/(?<=\/)[\w.-]+/g));
  }

  /** Returns the routes of each of these loads. */
  of(results: readonly LoadResult[]): NamedRoutes[] {
    // The library retries requests, so only its operations count.
    const lists = results.map(({ samples, summary }) =>
      [...(samples?.routes ?? [])].filter(([, { isOperation }]) => isOperation || !summary.usesLibrary),
    );
    for (const [key, { route }] of lists.flat()) this.#seen.set(key, route);
    const names = this.#names();
    return lists.map((list) => {
      const byName = Map.groupBy(list, ([key]) => names.get(key)!);
      return new Map([...byName].map(([name, some]) => [name, merged(some.map(([, samples]) => samples))]));
    });
  }

  #names(): Map<string, string> {
    const routes = [...this.#seen.values()];
    // The routes of the first service keep their names if the script calls another one later.
    const first = routes.find(({ host }) => host !== '')?.host;
    const plain = routeNames(
      routes,
      (host) => host === first,
      (word) => this.#written.has(word),
    );
    const names = routes.map(({ group }, index) => (group === '' ? plain[index]! : `${group} › ${plain[index]}`));
    const hasIds = new Set(names).size > NAMES_MAX;
    const withoutIds = (name: string) =>
      name.replaceAll(/[\w.-]+/g, (word) => (/\d/.test(word) && !this.#written.has(word) ? '#' : word));
    return new Map(
      [...this.#seen.keys()].map((key, index) => [key, hasIds ? withoutIds(names[index]!) : names[index]!]),
    );
  }
}

function merged(some: readonly RouteSamples[]): Omit<RouteSamples, 'route'> {
  return {
    isOperation: some[0]!.isOperation,
    all: some.reduce((sum, { all }) => sum + all, 0),
    failed: some.reduce((sum, { failed }) => sum + failed, 0),
    status: some.findLast(({ status }) => status !== undefined)?.status,
    latenciesMs: some.flatMap(({ latenciesMs }) => latenciesMs).map((ms) => Math.max(ms, LATENCY_MS_MIN)),
  };
}

export function routeFigures(routes: NamedRoutes): Record<string, RouteTrial> {
  const answered = [...routes].filter(([, { latenciesMs }]) => latenciesMs.length > 0);
  return Object.fromEntries(
    answered.map(([name, { latenciesMs }]) => [
      name,
      { count: latenciesMs.length, seconds: geometricMean(latenciesMs) / 1000 },
    ]),
  );
}

export function slowdownOfShared(base: NamedRoutes, head: NamedRoutes): number {
  const before = routeFigures(base);
  const shared = Object.entries(routeFigures(head)).filter(([name]) => name in before);
  return geometricMean(shared.map(([name, { seconds }]) => seconds / before[name]!.seconds));
}

/** Returns for how long the fixed rate should last, judging by the routes of a load with that many iterations. */
export function secondsForRoutes(routes: NamedRoutes, iterations: number, ratePerSecond: number): number {
  if (routes.size < 2) return 0;
  const counts = [...routes.values()].map(({ all }) => all).sort((a, b) => a - b);
  // Each side has the turn for half of the time.
  const perSecond = (ratePerSecond / 2) * (quantile(counts, 0.5) / iterations);
  return Math.min(FIXED_SECONDS_MAX, Math.ceil(ANSWERS_WANTED / perSecond));
}
