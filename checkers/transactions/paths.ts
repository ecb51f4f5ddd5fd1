/** Breadth-first search for the shortest path between transactions. */
import { placeAfter, type Walk } from './components.ts';
import { type EdgeKind, type Graph, type Hop, RW } from './graph.ts';
import { NONE } from './steps.ts';

export interface PathQuery {
  readonly walk: Walk;
  /** A place, as `Walk` defines it. */
  readonly start: number;
  readonly hopsMax: number;
  /** Whether only the first hop may be an `rw` edge. */
  readonly hasSingleRw?: boolean;
  mayEnter(place: number): boolean;
  isGoal(place: number): boolean;
}

export class PathFinder {
  /** The number of edges that all searches have visited. Callers bound their work by it. */
  work = 0;
  readonly #graph: Graph;
  #search = 0;
  /** For each place: the last search that reached it, and from which place by which edge. */
  readonly #reachedIn: Int32Array;
  readonly #parents: Int32Array;
  readonly #edges: Int32Array;

  constructor(graph: Graph) {
    this.#graph = graph;
    this.#reachedIn = new Int32Array(2 * graph.nodes);
    this.#parents = new Int32Array(2 * graph.nodes);
    this.#edges = new Int32Array(2 * graph.nodes);
  }

  /** Returns the shortest path of at least one hop to a goal, or null if there is none. */
  shortest(query: PathQuery): Hop[] | null {
    this.#search++;
    let frontier = [query.start];
    for (let hops = 1; hops <= query.hopsMax && frontier.length > 0; hops++) {
      const next: number[] = [];
      const mayTakeRw = hops === 1 || !query.hasSingleRw;
      for (const place of frontier) {
        const goal = this.#expand(query, place, mayTakeRw, next);
        if (goal !== NONE) return this.#pathTo(goal, hops);
      }
      frontier = next;
    }
    return null;
  }

  /** Adds the new places one hop away to `reached`. Returns a goal if it meets one. */
  #expand(query: PathQuery, place: number, mayTakeRw: boolean, reached: number[]): number {
    const graph = this.#graph;
    for (let edge = graph.offsets[place >> 1]!; edge < graph.offsets[(place >> 1) + 1]!; edge++) {
      this.work++;
      if (graph.kinds[edge] === RW && !mayTakeRw) break;
      const next = placeAfter(graph, query.walk, place, edge);
      if (next === NONE || this.#reachedIn[next] === this.#search || !query.mayEnter(next)) continue;
      this.#reachedIn[next] = this.#search;
      this.#parents[next] = place;
      this.#edges[next] = edge;
      if (next >> 1 >= graph.transactions) {
        const goal = this.#expand(query, next, mayTakeRw, reached);
        if (goal !== NONE) return goal;
      } else if (query.isGoal(next)) return next;
      else reached.push(next);
    }
    return NONE;
  }

  #pathTo(goal: number, hops: number): Hop[] {
    const { transactions, kinds, sourceSteps, targetSteps } = this.#graph;
    const path: Hop[] = [];
    for (let place = goal; path.length < hops;) {
      const parent = this.#parents[place]!;
      const entered = parent >> 1 >= transactions ? parent : place;
      const source = this.#parents[entered]!;
      path.push({
        source: source >> 1,
        target: place >> 1,
        kind: kinds[this.#edges[place]!] as EdgeKind,
        sourceStep: sourceSteps[this.#edges[entered]!]!,
        targetStep: targetSteps[this.#edges[place]!]!,
      });
      place = source;
    }
    return path.reverse();
  }
}
