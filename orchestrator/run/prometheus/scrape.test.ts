import { expect, test } from '@jest/globals';
import { parseDocument } from 'yaml';
import type { SystemMetrics } from '../../../api/system.ts';
import type { PromApi, ScrapeTarget } from '../../programs/prometheus/api.ts';
import { delayRules, memberTarget, untilScraped } from './scrape.ts';

const place = { index: 1, host: '10.0.0.1', ports: { http: 80, metrics: 9100 }, dataDirectory: '' };
const targetOf = (node: Parameters<typeof memberTarget>[0], metrics: SystemMetrics) =>
  memberTarget(node, { name: 'x', metrics } as never)!;

test('a node is the instance of its first port, whatever port its metrics are on', () => {
  const node = { index: 1, url: 'http://10.0.0.1', place };
  expect(targetOf(node, { path: '/m' })).toMatchObject({
    targets: ['10.0.0.1'],
    labels: { job: 'x', node: '1', instance: '10.0.0.1', __metrics_path__: '/m' },
  });
  expect(targetOf(node, { path: '/m', port: 'metrics' })).toMatchObject({
    targets: ['10.0.0.1:9100'],
    labels: { instance: '10.0.0.1' },
  });
  expect(targetOf(node, { path: '/v1/metrics?format=prometheus' }).labels).toMatchObject({
    __metrics_path__: '/v1/metrics',
    __param_format: 'prometheus',
  });
  expect(targetOf({ ...node, url: 'https://10.0.0.1:1' }, { path: '/m' }).labels.__scheme__).toBe('https');
});

test.each([
  [{}, '1000ms', '1000ms', '3000ms'],
  [{ timeoutSeconds: 4 }, '4000ms', '4000ms', '6000ms'],
  [{ intervalSeconds: 5 }, '5000ms', '5000ms', '7000ms'],
  [{ intervalSeconds: 5, timeoutSeconds: 2 }, '5000ms', '2000ms', '4000ms'],
])('%j: a scrape has its time, and rules wait for the slowest', (times, interval, timeout, offset) => {
  const metrics = { path: '/m', ...times };
  const { labels } = targetOf({ index: 1, url: 'http://10.0.0.1', place }, metrics);
  expect([labels.__scrape_interval__, labels.__scrape_timeout__]).toEqual([interval, timeout]);
  const configuration = parseDocument('global: { rule_query_offset: 3s }');
  delayRules(configuration, metrics);
  expect(configuration.getIn(['global', 'rule_query_offset'])).toBe(offset);
});

const target = (lastError: string, health: ScrapeTarget['health'] = 'down'): ScrapeTarget => ({
  labels: { node: '1' },
  scrapeUrl: 'http://n1/metrics',
  health,
  lastError,
});
const scraped = (targets: readonly ScrapeTarget[]) =>
  untilScraped({ targets: async () => targets } as unknown as PromApi, targets.length, new AbortController().signal);

test('nodes that all lack a page may push instead, so their error is returned', async () => {
  const orchestrator = { ...target('', 'up'), labels: { job: 'gameday' } };
  const api = { targets: async () => [orchestrator, target('server returned HTTP status 404 Not Found')] };
  const times = { intervalMs: 1, timeoutMs: 1, lateMs: 0 };
  const lack = await untilScraped(api as unknown as PromApi, 2, new AbortController().signal, times);
  expect(lack?.message).toContain('node 1 (http://n1/metrics): server returned HTTP status 404');
});

test('an answer that does not parse is said in the words of Prometheus, or in plainer ones', async () => {
  const broken = target('expected value after metric, got "is"');
  const html = target('expected a valid start token, got "<" ("INVALID") while parsing: "<"');
  const late = target('Get "http://n1/metrics": context deadline exceeded');
  await expect(scraped([target('', 'up'), broken, html, late])).rejects.toThrow(
    'Prometheus gets metrics from only 1 of 4 targets\n' +
      'node 1 (http://n1/metrics): its metrics cannot be parsed: expected value after metric, got "is"\n' +
      'node 1 (http://n1/metrics): it answers with HTML, not with metrics: check `metrics.path`\n' +
      'node 1 (http://n1/metrics): the scrape timed out: raise `metrics.timeoutSeconds`',
  );
  await scraped([target('', 'up')]);
});
