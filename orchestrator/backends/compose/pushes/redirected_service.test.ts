import { expect, test } from '@jest/globals';
import { dependenciesOf } from '../../../inputs/compose/dependencies.ts';
import { type Layout, layoutOf } from '../../../inputs/compose/layout.ts';
import { containersOf } from '../../../inputs/compose/members.ts';
import type { ComposeProject, Service } from '../../../inputs/compose/project.ts';
import { pushesMetrics } from '../../../inputs/compose/pushing.ts';
import { mayPush, RECEIVER, receiversOf } from '../../../inputs/compose/telemetry.ts';
import { lostAtHome } from './lost_at_home.ts';
import { changesOf, redirectService } from './redirected_service.ts';
import { waysOf } from './ways.ts';

const COLLECTOR = `
  exporters: { otlphttp: { endpoint: "$\${env:VENDOR}" } }
  service: { pipelines: { metrics: { receivers: [otlp], exporters: [otlphttp] } } }`;
const relay: Service = {
  image: 'empty',
  command: ['/relay', '--config=/otel.yaml', '--set=exporters.otlphttp.logs_endpoint=https://vendor.example'],
  environment: { VENDOR: 'https://vendor.example' },
  configs: [{ source: 'otel', target: '/otel.yaml' }],
};

function layoutWith(services: ComposeProject['services'], content = COLLECTOR) {
  const project = { name: 'shop', services: { api: { image: 'api' }, ...services }, configs: { otel: { content } } };
  return layoutOf(project, undefined, { compose: { file: 'compose.yaml', services: ['api:80'] } });
}

function reasonsOf(layout: Layout): string {
  return lostAtHome(layout, waysOf(layout))
    .map(({ reason }) => reason)
    .join();
}

test('a collector is known by its configuration, and gets another in place of its config', () => {
  const layout = layoutWith({ relay, api: { image: 'api', depends_on: { relay: {} } } });
  const written: string[] = [];
  const changes = changesOf(
    relay,
    redirectService(layout, 'relay'),
    (name, text) => `/copy/${written.push(text)}/${name}`,
  );
  expect(changes).toMatchObject({
    command: ['/relay', '--config=/otel.yaml'],
    volumes: [{ source: '/copy/1/otel.yaml', target: '/otel.yaml' }],
    configs: [],
  });
  expect(written[0]).toContain(RECEIVER.url);
  expect(JSON.stringify([changes, written])).not.toContain('vendor.example');
  expect(dependenciesOf(layout).names).toEqual([]);
  expect(pushesMetrics(layout.project, 'api')).toBe(true);
});

test.each([
  ['http://relay:4318', undefined],
  ['http://localhost:4318', undefined],
  ['http://tempo:4318', RECEIVER.url],
  ['http://unknown:4318', RECEIVER.url],
  ['https://vendor.example', RECEIVER.url],
])('the endpoint %s of an image becomes %s', (endpoint, after) => {
  const layout = layoutWith({ relay, unknown: { image: 'acme/gateway' }, tempo: { image: 'grafana/tempo' } });
  const { variables } = redirectService(layout, 'api', { OTEL_EXPORTER_OTLP_ENDPOINT: endpoint });
  expect(variables.OTEL_EXPORTER_OTLP_ENDPOINT).toBe(after);
});

test("an agent's addresses are redirected in its files and its command, or it is not started", () => {
  const agent = {
    image: 'grafana/alloy',
    configs: [{ source: 'otel' }],
    command: ['-url=https://a.example/api/v1/write'],
  };
  const content = 'url = "https://b.example/api/prom/push"';
  const { files, words, notes } = redirectService(layoutWith({ agent }, content), 'agent');
  expect(files).toEqual({ '/otel': `url = "${RECEIVER.url}/api/v1/write"` });
  expect(words(agent.command)).toEqual([`-url=${RECEIVER.url}/api/v1/write`]);
  expect(notes).toEqual(['sends its telemetry to the run instead of b.example (otel) and a.example (its command)']);
  expect(layoutWith({ agent }, content).started).toContain('agent');
  for (const unknown of ['endpoint = "c.example:443"', 'otelcol.exporter.datadog "all" {}'])
    expect(layoutWith({ agent }, unknown).started).toEqual(['api']);
});

test('the run stands in for stores, for agents of vendors, and for collectors that it cannot read', () => {
  const replaced = {
    lgtm: { image: 'grafana/otel-lgtm' },
    jaeger: { image: 'jaegertracing/all-in-one:1.60' },
    datadog: { image: 'gcr.io/datadoghq/agent:7' },
    baked: { image: 'registry.example/otel-collector' },
  };
  const layout = layoutWith({
    ...replaced,
    mimir: { image: 'grafana/mimir', labels: { 'gameday.observer': 'false' } },
  });
  expect(layout.started).toEqual(['api', 'mimir']);
  expect(receiversOf(layout)).toEqual(Object.keys(replaced));
});

