import type { Certificate, Height, Id } from '../core/types.ts';
import type { Certificates } from './certificates.ts';
import type { Content, ContentCache } from './content_cache.ts';
import { type Clock, type Environment, PRODUCTION } from './environment.ts';
import type { Outbox } from './outbox.ts';
import { bytesOfCertificate, bytesOfReport, bytesOfVertex } from './sizes.ts';
import type { TolerantArchive } from './tolerant_archive.ts';

/** A vertex of 32 transactions has 175 KB. */
const VERTICES_IN_ENVELOPE = 4;
/** After an answer its process waits four times as long as the answer took, so each gets at most a fifth of this process's time. */
const PAUSE = 4;

export interface AnswersParts {
  readonly cache: Pick<ContentCache, 'find' | 'ancestorsOf'>;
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

  /** Vertices are sent in the order of `ids`, so that a process can ask for parents first. What does not fit follows after a pause. */
  async content(ids: readonly Id[], process: number): Promise<void> {
    let asked = [...new Set(ids.slice(0, this.#limits.idsInRequest))];
    do {
      await this.#inTurn(process, async () => {
        const { vertices, reports } = await this.#parts.cache.find(asked);
        const ordered = vertices.toSorted((a, b) => asked.indexOf(a.id) - asked.indexOf(b.id));
        asked = this.#send({ vertices: ordered, reports }, process, this.#limits.answerBytes).unsent;
      });
    } while (asked.length > 0);
  }

  ancestors(vertex: Id, process: number): Promise<void> {
    const { cache, outbox } = this.#parts;
    return this.#inTurn(process, async () => {
      const ids = cache.ancestorsOf(vertex);
      outbox.post({ type: 'ancestors', ids }, [process]);
    });
  }

  /** From a height on. */
  certificates(height: Height, process: number): Promise<void> {
    return this.#inTurn(process, async () => {
      const found = await this.#parts.certificates.from(height);
      const certificates: Certificate[] = [];
      let room = this.#limits.answerBytes;
      for (const certificate of found) {
        // It counts twice, so that all of them fit into one frame.
        room -= 2 * bytesOfCertificate(certificate);
        if (room <= 0 && certificates.length > 0) break;
        certificates.push(certificate);
        // A process that lacks several was away. It gets their content, too: otherwise it would have to request that level by level.
        if (found.length > 1 && room > 0)
          room = this.#send(await this.#contentOf(certificate, room), process, room).room;
      }
      if (certificates.length > 0) this.#parts.outbox.post({ type: 'certificates', certificates }, [process]);
    });
  }

  /** The reports, and the first vertices since the previous checkpoint. */
  async #contentOf({ checkpoint: { height, reports } }: Certificate, room: number): Promise<Content> {
    const found = await this.#parts.cache.find(reports);
    return {
      // A hostile report could fill the link, which would then drop the certificates.
      reports: found.reports.filter((report) => bytesOfReport(report) <= this.#limits.answerBytes / 4),
      vertices: await this.#parts.tolerantArchive.vertices(height - 1, room),
    };
  }

  /** @param bytesMax the last item that is sent may exceed it */
  #send({ vertices, reports }: Content, process: number, bytesMax: number): { room: number; unsent: Id[] } {
    const { outbox } = this.#parts;
    let room = bytesMax;
    const unsent: Id[] = [];
    const fits = (id: Id, bytes: number) => {
      const hasRoom = room > 0;
      if (hasRoom) room -= bytes;
      else unsent.push(id);
      return hasRoom;
    };
    // A hostile report can fill a frame.
    for (const report of reports)
      if (fits(report.id, bytesOfReport(report)))
        outbox.post({ type: 'found', vertices: [], reports: [report] }, [process]);
    const sent = vertices.filter((vertex) => fits(vertex.id, bytesOfVertex(vertex)));
    for (let i = 0; i < sent.length; i += VERTICES_IN_ENVELOPE)
      outbox.post({ type: 'found', vertices: sent.slice(i, i + VERTICES_IN_ENVELOPE), reports: [] }, [process]);
    return { room, unsent };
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
