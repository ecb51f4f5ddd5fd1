import type { Id } from '../core/types.ts';
import type { Content, ContentCache } from './content_cache.ts';
import { type Clock, type Environment, PRODUCTION } from './environment.ts';
import { Quotas } from './quotas.ts';

/** Stands for this process. */
const HERE = -1;

export interface ArchiveReaderParts {
  readonly cache: Pick<ContentCache, 'find'>;
  readonly onFound: (content: Content) => void;
  /** It is not in the archive. @param process that should have it, or null */
  readonly onMissing: (id: Id, process: number | null) => void;
  readonly onFailure: (error: Error) => void;
}

/** Reads vertices and reports from the archive for the core: many in one read, and one read at a time. */
export class ArchiveReader {
  readonly #clock: Clock;
  readonly #limits: Environment['limits'];
  readonly #parts: ArchiveReaderParts;
  /** With the process that should have each. */
  readonly #waiting = new Map<Id, number | null>();
  readonly #quotas: Quotas;
  #isBusy = false;
  #isClosed = false;

  constructor(parts: ArchiveReaderParts, { clock, limits } = PRODUCTION) {
    this.#clock = clock;
    this.#limits = limits;
    this.#quotas = new Quotas(limits.missingIds);
    this.#parts = parts;
  }

  /** @param process that should have it if this one does not */
  read(id: Id, process: number | null): void {
    if (this.#waiting.has(id) || this.#quotas.isFull(process ?? HERE)) return;
    this.#quotas.add(process ?? HERE);
    this.#waiting.set(id, process);
    if (this.#isBusy) return;
    this.#isBusy = true;
    // Together with everything else that is asked for in this turn of the event loop.
    this.#clock.soon(() => void this.#readAll());
  }

  close(): void {
    this.#isClosed = true;
    this.#waiting.clear();
  }

  async #readAll(): Promise<void> {
    const { cache, onFound, onMissing, onFailure } = this.#parts;
    while (this.#waiting.size > 0 && !this.#isClosed) {
      const batch = new Map([...this.#waiting].slice(0, this.#limits.idsInRead));
      for (const [id, process] of batch) {
        this.#waiting.delete(id);
        this.#quotas.remove(process ?? HERE);
      }
      try {
        const { vertices, reports } = await cache.find([...batch.keys()]);
        if (this.#isClosed) break;
        if (vertices.length + reports.length > 0) onFound({ vertices, reports });
        for (const { id } of [...vertices, ...reports]) batch.delete(id);
        for (const [id, process] of batch) onMissing(id, process);
      } catch (error) {
        if (!this.#isClosed) onFailure(error as Error);
        break;
      }
    }
    this.#isBusy = false;
  }
}
