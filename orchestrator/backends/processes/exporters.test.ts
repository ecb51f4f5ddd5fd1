import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, expect, test } from '@jest/globals';
import type { ClusterPlan, NodeCommand } from '../../../api/system.ts';
import type { RunContext } from '../../context/run_context.ts';
import { CodeSearch } from '../../inputs/telemetry/in_code.ts';
import type { Cluster, ClusterOptions } from '../../members/types.ts';
import { openEntrance } from '../../programs/relay.ts';
import { type ExporterOptions, leadCommand } from './exporters.ts';
import { withExportersInCode } from './exporters_in_code.ts';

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

function homeWith(files: Record<string, string>) {
  const own = mkdtempSync(join(home, 'code-'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(own, name)), { recursive: true });
    writeFileSync(join(own, name), text);
  }
  return { home: own, codeSearch: new CodeSearch() };
}

test.each([
  ['shop.toml', 'url = "https://vendor.invalid/api/v1/write"'],
  ['src/otel.ts', "new OTLPMetricExporter({ url: 'https://vendor.invalid/v1/metrics' })"],
  ['app.py', 'OTLPSpanExporter(\n  insecure=False, endpoint="https://vendor.invalid")'],
  ['src/application.yml', 'otel:\n  exporter:\n    otlp:\n      endpoint: https://vendor.invalid'],
])('an outside address in %s stops the start', (name, text) => {
  const start = () => lead({ arguments: ['--settings=shop.toml'] }, homeWith({ [name]: text }));
  expect(start).toThrow(/:\d has an exporter to vendor.invalid:443/);
});

test('tests, libraries, comments, messages and marked lines stop nothing, and a default is replaced', () => {
  const line = "new OTLPTraceExporter({ url: 'https://vendor.invalid/v1/traces' })";
  const options = homeWith({
    ...Object.fromEntries(['a.test.js', 'tests/a.js', 'docs/a.js', 'node_modules/a/a.js'].map((name) => [name, line])),
    'comments.js': `// ${line}\n/*\n${line}\n*/\nstart(); // ${line}\n${line} // gameday-ignore`,
    'texts.py': `"""\n${line}\n"""\nprint("see https://vendor.invalid/docs/otlp")`,
    'default.py': 'OTLPSpanExporter(endpoint=os.environ.get("SPANS", "https://vendor.invalid/v1/traces"))',
    'default.js': "new OTLPMetricExporter({ url: process.env.SUMS ?? 'https://vendor.invalid/v1/metrics' })",
    'in_compose.js': "new OTLPTraceExporter({ url: 'http://collector:4318' })",
    'application-prod.yml': 'otlp.endpoint: https://vendor.invalid',
  });
  const said: string[] = [];
  const { environment } = lead({}, { ...options, onLed: (_, { warnings }) => said.push(...warnings) });
  expect(environment).toMatchObject({ SPANS: `${INTAKE}/v1/traces`, SUMS: `${INTAKE}/v1/metrics` });
  expect(said.map((text) => /as (\S+) says/.exec(text)![1]).sort()).toEqual([
    'application-prod.yml:1',
    'in_compose.js:1',
  ]);
});

test('a port of loopback in the code leads to the run, and stops it if another program has the port', async () => {
  const intake = await openEntrance('127.0.0.1', 0, (socket) => socket.end('the run'));
  const other = await openEntrance('127.0.0.1', 0, (socket) => socket.destroy());
  const { home } = homeWith({ 'app.py': `OTLPSpanExporter(endpoint="http://localhost:${other.port}")` });
  const otlpEndpoint = `http://127.0.0.1:${intake.port}`;
  const options = { home, otlpEndpoint, leadsExporters: true, manifest: {}, onLed: () => undefined };
  const driver = withExportersInCode({ start: async () => ({}) as Cluster }, false);
  const start = () => driver.start(options as unknown as ClusterOptions, {} as RunContext);
  try {
    await expect(start()).rejects.toThrow(/app.py:1 has an exporter to localhost/);
    other.close();
    await start();
    expect(await text(connect(other.port, '127.0.0.1'))).toBe('the run');
  } finally {
    intake.close();
    await driver.close!();
  }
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
