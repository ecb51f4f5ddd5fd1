import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, expect, test } from '@jest/globals';
import type { ClusterPlan, NodeCommand } from '../../../api/system.ts';
import type { RunContext } from '../../context/run_context.ts';
import type { Cluster, ClusterOptions } from '../../members/types.ts';
import { freePort } from '../../programs/process/ports.ts';
import { openEntrance } from '../../programs/relay.ts';
import { type ExporterOptions, redirectCommand } from './exporters.ts';
import { withOtlpPorts } from './otlp_ports.ts';

const RECEIVER = 'http://127.0.0.1:7';
const ENDPOINT = 'OTEL_EXPORTER_OTLP_ENDPOINT';
const home = mkdtempSync(join(tmpdir(), 'gameday-exporters-'));
afterAll(() => rmSync(home, { recursive: true }));

const plan: ClusterPlan = {
  nodes: [],
  backing: [{ index: 0, host: '127.0.0.1', ports: { otlp: 5000 }, dataDirectory: '' }],
  sharedDirectory: '',
  tools: {},
};

function redirect(
  command: Partial<NodeCommand>,
  options: Partial<ExporterOptions> = {},
  instance?: string,
): NodeCommand {
  const whole = { command: 'server', arguments: [], environment: {}, ...command };
  return redirectCommand(
    whole,
    { name: 'shop', instance },
    { home, plan, redirectsExporters: true, otlpEndpoint: RECEIVER, ...options },
  );
}

test("the default, the manifest's and a .env file's addresses lead to the run, but a member's stays", () => {
  writeFileSync(join(home, 'shop.env'), 'OTEL_EXPORTER_OTLP_METRICS_ENDPOINT=https://vendor.invalid/v1/metrics\n');
  const endpointAfter = (url: string) => redirect({ environment: { [ENDPOINT]: url } }).environment[ENDPOINT];
  expect(['', 'http://localhost:4318', 'https://vendor.invalid:5000'].map(endpointAfter)).toEqual(
    Array(3).fill(RECEIVER),
  );
  expect(endpointAfter('http://localhost:5000')).toBe('http://localhost:5000');
  expect(redirect({ arguments: ['--env-file=shop.env'] }).environment).toMatchObject({
    OTEL_EXPORTER_OTLP_METRICS_ENDPOINT: `${RECEIVER}/v1/metrics`,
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
  expect(redirect({ arguments: words('https://vendor.invalid') }).arguments).toEqual(words(RECEIVER));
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
  const redirected = redirect({ arguments: words });
  const [, variable] = /--config=env:(\w+)$/.exec(redirected.arguments.at(-1)!)!;
  expect(redirected.environment[variable!]).toContain(RECEIVER);
  expect(JSON.stringify(redirected)).not.toMatch(/vendor.invalid|otel.yaml/);
});

test("a usual port of OTLP leads to the run, but only for the run's members", async () => {
  const receiver = await openEntrance('127.0.0.1', 0, (socket) => socket.end('the run'));
  const port = await freePort();
  let ids = [process.pid];
  const cluster = { all: [{ member: { processes: { ids: () => ids } } }] } as unknown as Cluster;
  const options = {
    otlpEndpoint: `http://127.0.0.1:${receiver.port}`,
    redirectsExporters: true,
    onRedirected: () => undefined,
  };
  // A port that another program has is left to it.
  const driver = withOtlpPorts({ start: async () => cluster }, [receiver.port, port]);
  try {
    await driver.start(options as unknown as ClusterOptions, {} as RunContext);
    expect(await text(connect(port, '127.0.0.1'))).toBe('the run');
    ids = [];
    expect(await text(connect(port, '127.0.0.1'))).toBe('');
  } finally {
    receiver.close();
    await driver.close!();
  }
});

test("without a receiver nothing is exported, and Gameday's own systems are left alone", () => {
  const environment = { [ENDPOINT]: 'https://vendor.invalid' };
  expect(redirect({ environment }, { otlpEndpoint: undefined }).environment).toMatchObject({
    [ENDPOINT]: 'http://nowhere.invalid',
    OTEL_METRICS_EXPORTER: 'none',
  });
  expect(redirect({ environment }, { redirectsExporters: false }).environment).toEqual(environment);
});

test('peers get an instance, unless they have one', () => {
  const attributes = (given: string) =>
    redirect({ environment: { OTEL_RESOURCE_ATTRIBUTES: given } }, {}, '2').environment.OTEL_RESOURCE_ATTRIBUTES;
  expect(['team=a', 'service.instance.id=x'].map(attributes)).toEqual([
    'team=a,service.instance.id=2',
    'service.instance.id=x',
  ]);
});
