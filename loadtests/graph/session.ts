/** The order of one client's changes, and what their answers prove. Pure, so that it is tested without k6. */
import { type Observation, writeObservation } from '../lib/history.ts';
import type { OperationResult, Reply } from '../lib/operation.ts';

type Headers = Readonly<Record<string, string>>;

const TIME = 'Graph-Time';
const NOT_FOUND = 404;

export class Session {
  readonly #wallMs: () => number;
  /** The latest time that was seen or sent, in microseconds. */
  #time = 0;

  constructor(wallMs: () => number) {
    this.#wallMs = wallMs;
  }

  /** For a change that the node's clock orders, after all that this client has seen. */
  afterSeen(): Headers {
    return { [TIME]: String(this.#time) };
  }

  /** For all attempts of one change: one that arrives late is still ordered before this client's next change. */
  sentNow(): Headers {
    this.#time = Math.max(this.#wallMs() * 1000, this.#time + 1);
    return { 'Graph-Sent': String(this.#time) };
  }

  heard(answer: Headers): void {
    this.#time = Math.max(this.#time, Number(answer[TIME] ?? 0));
  }
}

/** A 404 after an attempt without an answer acknowledges nothing: that node may not have heard of the element yet. */
export function changeObservation(
  operation: 'create' | 'update' | 'delete',
  key: string,
  value: string | null,
  result: OperationResult<Reply>,
): Observation | null {
  if (result.reply.status === NOT_FOUND && result.uncertain) return { operation, key, value, outcome: 'unknown' };
  return writeObservation(operation, key, value, result);
}
