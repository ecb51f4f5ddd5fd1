/**
 * Derives Adya's dependencies between committed transactions from the order of each list. Every edge stands for a path
 * in the true graph that has no more `rw` edges than it, so a cycle here is one in the database.
 */
import type { Cases } from './cases.ts';
import { type Graph, GraphBuilder, RW, WR, WW } from './graph.ts';
import type { Succession } from './sessions.ts';
import { NONE, type Steps } from './steps.ts';
import type { Versions } from './versions.ts';
import type { Words } from './words.ts';

interface Known {
  readonly steps: Steps;
  readonly versions: Versions;
  readonly cases: Cases;
  readonly words: Words;
}

/** Builds the graph of dependencies, and adds the lost updates to `cases`. */
export function buildGraph(known: Known, successions: readonly Succession[]): Graph {
  const { steps, versions } = known;
  const graph = new GraphBuilder(steps.owners, steps.transactions.length);
  for (const [earlier, later] of successions) graph.addSuccession(earlier, later);
  for (const [key, order] of versions.orders.entries()) {
    const ofKey = steps.ofKey(key);
    const reads = ofKey.filter((step) => versions.lengthSeen[step] !== NONE);
    for (const read of reads) if (versions.lastSeen[read] !== NONE) graph.add(WR, versions.lastSeen[read]!, read);
    if (order === null) continue;

    const appends = ofKey.filter(
      (step) => steps.isAppend(step) && versions.isCommitted[steps.owners[step]!] === 1 && versions.isLost[step] === 0,
    );
    for (let position = 1; position < order.length; position++) graph.add(WW, order[position - 1]!, order[position]!);
    // An intermediate state is no version, so nothing replaces it.
    const ofVersions = reads.filter((read) => (versions.laterOwn[versions.lastSeen[read]!] ?? NONE) === NONE);
    for (const read of ofVersions) {
      const next = order[versions.lengthSeen[read]!];
      if (next !== undefined) graph.add(RW, read, next);
    }
    const readsOfAll = ofVersions.filter((read) => versions.lengthSeen[read] === order.length);
    addUnread(graph, known, order, appends, readsOfAll);
    findLostUpdates(known, appends, ofVersions);
  }
  return graph.build();
}

/**
 * Adds the edges of the appends that nobody read. They come after all appends that were read, in an unknown order, and
 * every read has missed them.
 */
function addUnread(
  graph: GraphBuilder,
  { steps: { owners }, versions: { positions } }: Known,
  order: readonly number[],
  appends: Int32Array,
  readsOfAll: Int32Array,
): void {
  const unread = new Map<number, number>();
  for (const append of appends)
    if (positions[append] === NONE && !unread.has(owners[append]!)) unread.set(owners[append]!, append);
  if (unread.size === 0) return;
  const hub = graph.hub();
  for (const append of unread.values()) {
    if (order.length > 0) graph.add(WW, order.at(-1)!, append);
    graph.add(RW, hub, append);
  }
  // The hub would lead a reader that also appends back to itself. The first such reader gets edges of its own.
  // Any further one is a lost update, and one edge closes its cycle.
  let updater = NONE;
  for (const read of readsOfAll) {
    if (!unread.has(owners[read]!)) graph.add(RW, read, hub);
    else if (updater !== NONE) graph.add(RW, read, unread.get(updater)!);
    else {
      updater = owners[read]!;
      for (const append of unread.values()) graph.add(RW, read, append);
    }
  }
}

/** @param reads those before their transaction's own appends */
function findLostUpdates({ steps: { owners }, versions, cases, words }: Known, appends: Int32Array, reads: Int32Array) {
  const writers = new Set(appends.map((append) => owners[append]!));
  const firstByLength = new Map<number, number>();
  for (const read of reads) {
    // Only the first read of each writer counts.
    if (!writers.delete(owners[read]!)) continue;
    const first = firstByLength.get(versions.lengthSeen[read]!);
    if (first === undefined) firstByLength.set(versions.lengthSeen[read]!, read);
    else cases.add('lost-update', owners[read]!, () => words.lostUpdate(first, read));
  }
}
