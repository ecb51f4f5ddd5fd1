import { type Certificate, type Height, VERTEX_HEIGHTS_MAX } from '../core/types.ts';
import type { Checks } from './checks.ts';
import type { Outbox } from './outbox.ts';
import type { TolerantArchive } from './tolerant_archive.ts';

/** Maximum number of certificates in one read. Nodes ignore vertices that are further ahead. */
const CERTIFICATES_MAX = VERTEX_HEIGHTS_MAX;
const AGAIN_MS = 500;
/**
 * Limits of the in-memory certificates that serve processes that are a little behind. A ballot takes 3.3 KB, and a
 * certificate holds a ballot from most processes.
 */
const REMEMBERED = { heights: 64, ballots: 4096 };

export interface CertificatesParts {
  readonly tolerantArchive: Pick<TolerantArchive, 'certificates'>;
  readonly checks: Pick<Checks, 'certificate'>;
  readonly outbox: Pick<Outbox, 'post'>;
  /** Passes certificates to the core. */
  readonly deliver: (certificates: readonly Certificate[]) => void;
}

/** Serves certificates to processes that are behind, and fetches certificates when this process is behind. */
export class Certificates {
  readonly #parts: CertificatesParts;
  readonly #recent = new Map<Height, Certificate>();
  #highest: Height;
  #asked = { process: -1, sinceMs: Number.NEGATIVE_INFINITY };
  /** By process: the height that it was asked for, until it answers. */
  readonly #questions = new Map<number, Height>();
  /** Those that have sent several since they were last asked, in that order. */
  readonly #answered = new Set<number>();
  /** The height to ask for once the core has all before it. */
  #next: Height | null = null;

  /** @param height of the last one */
  constructor(parts: CertificatesParts, height: Height = 0) {
    this.#parts = parts;
    this.#highest = height;
  }

  /** The core knows this checkpoint now. */
  reached(certificate: Certificate): void {
    const { height } = certificate.checkpoint;
    this.#highest = height;
    this.#recent.set(height, certificate);
    this.#forgetOld();
    // Processes are asked in turn, because each makes a pause after its answer.
    const [process] = this.#answered;
    if (this.#next === height + 1 && process !== undefined) this.#ask(this.#next, process);
  }

  /**
   * The core needs certificates.
   * @param from the first that it needs
   * @param process that has them, as a message claims
   */
  wanted(from: Height, process: number): void {
    // The claim may be false, so other processes are asked first the next time.
    const timeoutMs = process === this.#asked.process ? 4 * AGAIN_MS : AGAIN_MS;
    if (performance.now() - this.#asked.sinceMs > timeoutMs) this.#ask(from, process);
  }

  /** Another process has answered. @returns whether all signatures are valid */
  async take(certificates: readonly Certificate[], process: number): Promise<boolean> {
    const last = certificates.at(-1)?.checkpoint.height ?? 0;
    // Certificates so far ahead were not requested.
    if (last > this.#highest + CERTIFICATES_MAX) return true;
    const valid = await Promise.all(certificates.map((certificate) => this.#parts.checks.certificate(certificate)));
    if (!valid.every(Boolean)) return false;
    this.#noteAnswer(certificates, process);
    this.#parts.deliver(certificates);
    return true;
  }

  /** Ascending from a height on. */
  async from(height: Height): Promise<readonly Certificate[]> {
    const near: Certificate[] = [];
    for (let at = height; near.length < CERTIFICATES_MAX; at++) {
      const certificate = this.#recent.get(at);
      if (certificate === undefined) break;
      near.push(certificate);
    }
    return near.length > 0 ? near : this.#parts.tolerantArchive.certificates(height, CERTIFICATES_MAX);
  }

  /** Only an answer to a question decides what is asked next, and of whom. */
  #noteAnswer(certificates: readonly Certificate[], process: number): void {
    const heights = certificates.map(({ checkpoint }) => checkpoint.height);
    if (heights.length < 2 || heights[0] !== this.#questions.get(process)) return;
    this.#questions.delete(process);
    this.#answered.add(process);
    const last = heights.at(-1)!;
    if (last > this.#highest) this.#next = last + 1;
  }

  #forgetOld(): void {
    let ballots = 0;
    for (const [height, certificate] of [...this.#recent].reverse()) {
      if (height <= this.#highest - REMEMBERED.heights || ballots >= REMEMBERED.ballots) this.#recent.delete(height);
      ballots += certificate.ballots.length;
    }
  }

  #ask(height: Height, process: number): void {
    this.#questions.set(process, height);
    this.#answered.delete(process);
    this.#next = null;
    this.#asked = { process, sinceMs: performance.now() };
    this.#parts.outbox.post({ type: 'wantCertificates', height }, [process]);
  }
}
