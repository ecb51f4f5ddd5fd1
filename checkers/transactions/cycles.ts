/**
 * Finds the cycles of the graph, the gravest kind first. Whether there is one of a kind is decided exactly, in linear
 * time, by strongly connected components. Only the search for a *small* one is bounded.
 */
import type { AnomalyType, CycleType, Transaction } from '../types/transactions.ts';
import { forEachComponent, type Walk } from './components.ts';
import { type Graph, type Hop, RW, WR, WW } from './graph.ts';
import { PathFinder } from './paths.ts';
import { NONE } from './steps.ts';

const ANY_EDGE: Walk = { upTo: RW };
/**
 * These walks find, in order: G0; G1c; G-single and G-nonadjacent; G2-item. A level that forbids the cycles of one also
 * forbids those before it.
 */
const WALKS: readonly Walk[] = [{ upTo: WW }, { upTo: WR }, { upTo: RW, avoidsAdjacentRw: true }, ANY_EDGE];

/** Short cycles are the usual ones, and cheap to look for from every transaction of a large component. */
const HOPS_MAX_BY_ROUND = [2, 4, Number.POSITIVE_INFINITY];
/**
 * A round may visit this many edges for each edge of its component. All rounds together may visit `SPARE_WORK` more.
 */
const WORK_PER_EDGE = 8;
const SPARE_WORK = 5_000_000;

/** Calls `found` with one cycle for each group of transactions that depend on each other. No two groups overlap. */
export function findCycles(graph: Graph, transactions: readonly Transaction[], found: (cycle: Hop[]) => void): void {
  const finder = new PathFinder(graph);
  const isOnNoCycle = new Uint8Array(graph.nodes).fill(1);
  forEachComponent(graph, ANY_EDGE, new Uint8Array(graph.nodes), (places) => {
    if (places.length > 1) for (const place of places) isOnNoCycle[place >> 1] = 0;
  });
  const isReported = new Uint8Array(graph.nodes);
  const isLeftOut = isOnNoCycle.slice();
  const isMember = new Uint8Array(2 * graph.nodes);
  for (const walk of isOnNoCycle.includes(0) ? WALKS : []) {
    forEachComponent(graph, walk, isLeftOut.slice(), (places) => {
      if (places.length === 1) return;
      for (const place of places) isMember[place] = 1;
      found(smallestCycle(graph, finder, walk, places, (place) => isMember[place] === 1));
      for (const place of places) {
        isMember[place] = 0;
        if (place >> 1 < graph.transactions) isLeftOut[place >> 1] = isReported[place >> 1] = 1;
      }
    });
  }
  findRealTimeCycles(graph, finder, transactions, isReported, found);
}

export function classifyCycle(cycle: readonly Hop[]): AnomalyType {
  const type = classifyByDependencies(cycle);
  return cycle.some(({ kind }) => kind === 'realtime') ? `${type}-realtime` : type;
}

function classifyByDependencies(cycle: readonly Hop[]): CycleType {
  const rwCount = cycle.filter(({ kind }) => kind === RW).length;
  if (rwCount === 0) return cycle.some(({ kind }) => kind === WR) ? 'G1c' : 'G0';
  if (rwCount === 1) return 'G-single';
  return cycle.some(({ kind }, index) => kind === RW && cycle.at(index - 1)!.kind === RW) ? 'G2-item' : 'G-nonadjacent';
}

/**
 * Returns the smallest cycle of a component that a bounded search finds. It prefers one with a single `rw` edge, which
 * is easier to understand.
 */
