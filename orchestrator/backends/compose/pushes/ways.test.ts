import { expect, test } from '@jest/globals';
import { layoutOf } from '../../../inputs/compose/layout.ts';
import type { ComposeProject, Service } from '../../../inputs/compose/project.ts';
import { featuresAtHome } from '../../../inputs/compose/telemetry.ts';
import { lostAtHome } from './lost_at_home.ts';
import { changesOf, redirectService } from './redirected_service.ts';
import { storeAtHome, waysOf } from './ways.ts';

const configs = [{ source: 'own', target: '/own.yaml' }];
const collector: Service = { image: 'otel/opentelemetry-collector', command: ['--config=/own.yaml'], configs };
const pushingTo = (url: string): Service => ({ image: 'api', environment: { OTEL_EXPORTER_OTLP_ENDPOINT: url } });

function layoutWith(services: ComposeProject['services'], content = '') {
  const project = { name: 'shop', services: { api: { image: 'api' }, ...services }, configs: { own: { content } } };
  return layoutOf(project, undefined, { compose: { file: '', services: ['api:80'] }, metrics: { path: '/metrics' } });
}

function atHome(...given: Parameters<typeof layoutWith>) {
  const layout = layoutWith(...given);
  const ways = waysOf(layout);
  return { store: storeAtHome(layout, ways), losses: lostAtHome(layout, ways).map(({ reason }) => reason) };
}

const PROMOTES = { promote_resource_attributes: expect.arrayContaining(['service.name']) };
const strategy = (name: string) => ({ translation_strategy: name });

test.each([
  ['http://store:4318', { image: 'grafana/otel-lgtm' }, PROMOTES],
  ['https://otlp-gateway-prod-eu-west-2.grafana.net/otlp', { image: 'redis' }, PROMOTES],
  ['http://store:9009/otlp', { image: 'grafana/mimir' }, strategy('UnderscoreEscapingWithoutSuffixes')],
  [
    'http://store:9009/otlp',
    { image: 'grafana/mimir', command: ['-distributor.otel-metric-suffixes-enabled', '-target=all'], configs },
    { ...strategy('UnderscoreEscapingWithSuffixes'), promote_resource_attributes: ['service.name', 'host.name'] },
  ],
  [
    'http://store:8428/opentelemetry',
    { image: 'victoriametrics/victoria-metrics' },
    { ...strategy('NoTranslation'), promote_all_resource_attributes: true },
  ],
  [
    'http://store:8428/opentelemetry',
    { image: 'victoriametrics/victoria-metrics', command: ['--opentelemetry.usePrometheusNaming=true'] },
    strategy('UnderscoreEscapingWithSuffixes'),
  ],
])('what goes to %s, %j, is stored as there', (url, store, otlp) => {
  const found = atHome(
    { api: pushingTo(url), store },
    'limits:\n  promote_otel_resource_attributes: "service.name, host.name"',
  );
  expect(found).toMatchObject({ store: { otlp }, losses: [] });
});

test('a vendor is unknown, and so are two stores that differ', () => {
  expect(atHome({ api: pushingTo('https://vendor.example') }).store).toEqual({ name: 'vendor.example' });
  const stores = { lgtm: { image: 'grafana/otel-lgtm' }, mimir: { image: 'grafana/mimir' } };
  expect(atHome(stores).store).toEqual({ name: 'your store' });
  expect(atHome({ ...stores, api: pushingTo('http://lgtm:4318') }).store?.name).toBe('otel-lgtm');
});

test("a collector's metrics go by its pipeline, to a store that takes them if it has one", () => {
  const services = { collector, jaeger: { image: 'jaegertracing/all-in-one' }, mimir: { image: 'grafana/mimir' } };
  const lossesOf = (exporters: string) =>
    atHome(
      services,
      `exporters: { otlp/jaeger: { endpoint: 'jaeger:4317' }, otlp: { endpoint: 'mimir:9009' }, otlphttp: { endpoint: 'http://mimir:9009/otlp' } }
service: { pipelines: { traces: { receivers: [otlp], exporters: [otlp/jaeger] }, metrics: { receivers: [otlp], exporters: [${exporters}] } } }`,
    ).losses;
  expect(lossesOf('otlp/jaeger')).toEqual(['jaeger accepts only traces']);
  expect(lossesOf('otlp')).toEqual(['your Mimir accepts OTLP only over HTTP, and not over gRPC']);
  expect(lossesOf('otlp/jaeger, otlphttp')).toEqual([]);
});

const JOBS = "scrape_configs: [{ job_name: api, scrape_interval: 15s, static_configs: [{ targets: ['api:80'] }] }]";
const scraping = (exporter: string) =>
  `receivers: { prometheus: { config: { ${JOBS} } } }\nservice: { pipelines: { metrics: { receivers: [prometheus], exporters: [${exporter}] } } }`;
const vmagent = { image: 'victoriametrics/vmagent', command: ['-promscrape.config=/own.yaml'], configs };

test.each([
  [collector, scraping('otlphttp')],
  [vmagent, JOBS],
  [
    { image: 'grafana/alloy', configs },
    'prometheus.scrape "a" {\n job_name = "api"\n scrape_interval = "15s"\n targets = [{ __address__ = "api:80" }]\n}',
  ],
])('a page that %j scrapes is not scraped by the run, too', (agent, content) => {
  const layout = layoutWith({ agent }, content);
  expect(layout.scrapes).toEqual([]);
  expect(layout.scrapeSources.ofAgents).toContainEqual({ job: 'api', address: 'api:80', intervalMs: 15_000 });
  expect(redirectService(layout, 'agent').files['/own.yaml']).toMatch(/scrape_interval(: | = ")1000ms/);
});

test('the run scrapes a page that the collector keeps to itself, and the jobs of Promtail stay as they are', () => {
  expect(layoutWith({ collector }, scraping('debug')).scrapes).toHaveLength(1);
  const layout = layoutWith({ agent: { image: 'grafana/promtail', configs } }, JOBS);
  expect([layout.scrapes.length, redirectService(layout, 'agent').files]).toEqual([1, {}]);
});

test("the files for a vendor's TLS are removed from the variables of the service and of its image", () => {
  const api = { image: 'api', environment: { OTEL_EXPORTER_OTLP_CERTIFICATE: '/ca.pem' } };
  const ofImage = { OTEL_EXPORTER_OTLP_ENDPOINT: 'https://vendor.example', OTEL_EXPORTER_OTLP_CLIENT_KEY: '/key.pem' };
  const { environment } = changesOf(api, redirectService(layoutWith({ api }), 'api', ofImage), () => '');
  expect(environment).not.toHaveProperty('OTEL_EXPORTER_OTLP_CERTIFICATE');
  expect(environment).toHaveProperty('OTEL_EXPORTER_OTLP_CLIENT_KEY', null);
});

test('the flags for PromQL are known only if Prometheus is the one store, and no script starts it', () => {
  const prometheus = { image: 'prom/prometheus', command: ['--enable-feature=agent,promql-experimental-functions'] };
  const featuresOf = (services: ComposeProject['services']) => featuresAtHome({ name: 'shop', services });
  expect(featuresOf({ prometheus })).toEqual(['promql-experimental-functions']);
  expect(featuresOf({ prometheus, mimir: { image: 'grafana/mimir' } })).toBeUndefined();
  expect(featuresOf({ prometheus: { image: 'prom/prometheus', entrypoint: ['/start.sh'] } })).toBeUndefined();
});
