import type { Certificate, Height, Id, Report, Vertex } from '../core/types.ts';
import type { Archive } from '../storage/archive.ts';
import { ArchiveDamagedError } from '../storage/errors.ts';

export interface Content {
  readonly vertices: readonly Vertex[];
  readonly reports: readonly Report[];
}

/** An archive whose reads leave out damaged records: other processes have them, too. */
export class TolerantArchive {
  readonly #archive: Pick<Archive, 'find' | 'certificates' | 'vertices'>;
  readonly #onDamaged: (error: ArchiveDamagedError) => void;

  constructor(
    archive: Pick<Archive, 'find' | 'certificates' | 'vertices'>,
    onDamaged: (error: ArchiveDamagedError) => void,
  ) {
    this.#archive = archive;
    this.#onDamaged = onDamaged;
  }

  async find(ids: readonly Id[]): Promise<Content> {
    try {
      return await this.#archive.find(ids);
    } catch (error) {
      if (!(error instanceof ArchiveDamagedError) || ids.length <= 1) return this.#without(error, NOTHING);
    }
    // At least one record is damaged.
    const each = await Promise.all(ids.map((id) => this.find([id])));
    return { vertices: each.flatMap(({ vertices }) => vertices), reports: each.flatMap(({ reports }) => reports) };
  }

  async certificates(from: Height, max: number): Promise<readonly Certificate[]> {
    try {
      return await this.#archive.certificates(from, max);
    } catch (error) {
      return this.#without(error, []);
    }
  }

  async vertices(height: Height, bytesMax: number): Promise<readonly Vertex[]> {
    try {
      return await this.#archive.vertices(height, bytesMax);
    } catch (error) {
      return this.#without(error, []);
    }
  }

  #without<T>(error: unknown, nothing: T): T {
    if (!(error instanceof ArchiveDamagedError)) throw error;
    this.#onDamaged(error);
    return nothing;
  }
}

const NOTHING: Content = { vertices: [], reports: [] };
