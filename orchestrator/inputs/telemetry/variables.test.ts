import { expect, test } from '@jest/globals';
import { exportsMetrics, intervalAtHomeMs, redirectText, redirectVariables, type Variables } from './variables.ts';

const receiverUrl = 'http://127.0.0.1:9';
const redirected = (environment: Variables) =>
  redirectVariables(environment, { receiverUrl, stays: ({ host }) => host === 'otel' });

test('an address is redirected to the run in the form that it has', () => {
  for (const [name, before, after] of [
    ['OTEL_EXPORTER_OTLP_ENDPOINT', 'https://user:key@vendor.example/otlp', receiverUrl],
    ['OTEL_EXPORTER_OTLP_ENDPOINT', 'vendor.example:4317', '127.0.0.1:9'],
    ['OTEL_EXPORTER_OTLP_METRICS_ENDPOINT', 'https://vendor.example:4317', receiverUrl],
    ['OTEL_EXPORTER_OTLP_METRICS_ENDPOINT', 'https://vendor.example/v2/datapoint', `${receiverUrl}/v1/metrics`],
    ['MANAGEMENT_OTLP_TRACING_ENDPOINT', 'https://vendor.example/v1/traces', `${receiverUrl}/v1/traces`],
    ['Otlp__Endpoint', 'https://vendor.example', receiverUrl],
    ['METRICS_URL', 'https://vendor.example/api/prom/push', `${receiverUrl}/api/v1/write`],
    [
      'JAVA_OPTS',
      '-Xmx1g -Dotel.exporter.otlp.endpoint=https://x.example',
      `-Xmx1g -Dotel.exporter.otlp.endpoint=${receiverUrl}`,
    ],
    ['OTEL_EXPORTER_ZIPKIN_ENDPOINT', 'https://vendor.example/api/v2/spans', `${receiverUrl}/api/v2/spans`],
    ['SENTRY_DSN', 'https://key@vendor.example/7', 'http://key@127.0.0.1:9/7'],
    ['OTEL_EXPORTER_OTLP_ENDPOINT', 'http://otel:4318', undefined],
    ['MIMIR_URL', 'https://vendor.example/api/v1/push', `${receiverUrl}/api/v1/write`],
    ['NOTIFY_URL', 'https://notify.example/api/v1/push', undefined],
    ['USE_PUSHGATEWAY', 'false', undefined],
    ['OTLP_LISTEN_ADDR', '0.0.0.0:9000', undefined],
    ['PAYMENTS_URL', 'https://pay.example/v1/metrics', undefined],
  ] as const)
    expect(redirected({ [name]: before }).variables[name]).toBe(after);
});

test("a vendor's credentials go, and the notes name only its host", () => {
  const credentials = { OTEL_EXPORTER_OTLP_HEADERS: 'key=hush', OTEL_EXPORTER_OTLP_CERTIFICATE: '/ca.pem' };
  const { variables, unset, notes } = redirected({
    ...credentials,
    OTEL_EXPORTER_OTLP_ENDPOINT: 'me:hush@vendor.example:443',
  });
  expect(variables.OTEL_EXPORTER_OTLP_HEADERS).toBe('');
  expect([variables.OTEL_EXPORTER_OTLP_CERTIFICATE, unset]).toEqual([undefined, ['OTEL_EXPORTER_OTLP_CERTIFICATE']]);
  expect(variables.OTEL_EXPORTER_OTLP_INSECURE).toBe('true');
  expect(notes).toEqual(['sends its telemetry to the run instead of vendor.example (OTEL_EXPORTER_OTLP_ENDPOINT)']);
  const kept = redirected({ ...credentials, OTEL_EXPORTER_OTLP_ENDPOINT: 'http://otel:4318' });
  expect(kept.variables.OTEL_EXPORTER_OTLP_HEADERS).toBe(undefined);
});

test("deltas for a vendor become sums, and those for the team's Prometheus stay", () => {
  const name = 'OTEL_EXPORTER_OTLP_METRICS_TEMPORALITY_PREFERENCE';
  const after = (url: string) => redirected({ [name]: 'delta', OTEL_EXPORTER_OTLP_ENDPOINT: url }).variables[name];
  expect(['https://vendor.example', 'http://prometheus:9090/api/v1/otlp'].map(after)).toEqual([
    'cumulative',
    undefined,
  ]);
});

test('intervals only get shorter, and the timeout fits the interval', () => {
  expect(redirected({})).toEqual({
    variables: {
      OTEL_EXPORTER_OTLP_ENDPOINT: receiverUrl,
      OTEL_METRIC_EXPORT_INTERVAL: '1000',
      OTEL_METRIC_EXPORT_TIMEOUT: '1000',
      OTEL_BSP_SCHEDULE_DELAY: '1000',
    },
    notes: [],
    warnings: [],
  });
  const { variables } = redirected({ OTEL_METRIC_EXPORT_INTERVAL: '200', OTEL_METRIC_EXPORT_TIMEOUT: '30000' });
  expect([variables.OTEL_METRIC_EXPORT_INTERVAL, variables.OTEL_METRIC_EXPORT_TIMEOUT]).toEqual([undefined, '200']);
});

test("Micrometer's maxima and percentiles keep their window", () => {
  const step = { MANAGEMENT_OTLP_METRICS_EXPORT_STEP: 'PT10S' };
  const windowOf = (environment: Variables) =>
    redirected(environment).variables.MANAGEMENT_METRICS_DISTRIBUTION_EXPIRY_ALL;
  const own = { ...step, MANAGEMENT_METRICS_DISTRIBUTION_EXPIRY_ALL: '5m' };
  expect([{ SPRING_PROFILES_ACTIVE: 'dev' }, step, own, {}].map(windowOf)).toEqual([
    '1m',
    'PT10S',
    undefined,
    undefined,
  ]);
  expect(intervalAtHomeMs(step)).toBe(10_000);
});

test('in a file, only addresses of exporters change', () => {
  const kept = ['# https://a.example:4317', 'db: db.example:5432', 'listen: otel:4317', 'pay: https://pay.example/v1'];
  const before = [
    'OTEL_EXPORTER_OTLP_ENDPOINT=https://b.example',
    'to: c.example:4317',
    'url: "https://d.example/v1/logs"',
  ];
  const after = [`OTEL_EXPORTER_OTLP_ENDPOINT=${receiverUrl}`, 'to: 127.0.0.1:9', `url: "${receiverUrl}/v1/logs"`];
  expect(redirectText([...kept, ...before].join('\n'), { receiverUrl, stays: ({ host }) => host === 'otel' })).toEqual({
    text: [...kept, ...after].join('\n'),
    hosts: ['b.example', 'c.example', 'd.example'],
  });
});

test('a file of the SDK is named, since it overrides the variables', () => {
  expect(redirected({ OTEL_CONFIG_FILE: '/otel.yaml' }).warnings[0]!).toMatch(/the file in OTEL_CONFIG_FILE/);
});

test('an endpoint for traces alone shows no pushed metrics', () => {
  expect(exportsMetrics({ OTEL_EXPORTER_OTLP_ENDPOINT: 'http://otel:4318' })).toBe(true);
  expect(exportsMetrics({ OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: 'http://otel:4317' })).toBe(false);
  expect(exportsMetrics({ OTEL_EXPORTER_OTLP_ENDPOINT: 'otel:4317', OTEL_METRICS_EXPORTER: 'none' })).toBe(false);
});
