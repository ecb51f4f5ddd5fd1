import type { Certificate, Height, Id } from '../core/types.ts';
import type { Certificates } from './certificates.ts';
import type { Content, ContentCache } from './content_cache.ts';
import { type Clock, type Environment, PRODUCTION } from './environment.ts';
import type { Outbox } from './outbox.ts';
import type { TolerantArchive } from './tolerant_archive.ts';

/** A vertex of 32 transactions has 175 KB. */
const VERTICES_IN_ENVELOPE = 4;
/** Signatures after which an answer ends. With their keys these have 10 MB, and the queue of a link holds 16 MB. */
const SIGNATURES_MAX = 2000;
/** After an answer its process waits four times as long as the answer took, so each gets at most a fifth of this process's time. */
const PAUSE = 4;

export interface AnswersParts {
  readonly cache: Pick<ContentCache, 'find'>;
  readonly tolerantArchive: Pick<TolerantArchive, 'vertices'>;
  readonly certificates: Pick<Certificates, 'from'>;
  readonly outbox: Pick<Outbox, 'post'>;
}

/** Answers requests of other processes: one at a time for each process, while its other requests wait. */
export class Answers {
  readonly #clock: Clock;
  readonly #limits: Environment['limits'];
  readonly #parts: AnswersParts;
  readonly #last = new Map<number, Promise<void>>();

  constructor(parts: AnswersParts, { clock, limits } = PRODUCTION) {
    this.#clock = clock;
    this.#limits = limits;
    this.#parts = parts;
  }

  content(ids: readonly Id[], process: number): Promise<void> {
    return this.#inTurn(process, async () =>
      this.#send(await this.#parts.cache.find(ids.slice(0, this.#limits.idsInRequest)), process),
    );
  }

  /** From a height on. */
  certificates(height: Height, process: number): Promise<void> {
    return this.#inTurn(process, async () => {
      const certificates = await this.#parts.certificates.from(height);
      let signatures = 0;
      let count = 0;
      for (const certificate of certificates) {
        if (signatures > SIGNATURES_MAX) break;
        count += 1;
        // A process that lacks several was away. It gets their content, too: otherwise it would have to request that level by level.
        if (certificates.length === 1) break;
        const content = await this.#contentOf(certificate);
        this.#send(content, process);
        signatures += certificate.ballots.length + content.reports.length;
        for (const { transactions } of content.vertices) signatures += 1 + transactions.length;
      }
      if (count > 0)
        this.#parts.outbox.post({ type: 'certificates', certificates: certificates.slice(0, count) }, [process]);
    });
  }

  /** The reports, and the vertices since the previous checkpoint. */
  async #contentOf({ checkpoint: { height, reports } }: Certificate): Promise<Content> {
    const found = await this.#parts.cache.find(reports);
    return { reports: found.reports, vertices: await this.#parts.tolerantArchive.vertices(height - 1) };
  }

  #send({ vertices, reports }: Content, process: number): void {
    const { outbox } = this.#parts;
    // A hostile report can fill a frame.
    for (const report of reports) outbox.post({ type: 'found', vertices: [], reports: [report] }, [process]);
    for (let i = 0; i < vertices.length; i += VERTICES_IN_ENVELOPE)
      outbox.post({ type: 'found', vertices: vertices.slice(i, i + VERTICES_IN_ENVELOPE), reports: [] }, [process]);
  }

  #inTurn(process: number, answer: () => Promise<void>): Promise<void> {
    const answered = (this.#last.get(process) ?? Promise.resolve()).then(async () => {
      const begunMs = this.#clock.now();
      await answer();
      await new Promise<void>((done) => this.#clock.after(PAUSE * (this.#clock.now() - begunMs), done));
    });
    this.#last.set(
      process,
      answered.catch(() => {}),
    );
    return answered;
  }
}
