import type { Chain, Resolution } from './chain.ts';
import { inputsOf } from './inputs.ts';
import { signersOf } from './statements.ts';
import type { Id, Report, Transaction, Vertex } from './types.ts';

/** Reporters by their bits: bit i is the i-th report. */
type Reporters = bigint;

/** An undecided transaction that a report shows. */
interface Shown {
  readonly transaction: Transaction;
  by: Reporters;
}

/**
 * Computes which transactions a checkpoint makes final. The result depends only on the checkpoint's reports and the
 * chain before it, not on anything else that a node knows. The rules are in README.md, "Tier two".
 * @param reports all reports of the checkpoint
 * @param chain is modified: the final transactions are spent in it
 * @param vertexOf returns undefined only for void or settled vertices (`Round.reportsOf` ensures that no other vertex
 *   is missing)
 */
export function resolve(
  reports: readonly Report[],
  chain: Chain,
  stakes: readonly number[],
  vertexOf: (id: Id) => Vertex | undefined,
): Resolution {
  const below = verticesBelow(reports, chain, vertexOf);
  const shown = transactionsShown(reports, chain, below, vertexOf);
  const inputs = inputsShown(shown.values());
  const weigh = weigher(reports, stakes);
  const weights = new Map<Shown, number>();
  for (const each of shown.values()) {
    // A report that shows two rivals counts for neither.
    const twice = inputsOf(each.transaction).reduce((all, name) => all | inputs.get(name)!.twice, 0n);
    weights.set(each, weigh(each.by & ~twice));
  }
  const total = weigh((1n << BigInt(reports.length)) - 1n);
  const byWeight = [...shown.values()].sort(
    (a, b) => weights.get(b)! - weights.get(a)! || (a.transaction.id < b.transaction.id ? -1 : 1),
  );
  const weightOf = (id: Id) => weights.get(shown.get(id)!) ?? 0;
  const forced = [...chain.contested].sort((a, b) => weightOf(b.id) - weightOf(a.id) || (a.id < b.id ? -1 : 1));
  const majority = byWeight.filter((each) => weights.get(each)! * 2 > total).map(({ transaction }) => transaction);
  const final = [];
  for (const transaction of [...majority, ...forced]) {
    if (chain.stateOf(transaction) !== 'open') continue;
    chain.spend(transaction);
    final.push(transaction);
  }
  const open = byWeight.filter(({ transaction }) => chain.stateOf(transaction) === 'open');
  const openInputs = inputsShown(open);
  const contested = open
    .filter(({ transaction }) => inputsOf(transaction).some((name) => openInputs.get(name)!.count > 1))
    .map(({ transaction: { id, account, sequences } }) => ({ id, account, sequences }));
  return { final, contested, settled: settledAmong(below, chain) };
}

/** The latest result of `resolve`. Cores that are simulated together share it: the id of a checkpoint covers everything that the result depends on. */
export class Resolver {
  #last: { readonly checkpoint: Id; readonly resolution: Resolution } | null = null;

  resolve(checkpoint: Id, ...[reports, chain, ...rest]: Parameters<typeof resolve>): Resolution {
    if (this.#last?.checkpoint === checkpoint)
      for (const transaction of this.#last.resolution.final) chain.spend(transaction);
    else this.#last = { checkpoint, resolution: resolve(reports, chain, ...rest) };
    return this.#last.resolution;
  }
}

/** All vertices that the reports show as preferred, parents before their children. */
function verticesBelow(
  reports: readonly Report[],
  chain: Chain,
  vertexOf: (id: Id) => Vertex | undefined,
): Map<Id, Vertex> {
  const below = new Map<Id, Vertex>();
  const entered = new Set<Id>();
  const ahead = reports.flatMap(({ tips }) => tips);
  while (ahead.length > 0) {
    const id = ahead.at(-1)!;
    const vertex = chain.isSettled(id) || below.has(id) ? undefined : vertexOf(id);
    if (vertex === undefined || chain.isVoid(vertex)) ahead.pop();
    else if (entered.has(id)) {
      below.set(id, vertex);
      ahead.pop();
    } else {
      entered.add(id);
      ahead.push(...vertex.parents);
    }
  }
  return below;
}

function transactionsShown(
  reports: readonly Report[],
  chain: Chain,
  below: ReadonlyMap<Id, Vertex>,
  vertexOf: (id: Id) => Vertex | undefined,
): Map<Id, Shown> {
  const shown = new Map<Id, Shown>();
  const show = (transaction: Transaction | undefined, by: Reporters) => {
    if (transaction === undefined || chain.stateOf(transaction) !== 'open') return;
    const known = shown.get(transaction.id);
    if (known === undefined) shown.set(transaction.id, { transaction, by });
    else known.by |= by;
  };
  const byVertex = new Map<Id, Reporters>();
  const add = (id: Id, by: Reporters) => byVertex.set(id, (byVertex.get(id) ?? 0n) | by);
  for (const [i, { tips, loose }] of reports.entries()) {
    const reporter = 1n << BigInt(i);
    for (const tip of tips) add(tip, reporter);
    for (const { vertex, index } of loose) show(vertexOf(vertex)?.transactions[index], reporter);
  }
  for (const [id, { parents, transactions }] of [...below].reverse()) {
    const by = byVertex.get(id)!;
    for (const parent of parents) add(parent, by);
    for (const transaction of transactions) show(transaction, by);
  }
  return shown;
}

/** How often each input is spent: by how many transactions, and by which reporters more than once. */
function inputsShown(shown: Iterable<Shown>): Map<string, { count: number; once: Reporters; twice: Reporters }> {
  const inputs = new Map<string, { count: number; once: Reporters; twice: Reporters }>();
  for (const { transaction, by } of shown)
    for (const name of inputsOf(transaction)) {
      const input = inputs.get(name) ?? { count: 0, once: 0n, twice: 0n };
      input.count += 1;
      input.twice |= input.once & by;
      input.once |= by;
      inputs.set(name, input);
    }
  return inputs;
}

/** Most transactions are shown by the same reporters. */
function weigher(reports: readonly Report[], stakes: readonly number[]): (by: Reporters) => number {
  const known = new Map<Reporters, number>();
  const ofReports = reports.map((report) => signersOf(report).reduce((sum, signer) => sum + stakes[signer]!, 0));
  return (by) => {
    let weight = known.get(by);
    if (weight !== undefined) return weight;
    weight = 0;
    for (const [i, stake] of ofReports.entries()) if ((by >> BigInt(i)) & 1n) weight += stake;
    known.set(by, weight);
    return weight;
  };
}

/** A vertex is settled when its transactions are decided and nothing below it is open. */
function settledAmong(below: ReadonlyMap<Id, Vertex>, chain: Chain): Id[] {
  const settled = new Set<Id>();
  for (const [id, { parents, transactions }] of below) {
    const isDecided = transactions.every((transaction) => chain.stateOf(transaction) === 'spent');
    if (isDecided && parents.every((parent) => settled.has(parent) || !below.has(parent))) settled.add(id);
  }
  return [...settled];
}
