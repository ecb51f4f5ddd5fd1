import { expect, test } from '@jest/globals';
import type { Container } from 'kubernetes-types/core/v1.d.ts';
import { redirectPods } from './exporters.ts';

const RECEIVER = 'http://gameday-intake:4318';
const ENDPOINT = 'OTEL_EXPORTER_OTLP_ENDPOINT';
const VENDOR = 'https://vendor.invalid';
const CONFIGURATION = `
  exporters: { otlphttp: { endpoint: "${VENDOR}" } }
  service: { pipelines: { metrics: { receivers: [otlp], exporters: [otlphttp] } } }`;

const object = (kind: string, name: string, more: object) => ({ apiVersion: 'v1', kind, metadata: { name }, ...more });

function redirect(settings: Partial<Container>) {
  const api: Container = { name: 'api', image: 'api', ...settings };
  const volumeMounts = [{ name: 'files', mountPath: '/etc/otel' }];
  const relay: Container = { name: 'relay', image: 'relay', args: ['--config', '/etc/otel/a.yaml'], volumeMounts };
  const volumes = [{ name: 'files', configMap: { name: 'otel', items: [{ key: 'relay', path: 'a.yaml' }] } }];
  const objects = [
    object('ConfigMap', 'otel', { data: { relay: CONFIGURATION, 'agent.yaml': `url: ${VENDOR}/api/v1/write\n` } }),
    object('Secret', 'vendor', { data: { [ENDPOINT]: Buffer.from(VENDOR).toString('base64') } }),
    object('Service', 'relay', { spec: { selector: { app: 'relay' } } }),
    object('Service', 'tempo', { spec: { selector: { app: 'tempo' } } }),
    object('Pod', 'api', { spec: { containers: [api] } }),
    object('Pod', 'relay', {
      metadata: { name: 'relay', labels: { app: 'relay' } },
      spec: { containers: [relay], volumes },
    }),
  ];
  return { ...redirectPods(objects, { ports: [] } as never), api, relay, objects };
}

const endpoint = (value: string) => ({ env: [{ name: ENDPOINT, value }] });

test.each<[Partial<Container>, string]>([
  [{}, RECEIVER],
  [endpoint(VENDOR), RECEIVER],
  [endpoint('http://$(HOST_IP):4317'), RECEIVER],
  [endpoint('http://relay.production:4317'), RECEIVER],
  [endpoint('http://tempo:4317'), RECEIVER],
  [endpoint('http://relay:4317'), 'http://relay:4317'],
  [{ envFrom: [{ secretRef: { name: 'vendor' } }] }, RECEIVER],
  [{ env: [{ name: ENDPOINT, valueFrom: { secretKeyRef: { name: 'vendor', key: ENDPOINT } } }] }, RECEIVER],
])('a container with %j sends to %s', (settings, value) => {
  expect(redirect(settings).api.env!.filter(({ name }) => name === ENDPOINT)).toEqual([{ name: ENDPOINT, value }]);
});

test("the team's collector sends to the runner, and the run says so", () => {
  const { relay, objects, notes } = redirect({ envFrom: [{ secretRef: { name: 'vendor' } }] });
  expect(relay.args).toEqual([`--config=env:${relay.env![0]!.name}`]);
  expect(relay.env![0]!.value).toContain(RECEIVER);
  expect(JSON.stringify(relay)).not.toContain(VENDOR);
  expect(notes).toEqual([
    expect.stringMatching(/^api .*vendor.invalid/),
    expect.stringMatching(/^relay .*vendor.invalid/),
    'agent.yaml points to the run instead of vendor.invalid',
  ]);
  expect(JSON.stringify(objects[0])).toContain(`url: ${RECEIVER}/api/v1/write`);
  const runner = { 'gameday/role': 'runner' };
  expect(objects.at(-1)).toMatchObject({
    kind: 'Service',
    metadata: { name: 'gameday-intake' },
    spec: { selector: runner },
  });
});
