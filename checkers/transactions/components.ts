/**
 * Finds strongly connected components by Tarjan's algorithm, without recursion, along the edges that one kind of cycle
 * may use.
 */
import { type EdgeKind, type Graph, PROCESS, RW } from './graph.ts';
import { NONE } from './steps.ts';

/**
 * Which walks through the graph count. A walk is at a *place*: twice its node, plus 1 if it came by an `rw` edge and
 * may not take another at once. Snapshot isolation forbids exactly the cycles without two `rw` edges in a row (Cerone
 * and Gotsman, 2016), and those are the cycles of places.
 */
export interface Walk {
  /** The last kind of edge that it may take. */
  readonly upTo: EdgeKind;
  readonly avoidsAdjacentRw?: true;
  readonly followsSessions?: true;
}

/** Returns the place to which an edge leads from a place of its source, or `NONE` if the walk may not take it. */
export function placeAfter(graph: Graph, walk: Walk, place: number, edge: number): number {
  const kind = graph.kinds[edge]!;
  if (kind > walk.upTo || (kind === PROCESS && walk.followsSessions === undefined)) return NONE;
  const target = 2 * graph.targets[edge]!;
  if (kind !== RW || walk.avoidsAdjacentRw === undefined) return target;
  const isHub = place >> 1 >= graph.transactions;
  return (place & 1) === 0 || isHub ? target + 1 : NONE;
}

/**
 * Calls `found` with the places of each component, also of those with one place. A component comes after all that it
 * leads to. The array is valid only during the call.
 * @param isLeftOut 1 for each node that no walk enters
 */
export function forEachComponent(
  graph: Graph,
  walk: Walk,
  isLeftOut: Uint8Array,
  found: (places: Int32Array) => void,
): void {
  const { offsets } = graph;
  const column = () => new Int32Array(2 * graph.nodes);
  // A place's number is 0 before its visit, and `DONE` once its component is known.
  const DONE = 2 ** 31 - 1;
  const [numbers, lowest, nextEdges, path, open] = [column(), column(), column(), column(), column()];
  let visited = 0;
  let depth = 0;
  let openCount = 0;
  const enter = (place: number) => {
    numbers[place] = lowest[place] = ++visited;
    nextEdges[place] = offsets[place >> 1]!;
    path[depth++] = open[openCount++] = place;
  };

  for (let root = 0; root < 2 * graph.nodes; root += walk.avoidsAdjacentRw ? 1 : 2) {
    if (numbers[root] === 0 && isLeftOut[root >> 1] === 0) enter(root);
    while (depth > 0) {
      const place = path[depth - 1]!;
      if (nextEdges[place]! < offsets[(place >> 1) + 1]!) {
        const next = placeAfter(graph, walk, place, nextEdges[place]!++);
        if (next === NONE || isLeftOut[next >> 1] === 1) continue;
        if (numbers[next] === 0) enter(next);
        else lowest[place] = Math.min(lowest[place]!, numbers[next]!);
        continue;
      }
      depth--;
      if (lowest[place]! < numbers[place]!) {
        const parent = path[depth - 1]!;
        lowest[parent] = Math.min(lowest[parent]!, lowest[place]!);
        continue;
      }
      const end = openCount;
      do numbers[open[--openCount]!] = DONE;
      while (open[openCount] !== place);
      found(open.subarray(openCount, end));
    }
  }
}