test('a Prometheus without a receiver is no sign of pushes', () => {
  expect(mayPush(layoutWith({ prometheus: { image: 'prom/prometheus' } }))).toBe(false);
  expect(mayPush(layoutWith({ prometheus: { command: ['--web.enable-otlp-receiver'] } }))).toBe(true);
});

test('a store from which the system reads is started, and a fault on another is told how to have it', () => {
  const store = { image: 'victoriametrics/victoria-metrics' };
  const withUrl = (url: string) => layoutWith({ store, api: { image: 'api', environment: { STORE: url } } });
  expect(withUrl('http://store:8428').started).toEqual(['api', 'store']);
  expect(containersOf(withUrl('http://store:8428/api/v1/write')).refusals.get('store')).toContain('gameday.observer');
});

test.each([
  ['/api/v1/otlp', [], /is missing --web.enable-otlp-receiver/],
  ['/api/v1/otlp', ['--enable-feature=otlp-write-receiver'], /is missing --web.enable-otlp-receiver/],
  ['/api/v1/write', ['--web.enable-otlp-receiver'], /is missing --web.enable-remote-write-receiver/],
  ['', ['--web.enable-otlp-receiver'], /accepts OTLP only under \/api\/v1\/otlp/],
  ['/api/v1/otlp/v1/metrics', ['--web.enable-otlp-receiver'], /^$/],
])('pushes to "%s" of a Prometheus 3 with %j: %s', (path, command, said) => {
  const api = { image: 'api', environment: { OTEL_EXPORTER_OTLP_ENDPOINT: `http://prometheus:9090${path}` } };
  const layout = layoutWith({ api, prometheus: { image: 'prom/prometheus:v3.5.0', command } });
  expect(reasonsOf(layout)).toMatch(said);
});

const JAEGER = { OTEL_EXPORTER_OTLP_ENDPOINT: 'http://jaeger:4318' };
const TO_PROMETHEUS = 'http://prometheus:9090/api/v1/otlp';
const METRICS = 'OTEL_EXPORTER_OTLP_METRICS_ENDPOINT';
const TRACES = { OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: 'http://jaeger:4318/v1/traces' };

function withJaeger(environment: Record<string, string>, command: string[], others: ComposeProject['services'] = {}) {
  const stores = { jaeger: { image: 'jaegertracing/all-in-one' }, prometheus: { image: 'prom/prometheus', command } };
  return layoutWith({ api: { image: 'api', environment }, ...stores, ...others });
}

test.each([
  [JAEGER, true, /^jaeger accepts only traces$/],
  [{ ...JAEGER, OTEL_METRICS_EXPORTER: 'none' }, true, /^$/],
  [{ ...JAEGER, [METRICS]: `${TO_PROMETHEUS}/v1/metrics` }, true, /^$/],
  [{ [METRICS]: TO_PROMETHEUS }, true, /needs the whole path/],
  [{ OTEL_EXPORTER_OTLP_ENDPOINT: TO_PROMETHEUS, OTEL_EXPORTER_OTLP_PROTOCOL: 'grpc' }, true, /not over gRPC/],
  [TRACES, false, /^$/],
  [{ OTLP_URL: 'http://jaeger:4318', METRICS_OTLP_URL: TO_PROMETHEUS }, true, /^$/],
])('an SDK with %j, and a Prometheus that receives: %s', (environment, receives, said) =>
  expect(reasonsOf(withJaeger(environment, receives ? ['--web.enable-otlp-receiver'] : []))).toMatch(said),
);

test('an SDK with an address only for traces gets none for its metrics, which so are lost as at home', () =>
  expect(redirectService(withJaeger(TRACES, []), 'api').variables).not.toHaveProperty('OTEL_EXPORTER_OTLP_ENDPOINT'));

test('a collector that is named after Jaeger may take metrics', () =>
  expect(reasonsOf(withJaeger(JAEGER, [], { jaeger: relay }))).toBe(''));

test('the pushes of other services are spared', () => {
  const others = { cart: { image: 'cart', environment: { OTEL_SERVICE_NAME: 'basket' } } };
  const layout = withJaeger(JAEGER, [], others);
  expect(lostAtHome(layout, waysOf(layout))).toMatchObject([{ services: ['api'], spared: ['basket'] }]);
});
