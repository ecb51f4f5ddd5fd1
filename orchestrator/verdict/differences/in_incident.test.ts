import { expect, test } from '@jest/globals';
import { tellingDifferences } from '../../model/differences.ts';
import type { Incident } from '../../model/timeline/incident.ts';
import { at, type InventedRun, inventedDifferences } from '../testing/invented_run.ts';
import { listedDifferences } from './findings.ts';

type Case = [name: string, run: Partial<InventedRun>, line: string];

function incident(from: number, to: number, more: Partial<Incident> = {}): Incident {
  return { from: at(from), to: at(to), cause: 'none', symptoms: ['errors'], routes: ['GET /items'], text: '', ...more };
}

const between = (from: number, to: number) => (usual: number, then: number) => (second: number) =>
  second >= from && second < to ? then : usual;
const [inFault, inIncident] = [between(8, 16), between(20, 30)];
const FAULT = { fault: {}, incidents: [incident(8, 16, { cause: 'fault', fault: 'down' })] };
const UNPROVOKED = { incidents: [incident(20, 30)] };
const SPIKE = { ...UNPROVOKED, requests: { 'GET /items': inIncident(10, 50) } };
const cpu = (member: string) => `gameday_member_cpu_seconds_total{member="${member}"}`;

async function lines(run: Partial<InventedRun>) {
  const found = await inventedDifferences({ seconds: 40, members: ['api', 'store', 'db'], ...run });
  expect(found.problem).toBeUndefined();
  const moved = tellingDifferences(listedDifferences(found, 'pass')).filter(({ kind }) => kind === 'moved');
  return moved.map(({ text }) => text);
}

test.each<Case>([
  [
    'retries that cost CPU time',
    { series: { [cpu('api')]: inFault(0.03, 0.3) } },
    'api, during the fault "down": CPU time rose from 3 % to 30 % (10 times as much as the load explains)',
  ],
  [
    'retries that are logged',
    { logs: { 'api: ERROR no route, trying again': inFault(0, 200) } },
    'it logged "ERROR no route, trying again" 200 times a second',
  ],
  [
    'retries that reach the target',
    { series: { 'http_requests_total{job="store"}': inFault(10, 80) } },
    'store, during the fault "down": http_requests_total rose from 10/s to 80/s (8 times',
  ],
  [
    'a member that is swamped, although the clients notice nothing',
    { incidents: [], series: { 'gameday_link_bytes_total{member="db",peer="api"}': inFault(1000, 20_000) } },
    'api, during the fault "down": traffic with db rose from',
  ],
  [
    'a replica that takes over more than it can',
    {
      members: ['api', 'store:1', 'store:2'],
      fault: { target: 'store:1' },
      series: { [cpu('store:1')]: inFault(0.5, 0), [cpu('store:2')]: inFault(0.5, 1) },
    },
    'store:2, during the fault "down": CPU time rose from 50 % to 100 % (all that one thread can use)',
  ],
  [
    'a route that does not need the target',
    {
      fault: { kind: 'pause' },
      requests: { 'GET /items': inFault(10, 0), 'GET /about': () => 10 },
      latency: (second) => between(10, 16)(0.01, 2)(second),
    },
    'GET /about, during the fault "down": latency rose from 10 ms to 1.5 s; it was still served when GET /items',
  ],
])('a fault: %s', async (_, run, line) => {
  expect(await lines({ ...FAULT, ...run })).toEqual([expect.stringContaining(line)]);
});

