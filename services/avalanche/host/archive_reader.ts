import type { Id } from '../core/types.ts';
import type { Content, ContentCache } from './content_cache.ts';
import { Quotas } from './quotas.ts';

/** In one read. */
const IDS_MAX = 256;
/** Waiting to be read, for each process that should have them. What exceeds it is ignored: nodes ask again. */
const WAITING_MAX = 5000;
/** Stands for this process. */
const HERE = -1;

export interface ArchiveReaderParts {
  readonly cache: Pick<ContentCache, 'find'>;
  /** @param to places of the nodes that asked for it */
  readonly onFound: (content: Content, to: readonly number[]) => void;
  /** It is not in the archive. @param process that should have it, or null */
  readonly onMissing: (id: Id, process: number | null) => void;
  readonly onFailure: (error: Error) => void;
}

interface Waiting {
  readonly places: Set<number>;
  readonly process: number | null;
}

/** Reads vertices and reports from the archive for the nodes of this process: many in one read, and one read at a time. */
export class ArchiveReader {
  readonly #parts: ArchiveReaderParts;
  readonly #waiting = new Map<Id, Waiting>();
  readonly #quotas = new Quotas(WAITING_MAX);
  #isBusy = false;
  #isClosed = false;

  constructor(parts: ArchiveReaderParts) {
    this.#parts = parts;
  }

  /** @param place of the node that asks @param process that should have it if this one does not */
  read(place: number, id: Id, process: number | null): void {
    const known = this.#waiting.get(id);
    if (known !== undefined) return void known.places.add(place);
    if (this.#quotas.isFull(process ?? HERE)) return;
    this.#quotas.add(process ?? HERE);
    this.#waiting.set(id, { places: new Set([place]), process });
    if (this.#isBusy) return;
    this.#isBusy = true;
    // Together with everything else that is asked for in this turn of the event loop.
    setImmediate(() => void this.#readAll());
  }

  close(): void {
    this.#isClosed = true;
    this.#waiting.clear();
  }

  async #readAll(): Promise<void> {
    const { cache, onFound, onMissing, onFailure } = this.#parts;
    while (this.#waiting.size > 0 && !this.#isClosed) {
      const batch = new Map([...this.#waiting].slice(0, IDS_MAX));
      for (const [id, { process }] of batch) {
        this.#waiting.delete(id);
        this.#quotas.remove(process ?? HERE);
      }
      try {
        const { vertices, reports } = await cache.find([...batch.keys()]);
        if (this.#isClosed) break;
        const placesOf = (id: Id) => [...batch.get(id)!.places];
        for (const vertex of vertices) onFound({ vertices: [vertex], reports: [] }, placesOf(vertex.id));
        for (const report of reports) onFound({ vertices: [], reports: [report] }, placesOf(report.id));
        for (const { id } of [...vertices, ...reports]) batch.delete(id);
        for (const [id, { process }] of batch) onMissing(id, process);
      } catch (error) {
        if (!this.#isClosed) onFailure(error as Error);
        break;
      }
    }
    this.#isBusy = false;
  }
}
