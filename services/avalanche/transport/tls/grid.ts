/** Each node may cost its process so many peers, of 0.35 MB each, before connections to all are too dear. */
export const MESH_MAX_PER_NODE = 256;

/** The most processes that all connect to each other, unless `--mesh-max` says otherwise. */
export function defaultMeshMax(hostNodes: number): number {
  return MESH_MAX_PER_NODE * hostNodes;
}

/**
 * The processes in about √P rows and columns. Those of one row or one column are neighbours. Any two others have one or
 * two neighbours in common. The rows are the groups of `relay/groups.ts`, so a relay and its members are neighbours.
 */
export class Grid {
  readonly #processes: number;
  readonly #columns: number;

  constructor(processes: number) {
    this.#processes = processes;
    this.#columns = Math.ceil(Math.sqrt(processes));
  }

  get neighboursMax(): number {
    return this.#columns + Math.ceil(this.#processes / this.#columns) - 2;
  }

  areNeighbours(a: number, b: number): boolean {
    return this.#columnOf(a) === this.#columnOf(b) || a - this.#columnOf(a) === b - this.#columnOf(b);
  }

  /** The common neighbours of two processes, unless they are neighbours themselves. The first is in the row of `to`, so that frames to one row share a write. */
  forwarders(from: number, to: number): number[] {
    if (this.areNeighbours(from, to)) return [];
    const shift = this.#columnOf(from) - this.#columnOf(to);
    return [to + shift, from - shift].filter((each) => each < this.#processes);
  }

  #columnOf(process: number): number {
    return process % this.#columns;
  }
}
