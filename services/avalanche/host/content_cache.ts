import { type Height, type Id, type Report, VERTEX_HEIGHTS_MAX, type Vertex } from '../core/types.ts';
import type { Content, TolerantArchive } from './tolerant_archive.ts';

export type { Content };

/** Reports are in memory for this number of heights, and then only in the archive. */
const REPORT_HEIGHTS = 2;
/** A process that claims heights far ahead could fill the memory otherwise. */
const ITEMS_MAX = 20_000;

/** The vertices and reports that this process has: recent ones in memory, all in the archive. */
export class ContentCache {
  readonly #archive: Pick<TolerantArchive, 'find'>;
  readonly #vertices = new Map<Id, Vertex>();
  readonly #reports = new Map<Id, Report>();

  constructor(archive: Pick<TolerantArchive, 'find'>) {
    this.#archive = archive;
  }

  /** Whether it is in memory. */
  has(id: Id): boolean {
    return this.#vertices.has(id) || this.#reports.has(id);
  }

  hasVertex(id: Id): boolean {
    return this.#vertices.has(id);
  }

  /** @param vertex is durable */
  keepVertex(vertex: Vertex): void {
    keep(this.#vertices, vertex);
  }

  keepReport(report: Report): void {
    keep(this.#reports, report);
  }

  /** Only from memory. */
  recall(ids: readonly Id[]): Content {
    const isThere = <T>(item: T | undefined): item is T => item !== undefined;
    return {
      vertices: ids.map((id) => this.#vertices.get(id)).filter(isThere),
      reports: ids.map((id) => this.#reports.get(id)).filter(isThere),
    };
  }

  /** From memory or the archive; those that are in neither are left out. */
  async find(ids: readonly Id[]): Promise<Content> {
    const near = this.recall(ids);
    const far = ids.filter((id) => !this.has(id));
    if (far.length === 0) return near;
    const found = await this.#archive.find(far);
    return { vertices: [...near.vertices, ...found.vertices], reports: [...near.reports, ...found.reports] };
  }

  /** Removes from memory what only earlier checkpoints needed. @param height of a checkpoint that the core knows */
  forget(height: Height): void {
    for (const vertex of this.#vertices.values())
      if (vertex.height < height - VERTEX_HEIGHTS_MAX) this.#vertices.delete(vertex.id);
    for (const report of this.#reports.values())
      if (report.height < height - REPORT_HEIGHTS) this.#reports.delete(report.id);
  }
}

function keep<T extends { readonly id: Id }>(items: Map<Id, T>, item: T): void {
  items.set(item.id, item);
  if (items.size <= ITEMS_MAX) return;
  // Many at once: each look for the oldest begins by passing all that were deleted.
  for (const oldest of items.keys()) if (items.delete(oldest) && items.size <= 0.9 * ITEMS_MAX) break;
}
