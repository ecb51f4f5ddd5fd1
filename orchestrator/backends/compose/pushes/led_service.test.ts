import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { dependenciesOf } from '../../../inputs/compose/dependencies.ts';
import { layoutOf } from '../../../inputs/compose/layout.ts';
import { containersOf } from '../../../inputs/compose/members.ts';
import type { ComposeProject, Service } from '../../../inputs/compose/project.ts';
import { pushesMetrics } from '../../../inputs/compose/pushing.ts';
import { INTAKE, mayPush, receiversOf } from '../../../inputs/compose/telemetry.ts';
import { CodeSearch } from '../../../inputs/telemetry/in_code.ts';
import { leadCode } from './led_code.ts';
import { changesOf, leadService } from './led_service.ts';
import { lostAtHome } from './lost_at_home.ts';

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

test('a collector is known by its configuration, and gets another in place of its config', () => {
  const layout = layoutWith({ relay, api: { image: 'api', depends_on: { relay: {} } } });
  const written: string[] = [];
  const changes = changesOf(relay, leadService(layout, 'relay'), (name, text) => `/copy/${written.push(text)}/${name}`);
  expect(changes).toMatchObject({
    command: ['/relay', '--config=/otel.yaml'],
    volumes: [{ source: '/copy/1/otel.yaml', target: '/otel.yaml' }],
    configs: [],
  });
  expect(written[0]).toContain(INTAKE.url);
  expect(JSON.stringify([changes, written])).not.toContain('vendor.example');
  expect(dependenciesOf(layout).names).toEqual([]);
  expect(pushesMetrics(layout.project, 'api')).toBe(true);
});

test.each([
  ['http://relay:4318', undefined],
  ['http://localhost:4318', undefined],
  ['http://tempo:4318', INTAKE.url],
  ['http://unknown:4318', INTAKE.url],
  ['https://vendor.example', INTAKE.url],
])('the endpoint %s of an image becomes %s', (endpoint, after) => {
  const layout = layoutWith({ relay, unknown: { image: 'acme/gateway' }, tempo: { image: 'grafana/tempo' } });
  const { variables } = leadService(layout, 'api', { OTEL_EXPORTER_OTLP_ENDPOINT: endpoint });
  expect(variables.OTEL_EXPORTER_OTLP_ENDPOINT).toBe(after);
});

test("an agent's addresses are led in its files and its command, or it is not started", () => {
  const agent = {
    image: 'grafana/alloy',
    configs: [{ source: 'otel' }],
    command: ['-url=https://a.example/api/v1/write'],
  };
  const content = 'url = "https://b.example/api/prom/push"';
  const { files, words, notes } = leadService(layoutWith({ agent }, content), 'agent');
  expect(files).toEqual({ '/otel': `url = "${INTAKE.url}/api/v1/write"` });
  expect(words(agent.command)).toEqual([`-url=${INTAKE.url}/api/v1/write`]);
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
  expect(lostAtHome(layout, new CodeSearch()).join()).toMatch(said);
});

const folder = mkdtempSync(join(tmpdir(), 'gameday-led-code-'));
afterAll(() => rmSync(folder, { recursive: true }));

function ledBuild(files: Record<string, string>) {
  const context = mkdtempSync(join(folder, 'context-'));
  for (const [name, text] of Object.entries({ Dockerfile: 'FROM base\nWORKDIR /app\nCOPY . .', ...files })) {
    mkdirSync(dirname(join(context, name)), { recursive: true });
    writeFileSync(join(context, name), text);
  }
  const layout = layoutWith({ api: { build: { context }, extra_hosts: ['go.example=10.0.0.1'] } });
  const led = leadService(
    layout,
    'api',
    {},
    leadCode(layout, 'api', {}, { search: new CodeSearch(), hasOtherImages: false }),
  );
  return { ...led, changes: changesOf(layout.project.services.api!, led, () => '/copy') };
}

test('in an image, a script is covered, a default is set, and what is compiled loses its host', () => {
  const { files, variables, changes, warnings } = ledBuild({
    'src/otel.js': "new OTLPMetricExporter({\n  url: 'https://js.example/v1/metrics' })",
    'main.go': 'otlptracegrpc.New(ctx, otlptracegrpc.WithEndpoint("go.example:443"))',
    'application.yml': `otlp:\n  url: \${METRICS:https://java.example/v1/metrics}`,
  });
  expect(files).toEqual({ '/app/src/otel.js': `new OTLPMetricExporter({\n  url: '${INTAKE.url}/v1/metrics' })` });
  expect(variables.METRICS).toBe(`${INTAKE.url}/v1/metrics`);
  expect(changes.extra_hosts?.toSorted()).toEqual(['go.example=0.0.0.0', 'js.example=0.0.0.0']);
  expect(warnings).toEqual([expect.stringContaining('cannot reach go.example in the run, an address from main.go:1')]);
  expect(() => ledBuild({ 'main.go': 'otlptracegrpc.WithEndpoint("192.0.2.1:4317")' })).toThrow(/main.go:1/);
});