test.each<Case>([
  [
    'a pool at its maximum, although it only follows the load',
    {
      ...SPIKE,
      series: {
        'pool_active{job="api"}': inIncident(2, 10),
        'pool_max{job="api"}': () => 10,
        'pool_pending{job="api"}': inIncident(0, 30),
      },
    },
    'api, in the incident at +0:20: pool_active rose from 2 to 10 (the limit in pool_max) and pool_pending rose from 0 to 30',
  ],
  [
    'a queue that began to grow before the clients noticed, and is empty at the end',
    { series: { 'queue_length{job="db"}': (second) => (second < 30 ? 4 * Math.max(0, second - 13) : 0) } },
    'db, in the incident at +0:20: queue_length rose from 0 to 64',
  ],
  [
    'a new error',
    { logs: { 'db: ERROR deadlock detected': inIncident(0, 1) } },
    'it logged "ERROR deadlock detected" once a second',
  ],
  [
    'the CPU limit of a container',
    {
      ...SPIKE,
      series: { [cpu('db')]: inIncident(0.1, 0.5), 'gameday_member_cpu_limit_cores{member="db"}': () => 0.5 },
    },
    'db, in the incident at +0:20: CPU time rose from 10 % to 50 % (its limit is 50 %)',
  ],
  [
    'a slow call',
    {
      series: {
        'payment_seconds_count{job="api"}': (second) => 10 * (second + 5),
        'payment_seconds_sum{job="api"}': (second) => 0.1 * (second + 5) + 9.9 * Math.min(10, Math.max(0, second - 20)),
      },
    },
    'payment_seconds on average rose from 10 ms to 1 s',
  ],
  ['a pool of the runtime', { series: { 'go_sql_idle_connections{job="api"}': inIncident(4, 0) } }, 'fell from 4 to 0'],
  [
    'a load that is too much from its start',
    {
      incidents: [incident(1, 40, { isOpen: true })],
      series: { 'queue_length{job="db"}': (second) => Math.max(0, second) },
      logs: { 'api: served': () => 10 },
    },
    'db, in the incident at +0:01: queue_length rose from 0 to 40',
  ],
  [
    'a hang in which nothing works',
    { incidents: [incident(20, 30, { symptoms: ['no answers'] })], series: { [cpu('api')]: inIncident(0.1, 0.01) } },
    'CPU time was only 1 %, so requests probably wait for a lock',
  ],
])('the cause without a fault: %s', async (_, run, line) => {
  expect(await lines({ ...UNPROVOKED, ...run })).toEqual([expect.stringContaining(line)]);
});

test.each<[string, Partial<InventedRun>]>([
  [
    'work that follows the load',
    {
      ...SPIKE,
      series: { [cpu('api')]: inIncident(0.1, 0.5), 'queries_total{job="db"}': inIncident(20, 100) },
      logs: { 'api: order stored': inIncident(10, 50) },
    },
  ],
  ['work that falls', { ...UNPROVOKED, series: { 'jobs_total{job="db"}': inIncident(50, 0) } }],
  [
    'the failed requests themselves',
    {
      ...UNPROVOKED,
      series: { 'http_requests_total{job="api",status="500"}': inIncident(0, 10) },
      logs: { 'api: GET /items 500': inIncident(0, 10) },
    },
  ],
  ['a gauge that always scatters', { ...UNPROVOKED, series: { 'busy{job="db"}': (second) => (7 * second ** 2) % 11 } }],
  ['a size that always grows', { ...UNPROVOKED, series: { 'rows{job="db"}': (second) => 9 * Math.max(0, second) } }],
  ['an error for each request that meets a fault', { ...FAULT, logs: { 'api: ERROR refused': inFault(0, 10) } }],
  ['a flag that a fault explains', { ...FAULT, series: { 'store_connected{job="api"}': inFault(1, 0) } }],
  [
    'the target of a fault',
    { ...FAULT, series: { [cpu('store')]: inFault(0.1, 1), 'lag{job="store"}': inFault(0, 99) } },
  ],
  [
    'routes that all need the target',
    { ...FAULT, requests: { 'GET /items': inFault(10, 0), 'GET /carts': inFault(10, 0) }, latency: inFault(0.01, 2) },
  ],
])('no news: %s', async (_, run) => {
  expect(await lines(run)).toEqual([]);
});

test('what moves in each incident is told once, for the worst, and an earlier one is no healthy time', async () => {
  const incidents = [incident(10, 16), incident(18, 40, { isOpen: true })];
  const series = { 'queue_length{job="db"}': (second: number) => (second > 10 ? 50 : 0) };
  expect(await lines({ incidents, series })).toEqual(['db, in the incident at +0:18: queue_length rose from 0 to 50']);
});
