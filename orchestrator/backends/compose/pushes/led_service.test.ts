import { expect, test } from '@jest/globals';
import { dependenciesOf } from '../../../inputs/compose/dependencies.ts';
import { layoutOf } from '../../../inputs/compose/layout.ts';
import type { ComposeProject, Service } from '../../../inputs/compose/project.ts';
import { pushesMetrics } from '../../../inputs/compose/pushing.ts';
import { INTAKE, mayPush, receiversOf } from '../../../inputs/compose/telemetry.ts';
import { changesOf, leadService } from './led_service.ts';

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
  expect(notes).toEqual(['sends to the run what it would send to b.example (otel) and a.example (its command)']);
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
