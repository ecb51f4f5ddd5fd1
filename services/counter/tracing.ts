/** W3C trace context through the stream: an operation's trace goes on at every node that applies it. */

import { headers, type MsgHdrs } from '@nats-io/transport-node';
import { SpanKind } from '@opentelemetry/api';
import { recordSpan } from '../kit/spans.ts';
import type { PendingOperation } from './pending.ts';

/**
 * Headers of a delta: the context of the first of its operations that is traced. Baggage is left out: clients may send more of it than
 * fits into a message.
 */
export function traceHeaders(operations: Iterable<PendingOperation>): MsgHdrs | undefined {
  for (const { trace } of operations) {
    if (trace === undefined) continue;
    const found = headers();
    found.set('traceparent', trace.traceparent);
    if (trace.tracestate) found.set('tracestate', trace.tracestate);
    return found;
  }
  return undefined;
}

/** Records a span for a traced delta that this node applies. */
export function followTrace(found: MsgHdrs | undefined, node: number): void {
  if (found?.has('traceparent') !== true) return;
  recordSpan('apply delta', found.get('traceparent'), performance.now(), {
    scope: 'gameday-counter',
    kind: SpanKind.CONSUMER,
    attributes: { 'gameday.node': node },
    tracestate: found.get('tracestate'),
  });
}
