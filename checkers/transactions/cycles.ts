/**
 * Finds the cycles of the graph, the gravest kind first. Whether there is one of a kind is decided exactly, in linear
 * time, by strongly connected components. Only the search for a *small* one is bounded.
 */
import type { IsolationLevel } from '../../api/claims.ts';
import type { AnomalyType, CycleType, Transaction } from '../types/transactions.ts';
import { forEachComponent, placeAfter, type Walk } from './components.ts';
import { type Graph, type Hop, PROCESS, RW, WR, WW } from './graph.ts';
import { forbids, LEVELS } from './levels.ts';
import { PathFinder } from './paths.ts';
import { NONE } from './steps.ts';

const ANY_EDGE: Walk = { upTo: RW, followsSessions: true };

/** A search for the cycles along a walk. A level that forbids `mildest` forbids all that it finds. */
interface Search {
  readonly walk: Walk;
  readonly mildest: AnomalyType;
  readonly usesRealTime?: true;
}

/** These find, in order: G0; G1c; G-single and G-nonadjacent; G2-item. Each walk includes those before it. */
const BY_DEPENDENCIES = [
  { walk: { upTo: WW }, mildest: 'G0' },
  { walk: { upTo: WR }, mildest: 'G1c' },
  { walk: { upTo: RW, avoidsAdjacentRw: true }, mildest: 'G-nonadjacent' },
  { walk: { upTo: RW }, mildest: 'G2-item' },
] as const satisfies readonly Search[];

/** Short cycles are the usual ones, and cheap to look for from every transaction of a large component. */
const HOPS_MAX_BY_ROUND = [2, 4, Number.POSITIVE_INFINITY];
/**
 * A round may visit this many edges for each edge of its component. All rounds together may visit `SPARE_WORK` more.
 */
const WORK_PER_EDGE = 8;
const SPARE_WORK = 5_000_000;

/** Calls `found` with one cycle for each group of transactions that depend on each other. No two groups overlap. */
export function findCycles(
  graph: Graph,
  transactions: readonly Transaction[],
  level: IsolationLevel,
  found: (cycle: Hop[]) => void,
): void {
  const finder = new PathFinder(graph);
  const isOnNoCycle = new Uint8Array(graph.nodes).fill(1);
  forEachComponent(graph, ANY_EDGE, new Uint8Array(graph.nodes), (places) => {
    if (places.length > 1) for (const place of places) isOnNoCycle[place >> 1] = 0;
  });
  const isReported = new Uint8Array(graph.nodes);
  const isMember = new Uint8Array(2 * graph.nodes);
  for (const { walk, usesRealTime } of searchesAt(level)) {
    if (usesRealTime) findRealTimeCycles({ graph, finder, walk, transactions }, isReported, found);
    if (usesRealTime || !isOnNoCycle.includes(0)) continue;
    const isLeftOut = isOnNoCycle.map((isFree, node) => isFree | isReported[node]!);
    forEachComponent(graph, walk, isLeftOut, (places) => {
      if (places.length === 1) return;
      for (const place of places) isMember[place] = 1;
      found(smallestCycle(graph, finder, walk, places, (place) => isMember[place] === 1));
      for (const place of places) {
        isMember[place] = 0;
        if (place >> 1 < graph.transactions) isReported[place >> 1] = 1;
      }
    });
  }
}

/**
 * Lists the searches for what the level forbids first, because a transaction is reported only once, and an allowed
 * cycle must not hide a forbidden one. In both parts, a search with real time comes after those along the same walk.
 */
function searchesAt(level: IsolationLevel): Search[] {
  const withOrder = (order: 'process' | 'realtime') =>
    BY_DEPENDENCIES.map(
      ({ walk, mildest }): Search => ({
        walk: { ...walk, followsSessions: true },
        mildest: `${mildest}-${order}`,
        ...(order === 'realtime' && { usesRealTime: true }),
      }),
    );
  const untimed = [...BY_DEPENDENCIES, ...(LEVELS[level].order === 'none' ? [] : withOrder('process'))];
  const timed = withOrder('realtime');
  const part = (isForbidden: boolean) => {
    const belongs = ({ mildest }: Search) => forbids(level, mildest) === isForbidden;
    return [...untimed.filter(belongs), ...timed.filter(belongs).slice(-1)];
  };
  return [...part(true), ...part(false)];
}

export function classifyCycle(cycle: readonly Hop[]): AnomalyType {
  const type = classifyByDependencies(cycle);
  if (cycle.some(({ kind }) => kind === 'realtime')) return `${type}-realtime`;
  return cycle.some(({ kind }) => kind === PROCESS) ? `${type}-process` : type;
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

interface TimedSearch {
  readonly graph: Graph;
  readonly finder: PathFinder;
  readonly walk: Walk;
  readonly transactions: readonly Transaction[];
}

/**
 * Real time is an interval order: of two such edges a → b and c → d, a → d or c → b is one, too. So if there is a cycle
 * with such edges, there is one with exactly one: a path from a transaction to another that had ended before it began.
 * Such an edge is no `rw`, so the shorter cycle has no more of those in a row.
 * @param isReported 1 for enough transactions that the others have no cycle along the walk; those found here are added
 */
function findRealTimeCycles(
  { graph, finder, walk, transactions }: TimedSearch,
  isReported: Uint8Array,
  found: (cycle: Hop[]) => void,
): void {
  const endOf = (node: number): number => {
    const transaction = transactions[node];
    if (transaction?.outcome !== 'ok' || transaction.end === null) return Number.POSITIVE_INFINITY;
    return Math.max(transaction.start, transaction.end);
  };
  // For each place, the earliest end of all transactions that it leads to.
  const earliestEnds = new Float64Array(2 * graph.nodes).fill(Number.POSITIVE_INFINITY);
  const late: number[] = [];
  forEachComponent(graph, walk, isReported, (places) => {
    const place = places[0]!;
    const node = place >> 1;
    let earliest = endOf(node);
    for (let edge = graph.offsets[node]!; edge < graph.offsets[node + 1]!; edge++) {
      const next = placeAfter(graph, walk, place, edge);
      if (next !== NONE) earliest = Math.min(earliest, earliestEnds[next]!);
    }
    earliestEnds[place] = earliest;
    if (place === 2 * node && node < graph.transactions && earliest < transactions[node]!.start) late.push(node);
  });

  const workMax = workLimit(finder, graph.targets.length);
  for (const node of late) {
    if (finder.work > workMax) return;
    const { start } = transactions[node]!;
    const path = finder.shortest({
      walk,
      start: 2 * node,
      hopsMax: Number.POSITIVE_INFINITY,
      mayEnter: (place) => earliestEnds[place]! < start && isReported[place >> 1] === 0,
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
    for (const { source } of cycle) isReported[source] = 1;
    found(cycle);
  }
}
