/**
 * The way of a traced write: `forward` at the node that was asked, `append` at the leader, then `fsync`, `commit` and `apply` at each node.
 * The trace travels at the end of the command's request id, which other nodes do not interpret, so the protocol and the log stay as they are.
 */
import { recordSpan, TRACEPARENT_LENGTH, type Trace } from '../../../kit/spans.ts';
import type { Entry, LogIndex, Message, Persist } from '../core/raft/types.ts';
import { longRequestId } from '../core/store/command.ts';

/**
 * Maximum number of writes that are tracked. At this number all are forgotten, so that writes that never reach the log
 * do not pile up.
 */
const WRITES_MAX = 10_000;

interface Logged {
  readonly traceparent: string;
  /** When the write's current step began. */
  sinceMs: number;
}

export class WriteSpans {
  /** When a write came in here, by its traceparent. */
  readonly #arrived = new Map<string, number>();
  readonly #logged = new Map<LogIndex, Logged>();
  /** With the number of the record that holds it, in that order. */
  readonly #unsynced: (Logged & { readonly number: number })[] = [];

  /** Makes the command of a request carry its trace, if it has one. */
  carrying(encode: (requestId: string) => Uint8Array, trace?: Trace | null): (requestId: string) => Uint8Array {
    const traceparent = trace?.traceparent;
    if (traceparent === undefined) return encode;
    this.#arrive(traceparent);
    return (requestId) => encode(`${requestId}@${traceparent}`);
  }

  sent(messages: readonly Message[]): void {
    if (this.#arrived.size === 0) return;
    for (const traceparent of messages.flatMap(forwardedIn)) this.#leave('forward', traceparent);
  }

  received(message: Message): void {
    if (message.type === 'forwardProposals') for (const traceparent of forwardedIn(message)) this.#arrive(traceparent);
  }

  persisting(records: readonly Persist[]): void {
    for (const { entries, number } of records) for (const entry of entries) this.#log(entry, number);
  }

  persisted(number: number): void {
    while (this.#unsynced.length > 0 && this.#unsynced[0]!.number <= number) {
      const { traceparent, sinceMs } = this.#unsynced.shift()!;
      recordSpan('fsync', traceparent, sinceMs);
    }
  }

  committed(entries: readonly Entry[]): void {
    if (this.#logged.size > 0) for (const { index } of entries) this.#step('commit', index);
  }

  applied(index: LogIndex): void {
    if (this.#logged.size > 0 && this.#step('apply', index)) this.#logged.delete(index);
  }

  #log({ kind, data, index }: Entry, number: number): void {
    // A new leader may replace an entry.
    if (this.#logged.size > 0) this.#logged.delete(index);
    const traceparent = kind === 'command' ? traceOf(data) : undefined;
    if (traceparent === undefined) return;
    this.#leave('append', traceparent);
    const sinceMs = performance.now();
    if (this.#logged.size >= WRITES_MAX) this.#logged.clear();
    this.#logged.set(index, { traceparent, sinceMs });
    this.#unsynced.push({ traceparent, sinceMs, number });
  }

  #step(name: string, index: LogIndex): boolean {
    const logged = this.#logged.get(index);
    if (logged === undefined) return false;
    recordSpan(name, logged.traceparent, logged.sinceMs);
    logged.sinceMs = performance.now();
    return true;
  }

  #arrive(traceparent: string): void {
    if (this.#arrived.size >= WRITES_MAX) this.#arrived.clear();
    this.#arrived.set(traceparent, performance.now());
  }

  #leave(name: string, traceparent: string): void {
    const sinceMs = this.#arrived.get(traceparent);
    if (this.#arrived.delete(traceparent)) recordSpan(name, traceparent, sinceMs!);
  }
}

function forwardedIn(message: Message): string[] {
  return message.type === 'forwardProposals' ? message.proposals.flatMap(({ data }) => traceOf(data) ?? []) : [];
}

function traceOf(command: Uint8Array): string | undefined {
  return longRequestId(command, TRACEPARENT_LENGTH)?.slice(-TRACEPARENT_LENGTH);
}
