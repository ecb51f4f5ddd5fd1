import { afterAll, beforeAll, beforeEach, expect, test } from '@jest/globals';
import { type Tracer, trace } from '@opentelemetry/api';
import type { Entry, Message } from '../core/raft/types.ts';
import { encodeCommand } from '../core/store/command.ts';
import { WriteSpans } from './write_spans.ts';

let recorded: string[];
let spans: WriteSpans;

const startSpan: Tracer['startSpan'] = (name, _options, context) => {
  const parent = trace.getSpanContext(context!)!;
  recorded.push(`${name} ${parent.traceId[0]}`);
  return trace.wrapSpanContext(parent);
};
beforeAll(() => {
  trace.setGlobalTracerProvider({ getTracer: () => ({ startSpan }) as Tracer });
});
afterAll(() => trace.disable());

beforeEach(() => {
  recorded = [];
  spans = new WriteSpans();
});

/** A write that comes in at this node. Its trace is named by one digit. */
function write(digit?: string, node = spans): Uint8Array {
  const id = '0198c0de-0000-7000-8000-000000000000';
  const encode = (requestId: string) => encodeCommand({ type: 'delete', id, requestId, timestampMs: 1, sourceNode: 0 });
  if (digit === undefined) return node.carrying(encode, null)('request');
  const [traceId, spanId] = [digit.repeat(32), digit.repeat(16)];
  const trace = { traceId, spanId, traceparent: `00-${traceId}-${spanId}-01`, tracestate: undefined };
  return node.carrying(encode, trace)('request');
}

function log(number: number, first: number, ...commands: Uint8Array[]): Entry[] {
  const entries = commands.map((data, place): Entry => ({ index: first + place, term: 1, kind: 'command', data }));
  spans.persisting([{ number, hardState: null, entries, snapshotWrite: null, thenSend: [] }]);
  return entries;
}

test('a traced write has a span for each step, when the step is over; others have none', () => {
  const entries = [...log(1, 1, write(), write('a')), ...log(2, 3, write('b'), write())];
  spans.persisted(1);
  spans.committed(entries.slice(0, 1));
  spans.applied(1);
  expect(recorded.splice(0)).toEqual(['append a', 'append b', 'fsync a']);
  spans.committed(entries.slice(1));
  spans.applied(2);
  spans.persisted(2);
  spans.applied(3);
  spans.applied(4);
  expect(recorded).toEqual(['commit a', 'commit b', 'apply a', 'fsync b', 'apply b']);
});

test('a forwarded write is appended by the leader', () => {
  const follower = new WriteSpans();
  const commands = [write(undefined, follower), write('a', follower)];
  const message = {
    type: 'forwardProposals',
    proposals: commands.map((data) => ({ id: '', data })),
  } as unknown as Message;
  follower.sent([message]);
  spans.received(message);
  log(1, 1, ...commands);
  expect(recorded).toEqual(['forward a', 'append a']);
});

test('an entry that a new leader or a snapshot replaces is not committed', () => {
  const other = new WriteSpans();
  log(1, 1, write('a', other), write('b', other), write('c', other), write('d', other));
  spans.committed(log(2, 3, write('e', other), write()));
  expect(recorded).toEqual(['commit e']);
});
