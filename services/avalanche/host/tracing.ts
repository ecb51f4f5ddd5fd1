/** The life of a sampled transaction as spans below the request that brought it: `vertex`, `polls`, `checkpoint`. */
import { type Context, context, type Span, trace } from '@opentelemetry/api';
import type { Id, TransactionEvent } from '../core/types.ts';

/** The span that begins after each event; null if the event ends the trace. */
const PHASES: Readonly<Record<TransactionEvent['type'], string | null>> = {
  processing: 'polls',
  accepted: 'checkpoint',
  final: null,
  rejected: null,
};

export class TransactionTrace {
  /** For a histogram: names this transaction's trace as an example. */
  readonly exemplar: Readonly<Record<'trace_id', string>>;
  readonly #parent: Context;
  readonly #id: Id;
  #phase: Span | null;

  private constructor(parent: Context, traceId: string, id: Id) {
    this.exemplar = { trace_id: traceId };
    this.#parent = parent;
    this.#id = id;
    this.#phase = this.#begin('vertex');
  }

  /** Null when the request that is being answered is not traced. */
  static begin(id: Id): TransactionTrace | null {
    const span = trace.getActiveSpan();
    if (span === undefined || !span.isRecording()) return null;
    return new TransactionTrace(context.active(), span.spanContext().traceId, id);
  }

  happened(event: TransactionEvent['type']): void {
    const next = PHASES[event];
    this.#phase?.setAttribute('gameday.ended_by', event).end();
    this.#phase = next === null ? null : this.#begin(next);
  }

  #begin(name: string): Span {
    const options = { attributes: { 'gameday.transaction': this.#id } };
    return trace.getTracer('gameday-avalanche').startSpan(name, options, this.#parent);
  }
}
