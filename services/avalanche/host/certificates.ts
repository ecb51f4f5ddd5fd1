import type { Certificate, Height } from '../core/types.ts';
import type { Checks } from './checks.ts';
import { type Clock, type Environment, PRODUCTION } from './environment.ts';
import type { Outbox } from './outbox.ts';
import type { TolerantArchive } from './tolerant_archive.ts';

export interface CertificatesParts {
  readonly tolerantArchive: Pick<TolerantArchive, 'certificates'>;
  readonly checks: Pick<Checks, 'certificate'>;
  readonly outbox: Pick<Outbox, 'post'>;
  /** Passes certificates to the core. */
  readonly deliver: (certificates: readonly Certificate[]) => void;
}

/** Serves certificates to processes that are behind, and fetches certificates when this process is behind. */
export class Certificates {
  readonly #clock: Clock;
  readonly #limits: Environment['limits'];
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
  constructor(parts: CertificatesParts, height: Height = 0, { clock, limits } = PRODUCTION) {
    this.#clock = clock;
    this.#limits = limits;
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
    const timeoutMs = process === this.#asked.process ? 4 * this.#limits.retryMs : this.#limits.retryMs;
    if (this.#clock.now() - this.#asked.sinceMs > timeoutMs) this.#ask(from, process);
  }

  /** Another process has answered. @returns whether all signatures are valid */
  async take(certificates: readonly Certificate[], process: number): Promise<boolean> {
    const last = certificates.at(-1)?.checkpoint.height ?? 0;
    // Certificates so far ahead were not requested.
    if (last > this.#highest + this.#limits.certificatesInAnswer) return true;
    const valid = await Promise.all(certificates.map((certificate) => this.#parts.checks.certificate(certificate)));
    if (!valid.every(Boolean)) return false;
    this.#noteAnswer(certificates, process);
    this.#parts.deliver(certificates);
    return true;
  }

  /** Ascending from a height on. */
  async from(height: Height): Promise<readonly Certificate[]> {
    const near: Certificate[] = [];
    for (let at = height; near.length < this.#limits.certificatesInAnswer; at++) {
      const certificate = this.#recent.get(at);
      if (certificate === undefined) break;
      near.push(certificate);
    }
    return near.length > 0 ? near : this.#parts.tolerantArchive.certificates(height, this.#limits.certificatesInAnswer);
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
      if (height <= this.#highest - this.#limits.cachedCertificates || ballots >= this.#limits.cachedBallots)
        this.#recent.delete(height);
      ballots += certificate.ballots.length;
    }
  }

  #ask(height: Height, process: number): void {
    this.#questions.set(process, height);
    this.#answered.delete(process);
    this.#next = null;
    this.#asked = { process, sinceMs: this.#clock.now() };
    this.#parts.outbox.post({ type: 'wantCertificates', height }, [process]);
  }
}
