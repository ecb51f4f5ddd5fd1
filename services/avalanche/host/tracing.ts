/** The life of a sampled transaction as spans below the request that brought it: `vertex`, `polls`, `checkpoint`. */
import { recordSpan, type Trace } from '../../kit/spans.ts';
import type { Id, TransactionEvent } from '../core/types.ts';

/** A confirmation is part of the wait for the checkpoint. */
type Step = Exclude<TransactionEvent['type'], 'confirmed'>;

/** The span that begins after each event; null if the event ends the trace. */
const PHASES: Readonly<Record<Step, string | null>> = {
  processing: 'polls',
  accepted: 'checkpoint',
  final: null,
  rejected: null,
};

export class TransactionTrace {
  /** For a histogram: names this transaction's trace as an example. */
  readonly exemplar: Readonly<Record<'trace_id', string>>;
  readonly #parent: Trace;
  readonly #id: Id;
  #phase: string | null = 'vertex';
  #sinceMs = performance.now();

  constructor(parent: Trace, id: Id) {
    this.exemplar = { trace_id: parent.traceId };
    this.#parent = parent;
    this.#id = id;
  }

  happened(event: Step): void {
    if (this.#phase !== null) {
      const { traceparent, tracestate } = this.#parent;
      const attributes = { 'gameday.transaction': this.#id, 'gameday.ended_by': event };
      recordSpan(this.#phase, traceparent, this.#sinceMs, { scope: 'gameday-avalanche', attributes, tracestate });
    }
    this.#phase = PHASES[event];
    this.#sinceMs = performance.now();
  }
}
