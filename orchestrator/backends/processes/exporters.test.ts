import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import type { ClusterPlan, NodeCommand } from '../../../api/system.ts';
import { type ExporterOptions, leadCommand } from './exporters.ts';

const INTAKE = 'http://127.0.0.1:7';
const ENDPOINT = 'OTEL_EXPORTER_OTLP_ENDPOINT';
const home = mkdtempSync(join(tmpdir(), 'gameday-exporters-'));
afterAll(() => rmSync(home, { recursive: true }));

const plan: ClusterPlan = {
  nodes: [],
  backing: [{ index: 0, host: '127.0.0.1', ports: { otlp: 5000 }, dataDirectory: '' }],
  sharedDirectory: '',
  tools: {},
};

function lead(command: Partial<NodeCommand>, options: Partial<ExporterOptions> = {}, instance?: string): NodeCommand {
  const whole = { command: 'server', arguments: [], environment: {}, ...command };
  return leadCommand(
    whole,
    { name: 'shop', instance },
    { home, plan, leadsExporters: true, otlpEndpoint: INTAKE, ...options },
  );
}

test("the default, the manifest's and a .env file's addresses lead to the run, but a member's stays", () => {
  writeFileSync(join(home, 'shop.env'), 'OTEL_EXPORTER_OTLP_METRICS_ENDPOINT=https://vendor.invalid/v1/metrics\n');
  const endpointAfter = (url: string) => lead({ environment: { [ENDPOINT]: url } }).environment[ENDPOINT];
  expect(['', 'http://localhost:4318', 'https://vendor.invalid:5000'].map(endpointAfter)).toEqual(
    Array(3).fill(INTAKE),
  );
  expect(endpointAfter('http://localhost:5000')).toBe('http://localhost:5000');
  expect(lead({ arguments: ['--env-file=shop.env'] }).environment).toMatchObject({
    OTEL_EXPORTER_OTLP_METRICS_ENDPOINT: `${INTAKE}/v1/metrics`,
  });
});

test('so do those in the command line', () => {
  const words = (url: string) => [
    `-Dotel.exporter.otlp.endpoint=${url}`,
    'otel.js',
    '--exporter_otlp_endpoint',
    url,
    '',
    `${ENDPOINT}="${url}" exec server`,
  ];
  expect(lead({ arguments: words('https://vendor.invalid') }).arguments).toEqual(words(INTAKE));
});

test.each([
  [['--config', 'otel.yaml', '--set=exporters.otlphttp.timeout=7s']],
  [['-c', 'exec otelcol --config=otel.yaml']],
])('a collector that starts with %j gets another configuration', (words) => {
  const pipelines = 'service: { pipelines: { metrics: { receivers: [otlp], exporters: [otlphttp] } } }';
  writeFileSync(
    join(home, 'otel.yaml'),
    `exporters: { otlphttp: { endpoint: "https://vendor.invalid" } }\n${pipelines}`,
  );
  const led = lead({ arguments: words });
  const [, variable] = /--config=env:(\w+)$/.exec(led.arguments.at(-1)!)!;
  expect(led.environment[variable!]).toContain(INTAKE);
  expect(JSON.stringify(led)).not.toMatch(/vendor.invalid|otel.yaml/);
});

test('an address in a file of settings cannot be led, and is named', () => {
  writeFileSync(join(home, 'shop.toml'), 'url = "https://vendor.invalid/api/v1/write"');
  const said: string[] = [];
  lead({ arguments: ['--settings=shop.toml'] }, { onLed: (_, { warnings }) => said.push(...warnings) });
  expect(said).toEqual([expect.stringContaining('may export to vendor.invalid, as shop.toml says')]);
});

test("without an intake nothing is exported, and Gameday's own systems are left alone", () => {
  const environment = { [ENDPOINT]: 'https://vendor.invalid' };
  expect(lead({ environment }, { otlpEndpoint: undefined }).environment).toMatchObject({
    [ENDPOINT]: 'http://nowhere.invalid',
    OTEL_METRICS_EXPORTER: 'none',
  });
  expect(lead({ environment }, { leadsExporters: false }).environment).toEqual(environment);
});

test('peers get an instance, unless they have one', () => {
  const attributes = (given: string) =>
    lead({ environment: { OTEL_RESOURCE_ATTRIBUTES: given } }, {}, '2').environment.OTEL_RESOURCE_ATTRIBUTES;
  expect(['team=a', 'service.instance.id=x'].map(attributes)).toEqual([
    'team=a,service.instance.id=2',
    'service.instance.id=x',
  ]);
});
