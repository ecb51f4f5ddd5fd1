/**
 * The kinds of operation of a workload that a connection offers, and a scenario's choice among them. Pure. `calls` are
 * the connection's methods as the bridge lists them, such as `write` and `writes.batch`.
 */
import type { Chosen, Workload } from './workload.ts';

/** Weights by the name of a kind. */
export type Mix = Readonly<Record<string, number>>;

export interface Choice extends Chosen {
  readonly weight: number;
}

/** The groups of a connection's further ways, by the method whose work they do. */
export const WAYS: Readonly<Record<string, string>> = { write: 'writes', read: 'reads' };

/** Whether the workload can run with its own mix. */
export function isOffered(workload: Workload, calls: readonly string[]): boolean {
  const used = Object.values(workload.kinds).flatMap(({ method, weight }) => (weight > 0 ? method : []));
  return [...workload.needs, ...used].every((method) => calls.includes(method));
}

/** The names that a `mix` may have. A further way goes by its own name, or as `writes.NAME` if that has two meanings. */
export function kindsOffered(workload: Workload, calls: readonly string[]): string[] {
  const own = Object.entries(workload.kinds).flatMap(([name, { method }]) => (calls.includes(method) ? name : []));
  const ways = waysOf(workload, calls).map(({ method }) =>
    kindNamed(workload, shortName(method), calls)?.method === method ? shortName(method) : method,
  );
  return [...own, ...ways];
}

/** What a name in a `mix` stands for; undefined if for nothing, or for two ways. The connection may lack the method. */
export function kindNamed(workload: Workload, name: string, calls: readonly string[]): Chosen | undefined {
  if (Object.keys(workload.kinds).includes(name)) return { kind: name, method: workload.kinds[name]!.method };
  const ways = waysOf(workload, calls).filter(({ method }) => method === name || shortName(method) === name);
  return ways.length === 1 ? ways[0] : undefined;
}

/** The share of reads in the workload's own mix. */
export function ownReadShare({ kinds }: Workload): number {
  const all = Object.values(kinds);
  return sumOf(all.filter(({ isRead }) => isRead)) / sumOf(all);
}

/** The workload's own mix, with the weights changed so that reads have this share. */
export function ownMix(workload: Workload, readShare = ownReadShare(workload)): Mix {
  const own = ownReadShare(workload);
  const weights = Object.entries(workload.kinds).map(([name, { weight, isRead }]) => {
    const factor = isRead ? readShare / own : (1 - readShare) / (1 - own);
    return [name, weight === 0 ? 0 : weight * factor];
  });
  return Object.fromEntries(weights);
}

/** The kinds that have a weight. @throws Error for a name that stands for nothing */
export function choicesOf(workload: Workload, mix: Mix, calls: readonly string[]): Choice[] {
  return Object.entries(mix).flatMap(([name, weight]) => {
    if (weight === 0) return [];
    const chosen = kindNamed(workload, name, calls);
    if (chosen === undefined) throw new Error(`the workload ${workload.name} has no operation "${name}"`);
    return { ...chosen, weight };
  });
}

/** One of the choices, by their weights. @param draw uniform in [0, 1) */
export function choose(choices: readonly Choice[], draw: number): Chosen {
  let rest = draw * sumOf(choices);
  for (const choice of choices) {
    rest -= choice.weight;
    if (rest < 0) return choice;
  }
  return choices.at(-1)!;
}

function waysOf({ kinds }: Workload, calls: readonly string[]): Chosen[] {
  return Object.entries(kinds).flatMap(([kind, { method }]) =>
    calls.filter((call) => call.startsWith(`${WAYS[method]}.`)).map((way) => ({ kind, method: way })),
  );
}

function shortName(way: string): string {
  return way.slice(way.indexOf('.') + 1);
}

function sumOf(weighted: readonly { readonly weight: number }[]): number {
  return weighted.reduce((sum, { weight }) => sum + weight, 0);
}