function smallestCycle(
  graph: Graph,
  finder: PathFinder,
  walk: Walk,
  places: Int32Array,
  mayEnter: (place: number) => boolean,
): Hop[] {
  const starts = places.filter((place) => place >> 1 < graph.transactions).sort();
  const edges = places.reduce((sum, place) => sum + graph.offsets[(place >> 1) + 1]! - graph.offsets[place >> 1]!, 0);
  const search = (hasSingleRw: boolean): Hop[] | null => {
    let best: Hop[] | null = null;
    for (const roundHopsMax of HOPS_MAX_BY_ROUND) {
      const workMax = workLimit(finder, edges);
      for (const start of starts) {
        const hopsMax = Math.min(roundHopsMax, (best?.length ?? Number.POSITIVE_INFINITY) - 1);
        if (hopsMax < 2 || finder.work > workMax) break;
        const isGoal = (place: number) => place === start;
        best = finder.shortest({ walk, start, hopsMax, hasSingleRw, mayEnter, isGoal }) ?? best;
      }
      if (best !== null) break;
    }
    return best;
  };
  // The last round's first search has no bound, and every place of a component is on a cycle.
  return walk.avoidsAdjacentRw ? withoutRepeats(search(true) ?? search(false)!) : search(false)!;
}

function workLimit(finder: PathFinder, edges: number): number {
  return finder.work + WORK_PER_EDGE * edges + Math.max(0, SPARE_WORK - finder.work) / 8;
}

/**
 * Reduces a closed walk to a cycle. A walk that passes a transaction twice consists of two cycles, and one of them also
 * has no two `rw` edges in a row.
 */
export function withoutRepeats(closedWalk: readonly Hop[]): Hop[] {
  const path: Hop[] = [];
  const leftAt = new Map<number, number>();
  for (const hop of closedWalk) {
    leftAt.set(hop.source, path.length);
    path.push(hop);
    const begin = leftAt.get(hop.target);
    if (begin === undefined) continue;
    const loop = path.splice(begin);
    if (loop[0]!.kind !== RW || hop.kind !== RW) return loop;
    for (const { source } of loop) leftAt.delete(source);
  }
  throw new Error('a closed walk has two rw edges in a row');
}

/**
 * Real time is an interval order: of two such edges a → b and c → d, a → d or c → b is one, too. So if there is a cycle
 * with such edges, there is one with exactly one: a path from a transaction to another that had ended before it began.
 * @param isLeftOut 1 for enough transactions that the others have no cycle
 */
function findRealTimeCycles(
  graph: Graph,
  finder: PathFinder,
  transactions: readonly Transaction[],
  isLeftOut: Uint8Array,
  found: (cycle: Hop[]) => void,
): void {
  const endOf = (node: number): number => {
    const transaction = transactions[node];
    if (transaction?.outcome !== 'ok' || transaction.end === null) return Number.POSITIVE_INFINITY;
    return Math.max(transaction.start, transaction.end);
  };
  // For each node, the earliest end of all transactions that it leads to.
  const earliestEnds = new Float64Array(graph.nodes).fill(Number.POSITIVE_INFINITY);
  const late: number[] = [];
  forEachComponent(graph, ANY_EDGE, isLeftOut, (places) => {
    const node = places[0]! >> 1;
    let earliest = endOf(node);
    for (let edge = graph.offsets[node]!; edge < graph.offsets[node + 1]!; edge++)
      earliest = Math.min(earliest, earliestEnds[graph.targets[edge]!]!);
    earliestEnds[node] = earliest;
    if (node < graph.transactions && earliest < transactions[node]!.start) late.push(node);
  });

  const workMax = workLimit(finder, graph.targets.length);
  const isOnCycle = new Uint8Array(graph.nodes);
  for (const node of late) {
    if (finder.work > workMax) return;
    const { start } = transactions[node]!;
    const path = finder.shortest({
      walk: ANY_EDGE,
      start: 2 * node,
      hopsMax: Number.POSITIVE_INFINITY,
      mayEnter: (place) => earliestEnds[place >> 1]! < start && isOnCycle[place >> 1] === 0,
      isGoal: (place) => endOf(place >> 1) < start,
    });
    if (path === null) continue;
    const back: Hop = {
      source: path.at(-1)!.target,
      target: node,
      kind: 'realtime',
      sourceStep: NONE,
      targetStep: NONE,
    };
    const cycle = [back, ...path];
    for (const { source } of cycle) isOnCycle[source] = 1;
    found(cycle);
  }
}
