import { expect, test } from '@jest/globals';
import { NOT_STARTED } from '../../model/capacity.ts';
import { Groups } from '../differences/groups.ts';
import { Cells } from '../differences/signal.ts';
import { limitOf } from './limit.ts';

const members = ['api', 'db'].map((name) => ({ name, states: [] }));
const groups = new Groups({
  system: 'shop',
  members,
  nodes: [{ index: 0, name: 'api' }],
  faults: [],
  scenario: {},
} as never);
const cells = new Cells(0);
const [before, late] = [cells.extend(3000, 1000, 3), cells.extend(9000, 1000, 6)];
const GROWING = [3, 8, 14, 20, 26, 31];

const signal = (fields: object, was: number, is: number | number[]) => ({
  ...fields,
  values: [was, was, was, ...(typeof is === 'number' ? GROWING.map(() => is) : is)],
});
const usage = (owner: string, title: string, was: number, is: number | number[], limit?: number) =>
  signal({ source: 'usage', owner, title, unit: title === 'CPU time' ? 'cores' : 'count', limit }, was, is);
const metric = (family: string, was: number, is: number | number[], owner = 'api') =>
  signal(
    { source: 'metric', owner, family, title: family, unit: family.endsWith('_sum') ? 'seconds' : 'count' },
    was,
    is,
  );

const limit = (scenes: unknown[]) => limitOf(scenes as never);

const IDLE = [usage('api', 'CPU time', 0.1, 0.2), usage('db', 'CPU time', 0.02, 0.04)];
const POOL = [
  metric('hikaricp_connections_active', 4, 10),
  metric('hikaricp_connections_pending', 0, GROWING),
  metric('tomcat_threads_busy_threads', 5, 200),
  metric('tomcat_threads_config_max_threads', 200, 200),
];
/** Every overload shows these. */
const EFFECTS = [metric('http_requests_in_flight', 4, GROWING), metric('http_server_requests_seconds_sum', 0.1, 0.8)];

const scene = (signals: unknown[], step = {}) => ({
  ...{
    groups,
    cells,
    before,
    late,
    exits: [],
    heldPerSecond: 40,
    usualSeconds: 0.1,
    machine: { cores: 4, hasMembers: true },
  },
  signals: [...signals, ...EFFECTS],
  step: {
    from: 3000,
    to: 9000,
    startedPerSecond: 44,
    servedPerSecond: 40,
    meanSeconds: 0.8,
    failedShare: 0,
    missed: [],
    machineBusy: 0.3,
    cores: { k6: 0.1 },
    ...step,
  },
});

test.each([
  [
    'pool',
    'hikaricp_connections_active stays at 10, and hikaricp_connections_pending grows',
    scene([...IDLE, ...POOL]),
  ],
  ['cpu', 'db is at its CPU limit', scene([IDLE[0], usage('db', 'CPU time', 0.25, 0.49, 0.5), ...POOL])],
  ['thread', 'api uses 99 % of one CPU core', scene([usage('api', 'CPU time', 0.5, 0.99), ...POOL])],
  ['pool', 'stays at 10', scene([usage('api', 'CPU time', 0.4, 0.85), ...POOL])],
  ['rate limit', '7 % of the requests get 429', scene(IDLE, { failedShare: 0.08, statuses: { 429: 0.07 } })],
  ['refusals', '8 % of the requests get 503', scene(IDLE, { failedShare: 0.08, statuses: { 503: 0.07 } })],
  [
    'dependency',
    'wait for db: its connections grow from 2 to 31',
    scene([...IDLE, usage('db', 'connections', 2, GROWING)]),
  ],
  [
    'dependency',
    'rises from 100 ms to 790 ms',
    scene([...IDLE, metric('http_client_requests_seconds_sum', 0.1, 0.79)]),
  ],
  ['lock', 'a lock', scene([...IDLE, metric('ledger_lock_wait_seconds_sum', 0, 0.7)])],
  ['queue', 'jobs_queued grows to 31', scene([...IDLE, metric('jobs_queued', 0, GROWING)])],
  ['concurrency', 'about 4 requests at a time', scene([...IDLE, ...POOL.slice(2)])],
  ['pool', 'stays at 10', scene([IDLE[0], usage('db', 'CPU time', 1, 1, 1), ...POOL])],
  ['pool', 'stays at 10', scene([...IDLE, metric('mail_queue_size', 0, GROWING, 'db'), ...POOL])],
  ['exit', 'db was killed', { ...scene([...IDLE, ...POOL]), exits: [{ name: 'db', how: 'was killed', at: 5000 }] }],
  ['concurrency', 'a pool or a lock, there or in a dependency', scene([...IDLE, usage('db', 'connections', 2, 12)])],
  [
    'workers',
    'about 4 requests',
    scene([...IDLE, usage('api', 'threads', 5, 5), usage('api', 'open descriptors', 30, 32)]),
  ],
  ['concurrency', 'about 4', scene([...IDLE, usage('api', 'threads', 5, 5), usage('api', 'open descriptors', 30, 80)])],
  ['unknown', 'cannot tell', scene(IDLE, { servedPerSecond: 7 })],
  ['pool', 'stays at 10', scene([...IDLE, ...POOL], { servedPerSecond: 0 })],
  ['unknown', 'cannot tell', { ...scene(IDLE), usualSeconds: 0.001 }],
])('the limit is "%s" if it can say "%s"', (kind, text, seen) => {
  expect(limit([seen])).toMatchObject({ limit: { kind, text: expect.stringContaining(text) }, isOfTest: false });
});

test.each([
  ['k6', scene([...IDLE, ...POOL], { machineBusy: 0.98, cores: { k6: 3.2 } })],
  ['cpu', scene([usage('db', 'CPU time', 1.6, 3.3), ...POOL], { machineBusy: 0.98 })],
  ['machine', scene([...IDLE, ...POOL], { machineBusy: 1, cores: { k6: 0.5 } })],
  ['script', scene(IDLE, { missed: ['9 % errors'], failedShare: 0.09, statuses: { 409: 0.08 } })],
  ['k6', scene(IDLE, { missed: [NOT_STARTED], meanSeconds: 0.1 })],
  ['bridge', scene(IDLE, { cores: { k6: 0.5, bridge: 0.97 } })],
])('with the limit "%s", the service may hold more than the machine shows', (kind, seen) => {
  expect(limit([seen])).toMatchObject({ limit: { kind }, isOfTest: true });
});

test('a busy machine is not the limit of a run that needs little CPU, nor is one that is full only far beyond the limit', () => {
  expect(limit([scene([...IDLE, ...POOL], { machineBusy: 1 })]).limit.kind).toBe('pool');
  expect(limit([scene(IDLE), scene(IDLE, { machineBusy: 1, cores: { k6: 3 } })]).limit.kind).toBe('concurrency');
});
