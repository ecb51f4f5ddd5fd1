import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, jest, test } from '@jest/globals';
import { temporaryFolder } from '../../../basics/testing/folders.ts';
import type { RunContext } from '../../context/run_context.ts';
import { madeUpCluster } from '../../inputs/kubernetes/monitors/made_up.ts';
import { chartOf, deployment, service, serviceMonitor } from '../../inputs/kubernetes/monitors/testing/charts.ts';
import type { Cluster } from '../../members/types.ts';
import type { KubernetesObject } from '../../model/kubernetes.ts';
import { ChartScrapes } from './chart_scrapes.ts';

const folder = temporaryFolder();
afterEach(() => void jest.useRealTimers());

const NODE = { index: 0, url: 'http://127.0.0.1:4000', place: { ports: {} }, member: { group: 'node' } };

function scrapesOf(objects: readonly object[], more: Partial<Cluster> = {}, path = '/metrics', asked: string[] = []) {
  const manifest = { name: 'system', metrics: { path }, kubernetes: { path: 'chart' } };
  const record = { faults: [], undiscovered: [] };
  const journal = { record, directory: { path: folder }, update: (fields: object) => Object.assign(record, fields) };
  const context = { options: { loaded: { manifest } }, journal } as unknown as RunContext;
  const cluster = { all: [NODE], nodes: [NODE], ...more } as unknown as Cluster;
  mkdirSync(join(folder, 'prometheus/targets'), { recursive: true });
  const rules = asked.map((job) => ({ expr: `up{job="${job}"}` })) as never;
  return { record, scrapes: new ChartScrapes(cluster, chartOf(...objects), rules, context) };
}

function written(scrapes: ChartScrapes): string[] {
  scrapes.follow();
  scrapes.freeze();
  const groups: { targets: string[]; labels: Record<string, string> }[] = JSON.parse(
    readFileSync(join(folder, 'prometheus/targets/chart.json'), 'utf8'),
  );
  return groups.map(
    ({ targets, labels }) => `${labels.job} ${labels.__scheme__ ?? 'http'}://${targets}${labels.__metrics_path__}`,
  );
}

const API = [deployment('api'), service('api')];
const MONITOR = serviceMonitor({
  endpoints: [{ port: 'http', scheme: 'https', path: '/stats', interval: '20s', scrapeTimeout: '15s' }],
});

test("a process has its pod's labels and the monitor's times, at its own address", () => {
  const { scrapes } = scrapesOf([...API, MONITOR]);
  const { nodes, teamIntervals } = scrapes.facts([{ index: 0, url: NODE.url, ports: {} }]);
  expect(nodes[0]!.target).toMatchObject({ job: 'api', namespace: 'shop', instance: '127.0.0.1:4000' });
  expect(teamIntervals!.byJob).toEqual({ api: 20_000 });
  expect(scrapes.routes().get('127.0.0.1:4000')!.timeoutMs).toBe(15_000);
  expect(written(scrapes)).toEqual(['api http://127.0.0.1:4000/stats']);
  expect(written(scrapesOf([...API, MONITOR], {}, '/own').scrapes)).toEqual(['api http://127.0.0.1:4000/own']);
});

test('without a monitor, a node is scraped as the manifest says', () => {
  const { scrapes } = scrapesOf(API);
  expect(scrapes.listed[0]!.labels).toMatchObject({ job: 'system', namespace: 'shop' });
  expect(written(scrapes)).toEqual(['system http://127.0.0.1:4000/metrics']);
});

test("a node keeps the manifest's job if the rules ask only for that", () => {
  const jobWith = (...asked: string[]) =>
    scrapesOf([...API, MONITOR], {}, '/metrics', asked).scrapes.listed[0]!.labels.job;
  expect([jobWith('system'), jobWith('system', 'api'), jobWith()]).toEqual(['system', 'api', 'api']);
});

function inPods(objects: readonly object[]) {
  const rendered = chartOf(...objects);
  const {
    services,
    pods: [usual],
  } = madeUpCluster(rendered);
  const podAt = (podIP: string, metadata = {}) => ({
    ...usual!,
    metadata: { ...usual!.metadata, name: podIP, ...metadata },
    status: { podIP },
  });
  const state = { pods: [podAt('10.0.0.1')], present: '10.0.0.1' };
  const scrapedPods = {
    rendered,
    chart: { path: 'chart' },
    revision: 0,
    pages: [],
    now: () => ({ services, pods: state.pods }),
    positionOf: ({ metadata }: KubernetesObject) => (metadata.name === state.present ? 0 : undefined),
  };
  const change = (next: typeof state) => {
    Object.assign(state, next);
    scrapedPods.revision += 1;
  };
  return { ...scrapesOf(objects, { scrapedPods }), podAt, change };
}

test('the targets follow a rollout, and a new pod is not expected until Prometheus can have found it', () => {
  jest.useFakeTimers({ doNotFake: ['nextTick', 'setImmediate', 'queueMicrotask'] });
  const { scrapes, record, podAt, change } = inPods([...API, serviceMonitor()]);
  const [first, second] = ['api http://10.0.0.1:8080/metrics', 'api http://10.0.0.2:8080/metrics'];
  expect([written(scrapes), scrapes.undiscoveredNodes]).toEqual([[first], 0]);
  change({ pods: [podAt('10.0.0.1'), podAt('10.0.0.2')], present: '10.0.0.1' });
  expect([written(scrapes), scrapes.undiscoveredNodes]).toEqual([[first, second], 0]);
  expect(scrapes.routes().has('10.0.0.2:8080')).toBe(true);
  change({ pods: [podAt('10.0.0.1', { deletionTimestamp: 'now' }), podAt('10.0.0.2')], present: '10.0.0.2' });
  expect([written(scrapes), scrapes.undiscoveredNodes]).toEqual([[second], 1]);
  jest.advanceTimersByTime(8000);
  expect([scrapes.undiscoveredNodes, record.undiscovered.length]).toEqual([0, 1]);
});

test('an address outside the copy is never asked', () => {
  const relabelings = [{ targetLabel: '__address__', replacement: 'exporter.example:9115' }];
  const { scrapes } = inPods([...API, serviceMonitor({ endpoints: [{ port: 'http', relabelings }] })]);
  expect([...scrapes.routes().keys()]).toEqual(['10.0.0.1:4000']);
});

test('a proxy without a monitor is not scraped if the application behind it has one', () => {
  const { scrapes, podAt, change } = inPods([...API, serviceMonitor()]);
  change({ pods: [podAt('10.0.0.1'), podAt('10.0.0.2', { labels: { app: 'proxy' } })], present: '10.0.0.2' });
  expect(written(scrapes)).toEqual(['api http://10.0.0.1:8080/metrics']);
});
