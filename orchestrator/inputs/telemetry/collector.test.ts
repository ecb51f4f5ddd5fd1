import { expect, test } from '@jest/globals';
import { type Destination, redirectCollector } from './collector.ts';
import { collectorSources, readCollector } from './collector_sources.ts';

const receiverUrl = 'http://run:4318';
const DESTINATIONS: Readonly<Record<string, Destination>> = {
  prometheus: 'store',
  gateway: 'collector',
  tempo: 'traces',
  kafka: 'member',
  '0.0.0.0': 'member',
};
const EXPORTERS = {
  'otlp/vendor': { endpoint: 'vendor.example:443', headers: { key: 'hush' }, auth: { authenticator: 'oauth2client' } },
  'otlp_http/vendor': { metrics_endpoint: 'https://vendor.example/m', compression: 'zstd', timeout: '3s' },
  prometheusremotewrite: { endpoint: 'http://prometheus:9090/api/v1/write', namespace: 'shop' },
  'prometheus/scraped': { endpoint: '0.0.0.0:8889' },
  'prometheus/unused': { endpoint: '0.0.0.0:8890' },
  'otlp/gateway': { endpoint: 'gateway:4317' },
  'otlp/tempo': { endpoint: 'tempo:4317' },
  kafka: { brokers: ['kafka:9092'] },
  'kafka/cloud': { brokers: ['kafka:9092', 'vendor.example:9092'] },
  datadog: { api: { key: 'hush' } },
  debug: null,
};

function redirected(pipelines: Readonly<Record<string, readonly string[]>>, more = {}, service = {}) {
  const all = Object.entries(pipelines).map(([name, exporters]) => [name, { receivers: ['otlp'], exporters }]);
  const text = JSON.stringify({
    exporters: EXPORTERS,
    ...more,
    service: { ...service, pipelines: Object.fromEntries(all) },
  });
  return redirectCollector(readCollector(['file'], { environment: {}, read: () => text })!, {
    receiverUrl,
    destinationOf: ({ host }) => DESTINATIONS[host] ?? 'outside',
    isScraped: (port) => port === 8889,
  });
}

test.each([
  [{ metrics: ['otlp/vendor', 'debug'] }, { metrics: ['otlp/vendor', 'debug'] }],
  [{ metrics: ['otlp/vendor', 'prometheusremotewrite'] }, { metrics: ['prometheusremotewrite'] }],
  [
    { metrics: ['prometheusremotewrite', 'prometheus/scraped'] },
    { metrics: ['prometheus/scraped', 'otlp/gameday-arrivals'] },
  ],
  [{ metrics: ['otlp/vendor', 'prometheus/unused'] }, { metrics: ['otlp/vendor', 'prometheus/unused'] }],
  [{ metrics: ['otlp/vendor', 'otlp/gateway'] }, { metrics: ['otlp/gateway'] }],
  [{ 'metrics/a': ['datadog'], metrics: ['prometheusremotewrite'] }, { metrics: ['prometheusremotewrite'] }],
  [{ metrics: ['datadog', 'kafka', 'kafka/cloud'] }, { metrics: ['kafka', 'otlp/gameday'] }],
  [{ traces: ['otlp/tempo'] }, { traces: ['otlp/tempo', 'otlp/gameday'] }],
  [{ traces: ['otlp/tempo', 'otlp/vendor'] }, { traces: ['otlp/tempo', 'otlp/vendor'] }],
])('the data of %j reach the run once, and no vendor', (before, after) => {
  const { fields } = redirected(before);
  const pipelines = Object.entries(after).map(([name, exporters]) => [name, { receivers: ['otlp'], exporters }]);
  expect(fields.service).toEqual({ pipelines: Object.fromEntries(pipelines), extensions: [] });
  expect(Object.keys(fields.exporters!)).toEqual(Object.values(after).flat());
  expect(JSON.stringify(fields)).not.toMatch(/vendor\.example|hush/);
});

test('a redirected exporter keeps the settings that make names and labels', () => {
  const { fields, notes } = redirected({
    metrics: ['prometheusremotewrite', 'datadog'],
    traces: ['otlp/vendor'],
    logs: ['otlp_http/vendor'],
  });
  expect(fields.exporters).toEqual({
    prometheusremotewrite: { endpoint: `${receiverUrl}/api/v1/write`, namespace: 'shop' },
    'otlp/vendor': { endpoint: 'run:4318', tls: { insecure: true } },
    'otlp_http/vendor': { endpoint: receiverUrl, timeout: '3s' },
  });
  expect(notes).toContain('runs without datadog');
});

test('extensions and own telemetry that call out are left out, and long waits are shortened', () => {
  const extensions = { health_check: { endpoint: ':13133' }, oauth2client: { token_url: 'https://vendor.example' } };
  const readers = [{ periodic: { exporter: { otlp: { endpoint: 'https://vendor.example' } } } }];
  const processors = { batch: { timeout: '10s' }, 'batch/fast': null };
  const service = { extensions: Object.keys(extensions), telemetry: { metrics: { readers } } };
  const { fields, notes } = redirected({ metrics: ['otlp/vendor'] }, { extensions, processors }, service);
  expect(JSON.stringify(fields)).not.toContain('vendor.example');
  expect(fields).toMatchObject({
    service: { extensions: ['health_check'] },
    processors: { batch: { timeout: '1000ms' } },
  });
  expect(notes.slice(1)).toEqual([
    'runs without oauth2client and the export of its own telemetry',
    'waits at most a second in batch',
  ]);
});

test('the sources are merged in their order, and references are resolved only for the structure', () => {
  const reference = (source: string) => `\${${source}}`;
  const files: Readonly<Record<string, string>> = {
    '/a.yaml': `{ exporters: "${reference('file:/b.yaml')}", service: { pipelines: { logs: { exporters: [debug] } } } }`,
    '/b.yaml': `otlp: { endpoint: "${reference('env:HOST:-far')}:4317" }`,
  };
  const words = ['--config=file:/a.yaml', '--set', 'exporters.otlp.timeout=3s', '--config', 'env:MORE'];
  const environment = { MORE: 'service::pipelines::logs::exporters: [otlp]' };
  const read = (sources: readonly string[]) => readCollector(sources, { environment, read: (path) => files[path] });
  const { fields, resolved } = read(collectorSources(words))!;
  const endpoint = `${reference('env:HOST:-far')}:4317`;
  expect(fields).toEqual({
    exporters: { otlp: { endpoint, timeout: '3s' } },
    service: { pipelines: { logs: { exporters: ['otlp'] } } },
  });
  expect(resolved(endpoint)).toBe('far:4317');
  expect(collectorSources(['sh', '-c', 'exec /otelcol --config "/a.yaml"'])).toEqual(['/a.yaml']);
  expect(read(['/a.yaml', 'https://vendor.example/more.yaml'])).toBeUndefined();
  expect(read(['/b.yaml'])).toBeUndefined();
});
