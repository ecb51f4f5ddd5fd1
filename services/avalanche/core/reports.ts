import type { Graph } from './graph.ts';
import { signersOf } from './statements.ts';
import type { Checkpoint, Id, NodeIndex, Report } from './types.ts';

type Vertices = Pick<Graph, 'isKnown'>;

/** The reports of one height. One is complete when all that it shows is here; that stays here for the whole round. */
export class Reports {
  readonly #graph: Vertices;
  readonly #received: Report[] = [];
  /** Has the first `#indexed` of those. Nothing is looked up before a proposal comes, and many are entered faster at once. */
  readonly #byId = new Map<Id, Report>();
  #indexed = 0;
  /** For each report that was not complete when it was last looked at: a vertex that was missing. */
  readonly #blocking = new Map<Report, Id>();
  /** How many of a checkpoint's first reports are complete. */
  readonly #leading = new WeakMap<Checkpoint, number>();

  constructor(graph: Vertices) {
    this.#graph = graph;
  }

  /** Those that their reporters sent, in the order in which they came. */
  get received(): readonly Report[] {
    return this.#received;
  }

  receive(report: Report): void {
    this.#received.push(report);
    this.#examine(report);
  }

  /** Takes one that was asked for. */
  found(report: Report): void {
    this.#index().set(report.id, report);
    this.#examine(report);
  }

  get(id: Id): Report | undefined {
    return this.#index().get(id);
  }

  /** @param report one that is here */
  isComplete(report: Report): boolean {
    const blocking = this.#blocking.size === 0 ? undefined : this.#blocking.get(report);
    if (blocking === undefined) return true;
    if (!this.#graph.isKnown(blocking)) return false;
    this.#blocking.delete(report);
    return this.#examine(report);
  }

  /** The first report of a checkpoint that is not here, or not complete. */
  firstLacking(checkpoint: Checkpoint): Id | undefined {
    const { reports } = checkpoint;
    const known = this.#leading.get(checkpoint) ?? 0;
    let leading = known;
    for (; leading < reports.length; leading++) {
      const report = this.get(reports[leading]!);
      if (report === undefined || !this.isComplete(report)) break;
    }
    if (leading > known) this.#leading.set(checkpoint, leading);
    return reports[leading];
  }

  /** The reports of a checkpoint, if all are here and complete. */
  of(checkpoint: Checkpoint): Report[] | null {
    return this.firstLacking(checkpoint) === undefined ? checkpoint.reports.map((id) => this.get(id)!) : null;
  }

  /** The first complete report of each node, ascending by reporter. */
  complete(): { readonly reports: Id[]; readonly signers: Set<NodeIndex> } {
    const signers = new Set<NodeIndex>();
    const chosen: Report[] = [];
    for (const report of this.#received) {
      if (!this.isComplete(report) || signersOf(report).some((signer) => signers.has(signer))) continue;
      for (const signer of signersOf(report)) signers.add(signer);
      chosen.push(report);
    }
    return { reports: chosen.sort((a, b) => a.reporter - b.reporter).map(({ id }) => id), signers };
  }

  /** @returns whether it is complete */
  #examine(report: Report): boolean {
    const missing = verticesOf(report).find((id) => !this.#graph.isKnown(id));
    if (missing !== undefined) this.#blocking.set(report, missing);
    return missing === undefined;
  }

  #index(): Map<Id, Report> {
    for (; this.#indexed < this.#received.length; this.#indexed++) {
      const report = this.#received[this.#indexed]!;
      this.#byId.set(report.id, report);
    }
    return this.#byId;
  }
}

export function verticesOf({ tips, loose }: Report): readonly Id[] {
  return loose.length === 0 ? tips : [...tips, ...loose.map(({ vertex }) => vertex)];
}
