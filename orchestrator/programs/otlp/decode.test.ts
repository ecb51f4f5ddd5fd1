import { expect, test } from '@jest/globals';
import { readExport } from './decode.ts';

const attributes = (values: Record<string, string | number>) =>
  Object.entries(values).map(([key, value]) => ({
    key,
    value: typeof value === 'string' ? { stringValue: value } : { intValue: value },
  }));
const SPAN = { traceId: 'ab'.repeat(16), spanId: 'cd'.repeat(8), startTimeUnixNano: '1000000', endTimeUnixNano: 2e6 };

function read(change: object, instance = '5f0c2f1e-77aa-4c1b') {
  const resource = { attributes: attributes({ 'service.name': 'shop', 'service.instance.id': instance }) };
  const resourceSpans = [{ resource, scopeSpans: [{ spans: [{ ...SPAN, name: 'GET', kind: 2, ...change }] }] }];
  return readExport(Buffer.from(JSON.stringify({ resourceSpans })), 'json');
}

test('a span has the name of its service, and none of its attributes', () => {
  const spans = read({ attributes: attributes({ 'url.path': '/users/ada', 'http.response.status_code': 503 }) });
  const ids = { trace: SPAN.traceId, id: SPAN.spanId };
  expect(spans).toEqual([{ ...ids, name: 'GET', source: 'shop', from: 1, to: 2, error: 'HTTP 503', kind: 'request' }]);
  expect(read({}, '2')[0]!.source).toBe('node 2');
});

test.each<[Record<string, string>, string]>([
  [{ 'url.path': '/healthz' }, 'probe'],
  [{ 'http.target': '/actuator/health/liveness' }, 'probe'],
  [{ 'http.url': 'http://shop:3000/metrics?format=text' }, 'probe'],
  [{ 'url.path': '/', 'user_agent.original': 'kube-probe/1.31' }, 'probe'],
  [{ 'url.path': '/patients/7/health' }, 'request'],
  [{ 'url.path': '/metrics/7' }, 'request'],
])('%j is a %s', (values, kind) => {
  expect(read({ attributes: attributes(values) })[0]!.kind).toBe(kind);
});

test('takes ids in base64, enums by name, and null', () => {
  const base64 = (id: string) => Buffer.from(id, 'hex').toString('base64');
  const ids = { traceId: base64(SPAN.traceId), spanId: base64(SPAN.spanId), parentSpanId: '0'.repeat(16) };
  const enums = { kind: 'SPAN_KIND_SERVER', status: { code: 'STATUS_CODE_ERROR', message: null } };
  expect(read({ ...ids, ...enums, name: {}, attributes: null })).toMatchObject([
    { trace: SPAN.traceId, id: SPAN.spanId, parent: undefined, name: '', error: 'error', kind: 'request' },
  ]);
});

test.each([{ traceId: 7 }, { spanId: null }, { endTimeUnixNano: 1e300 }, { startTimeUnixNano: 'soon' }])(
  'leaves out a span with %j',
  (change) => expect(read(change)).toEqual([]),
);
