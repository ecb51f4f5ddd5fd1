/**
 * The way of a traced write: `forward` at the node that was asked, `append` at the leader, then `fsync`, `commit` and `apply` at each node.
 * The trace travels at the end of the command's request id, which other nodes do not interpret, so the protocol and the log stay as they are.
 */
import { recordSpan, TRACEPARENT_LENGTH, type Trace } from '../../kit/spans.ts';
import type { Entry, LogIndex, Message, Persist } from '../core/raft/types.ts';
import { longRequestId } from '../core/store/command.ts';

/**
 * Maximum number of writes that wait for the log or the leader. At this number all are forgotten, so that writes that never get there
 * do not pile up.
 */
const ARRIVED_MAX = 10_000;

/** A step of a traced write. */
interface Step {
  readonly traceparent: string;
  readonly sinceMs: number;
  /** The step is over when this index of the log is committed or applied, or when the record of this number is synced. */
  readonly until: number;
}

/** Every write passes these methods, and one that is not traced costs them a comparison or two. */
export class WriteSpans {
  /** When a write came in here, by its traceparent. */
  readonly #arrived = new Map<string, number>();
  // Each of these is in the order of `until`.
  readonly #unsynced: Step[] = [];
  readonly #uncommitted: Step[] = [];
  readonly #unapplied: Step[] = [];

  /** Makes the command of a request carry its trace, if it has one. */
  carrying(encode: (requestId: string) => Uint8Array, trace?: Trace | null): (requestId: string) => Uint8Array {
    return trace ? this.#carrying(encode, trace.traceparent) : encode;
  }

  sent(messages: readonly Message[]): void {
    if (this.#arrived.size === 0) return;
    for (const message of messages) {
      if (message.type !== 'forwardProposals') continue;
      for (const { data } of message.proposals) {
        const traceparent = traceOf(data);
        if (traceparent !== undefined) this.#leave('forward', traceparent);
      }
    }
  }

  received(message: Message): void {
    if (message.type !== 'forwardProposals') return;
    for (const { data } of message.proposals) {
      const traceparent = traceOf(data);
      if (traceparent !== undefined) this.#arrive(traceparent);
    }
  }

  persisting(records: readonly Persist[]): void {
    const uncommitted = this.#uncommitted;
    for (const { entries, number } of records) {
      if (entries.length === 0) continue;
      // A new leader may replace entries.
      while (uncommitted.length > 0 && uncommitted.at(-1)!.until >= entries[0]!.index) uncommitted.pop();
      for (const { kind, data, index } of entries) {
        const traceparent = kind === 'command' ? traceOf(data) : undefined;
        if (traceparent !== undefined) this.#log(traceparent, index, number);
      }
    }
  }

  persisted(number: number): void {
    while (isOver(this.#unsynced, number)) {
      const { traceparent, sinceMs } = this.#unsynced.shift()!;
      recordSpan('fsync', traceparent, sinceMs);
    }
  }

  committed(entries: readonly Entry[]): void {
    if (entries.length === 0) return;
    while (isOver(this.#uncommitted, entries[entries.length - 1]!.index)) {
      const { traceparent, sinceMs, until } = this.#uncommitted.shift()!;
      // A snapshot has taken the place of an earlier entry.
      if (until < entries[0]!.index) continue;
      recordSpan('commit', traceparent, sinceMs);
      this.#unapplied.push({ traceparent, sinceMs: performance.now(), until });
    }
  }

  applied(index: LogIndex): void {
    while (isOver(this.#unapplied, index)) {
      const { traceparent, sinceMs, until } = this.#unapplied.shift()!;
      if (until === index) recordSpan('apply', traceparent, sinceMs);
    }
  }

  #carrying(encode: (requestId: string) => Uint8Array, traceparent: string): (requestId: string) => Uint8Array {
    this.#arrive(traceparent);
    return (requestId) => encode(`${requestId}@${traceparent}`);
  }

  #log(traceparent: string, index: LogIndex, number: number): void {
    this.#leave('append', traceparent);
    const sinceMs = performance.now();
    this.#unsynced.push({ traceparent, sinceMs, until: number });
    this.#uncommitted.push({ traceparent, sinceMs, until: index });
  }

  #arrive(traceparent: string): void {
    if (this.#arrived.size >= ARRIVED_MAX) this.#arrived.clear();
    this.#arrived.set(traceparent, performance.now());
  }

  #leave(name: string, traceparent: string): void {
    const sinceMs = this.#arrived.size === 0 ? undefined : this.#arrived.get(traceparent);
    if (sinceMs === undefined) return;
    this.#arrived.delete(traceparent);
    recordSpan(name, traceparent, sinceMs);
  }
}

function isOver(steps: readonly Step[], reached: number): boolean {
  return steps.length > 0 && steps[0]!.until <= reached;
}

function traceOf(command: Uint8Array): string | undefined {
  return longRequestId(command, TRACEPARENT_LENGTH)?.slice(-TRACEPARENT_LENGTH);
}
