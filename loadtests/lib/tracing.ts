/**
 * The client's part of a trace: a span for an operation, and one for each of its attempts. They are written to the console as
 * `{"spans":[…]}`, between the lines of the history, because a request to a collector would count as load.
 */

/** One attempt of an operation. Times are epoch milliseconds. */
export interface TracedAttempt {
  readonly node: number;
  readonly from: number;
  readonly to: number;
  /** Absent when the node answered as it should. */
  readonly error?: string;
}

/** Failures are rare, so a sample would miss them: each client also writes one of its failed operations in this time. */
const FAILURE_EVERY_MS = 10_000;

export class Tracer {
  readonly #share: number;
  readonly #write: (line: string) => void;
  #failedAt = Number.NEGATIVE_INFINITY;

  constructor(share: number, write: (line: string) => void) {
    this.#share = share;
    this.#write = write;
  }

  /** The id of a new trace, if this operation is in the sample. It does not draw from the seed, so the load is the same without traces. */
  sample(): string | undefined {
    return Math.random() < this.#share ? newTraceId() : undefined;
  }

  record(sampled: string | undefined, attempts: readonly TracedAttempt[]): void {
    const { to, error } = attempts[attempts.length - 1]!;
    if (sampled === undefined) {
      if (error === undefined || to - this.#failedAt < FAILURE_EVERY_MS) return;
      this.#failedAt = to;
    }
    const trace = sampled ?? newTraceId();
    const root = { trace, id: spanId(trace, 0), name: 'operation', source: 'k6', from: attempts[0]!.from, to, error };
    const requests = attempts.map(({ node, ...attempt }, place) => ({
      trace,
      id: spanId(trace, place + 1),
      parent: root.id,
      name: `request to node ${node}`,
      source: 'k6',
      ...attempt,
    }));
    this.#write(JSON.stringify({ spans: [root, ...requests] }));
  }
}

/** The W3C header of an attempt, counted from 1. */
export function traceparentOf(trace: string, attempt: number): string {
  return `00-${trace}-${spanId(trace, attempt)}-01`;
}

function spanId(trace: string, attempt: number): string {
  return trace.slice(0, 8) + hex(attempt);
}

function newTraceId(): string {
  return [0, 0, 0, 0].map(() => hex(Math.floor(Math.random() * 2 ** 32))).join('');
}

function hex(value: number): string {
  return value.toString(16).padStart(8, '0');
}
