// @needs time

/** Ordinary k6 scripts under the gate. The node waits instead of working, so the figures hold on a busy machine. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import type { SystemResult } from '../../gate/record.ts';
import { nodeThat, Project } from '../../gate/testing/project.ts';
import { root } from '../../testing/cli.ts';

const IMPORTS = `import { check, fail, sleep } from 'k6';
  import exec from 'k6/execution';
  import grpc from 'k6/net/grpc';
  import http from 'k6/http';
  import { Rate } from 'k6/metrics';
  const [node] = JSON.parse(__ENV.GAMEDAY_LOAD).targets;`;

const answering = (body: string, ms: string) => nodeThat(`return setTimeout(() => response.end(${body}), ${ms})`);

let project: Project;
beforeEach(() => {
  project = new Project();
});
afterEach(() => project.remove());

async function gate(
  script: string,
  head: Record<string, string>,
  ...words: string[]
): Promise<SystemResult & { exitCode: number }> {
  project.write({ 'my home/loadtests/get.js': `${IMPORTS}\n${script}` });
  project.commit('Load');
  project.write(head);
  const { exitCode, record, error } = JSON.parse(
    (await project.gate('--base', 'main', '--pairs', '2', '--json', ...words).ended).stdout,
  );
  expect(error).toBeUndefined();
  return { exitCode, ...record.systems[0] };
}

test('each scenario runs as it is written, after one setup(), and think time is in no figure', async () => {
  const node = answering("request.url === '/join' && globalThis.joined++ ? 'again' : 'ok'", '200');
  project.write({
    'node.cjs': `globalThis.joined = 0; ${node['node.cjs']}`,
    'my home/loadtests/a.proto': 'syntax = "proto3";',
  });
  const { load, figures, doubts, reason } = await gate(
    `new grpc.Client().load([], 'a.proto');
    const each = { executor: 'constant-vus', vus: 1, duration: '1m' };
    export const options = {
      scenarios: { look: { ...each, exec: 'look', env: { PAGE: '/a' } }, buy: { ...each, startTime: '1m' } },
      thresholds: { 'checks{scenario:look}': [{ threshold: 'rate==1', abortOnFail: true }], http_reqs: ['count>100000'] },
    };
    export function setup() { check(http.post(node + '/join'), { joined: ({ body }) => body === 'ok' }); return { token: 7 }; }
    let session;
    export function look({ token }) {
      if (__ITER === 0) session = token;
      check(http.get(node + __ENV.PAGE, { tags: { name: 'page' } }), { seen: () => session === 7 });
      sleep(1);
    }
    export default async function () {
      if (exec.scenario.name !== 'buy') fail('another scenario');
      await new Promise((resolve) => setTimeout(resolve, 1000));
      await http.asyncRequest('GET', http.url\`\${node}/b\`);
    }`,
    { 'README.md': 'News' },
  );
  expect({ reason, scenarios: Object.keys(load?.scenarios ?? {}).sort() }).toMatchObject({
    scenarios: ['buy', 'look'],
  });
  expect(doubts).toBeUndefined();
  expect(figures.map(({ figure }) => figure)).not.toContain('throughput');
  expect(figures.find(({ figure }) => figure === 'p50')!.head).toBeLessThan(1);
});

test.each([
  [
    'a threshold on a metric of its own',
    `const wrong = new Rate('wrong');
    export const options = { thresholds: { 'wrong{page:a}': ['rate<0.1'] } };
    export default () => wrong.add(http.get(node).body !== 'ok', { page: 'a' });`,
    /^the head crosses the script's threshold "wrong{page:a}: rate<0.1", and the base does not/,
    1,
  ],
  [
    'an exception in a callback',
    `export default () => { const { body } = http.get(node); setTimeout(() => body === 'ok' || fail('no page'), 1); };`,
    /^the head could not be measured.*no page/,
    4,
  ],
])('quick wrong answers do not pass a script that finds them by %s', async (_, script, text, code) => {
  project.write(answering("'ok'", '100'));
  const { exitCode, reason } = await gate(script, answering("'error'", '20'));
  expect(reason).toMatch(text);
  expect(exitCode).toBe(code);
});

const TWO_ROUTES = `export default () => {
  for (const path of ['/items/' + __VU, '/pay']) check(http.get(node + path), { [path.slice(0, 4)]: ({ status }) => status === 200 });
};`;
const paying = (status: string) =>
  nodeThat(`if (request.url === '/pay') response.statusCode = ${status}; return setTimeout(() => response.end(), 100)`);

test('errors on one route fail with its name, and no announcement excuses them', async () => {
  project.write(paying('200'));
  expect(await gate(TWO_ROUTES, paying('Math.random() < 0.2 ? 500 : 200'), '--perf-regression-expected')).toMatchObject(
    {
      exitCode: 1,
      reason: expect.stringMatching(/^GET \/pay failed \d+ of \d+ times with the head \(status 500\), and 0 of/),
    },
  );
});

test('a route that the base lacks is new, the others are judged, and faults are said to be left out', async () => {
  const scenario = 'my home/scenarios/smoke.yaml';
  const faults = 'faults: [{ name: nap, at: 20s, pause: all, heal_after: 5s }]';
  project.write({
    ...paying('404'),
    [scenario]: readFileSync(join(project.repository, scenario), 'utf8').replace('6s', '60s') + faults,
    'my home/system.ts': readFileSync(project.manifest, 'utf8').replace('title:', "faults: ['pause'], title:"),
  });
  expect(await gate(TWO_ROUTES, paying('200'))).toMatchObject({
    exitCode: 0,
    routes: [
      { name: 'GET /pay', status: 'new' },
      { name: 'GET /items/#', status: 'ok' },
    ],
    notes: [expect.stringContaining('skips the faults of smoke (nap)'), expect.stringContaining('not the totals')],
  });
});

const WITH_LIBRARY = `import { LoadMetrics } from ${JSON.stringify(join(root, 'loadtests/lib/metrics.ts'))};
  const metrics = new LoadMetrics(0);
  export default () => metrics.iteration(() => {
    for (const [kind, path] of [['read', '/items'], ['write', '/pay']]) {
      const { status, timings } = http.get(node + path);
      metrics.operation(kind, status === 200, timings.duration / 1000);
    }
  });`;
/** Answers in 100 ms, like `paying`, but only six requests at a time. */
const WITH_SMALL_POOL = nodeThat(`const pool = (globalThis.pool ??= Array(6).fill(0)).sort((a, b) => a - b);
  pool[0] = Math.max(pool[0], Date.now()) + 100;
  return setTimeout(() => response.end(), pool[0] - Date.now())`);

test.each([
  ['a plain script', TWO_ROUTES, 'GET /pay'],
  ['a script with the library', WITH_LIBRARY, 'write'],
])('a loss of capacity does not pass beside a new route of %s', async (_, script, name) => {
  project.write(paying('404'));
  const { exitCode, routes, doubts } = await gate(script, WITH_SMALL_POOL);
  expect(routes).toContainEqual(expect.objectContaining({ name, status: 'new' }));
  expect(doubts).toEqual([expect.stringMatching(/^at full speed the other routes took \d\.\d times as long/)]);
  expect(exitCode).not.toBe(0);
});

test('a threshold on times that only the head crosses fails, however small the change', async () => {
  project.write(answering("'ok'", '930'));
  const script = `export const options = { thresholds: { http_req_duration: ['med<990'] } };
    export default () => { http.get(node); sleep(0.3); };`;
  expect(await gate(script, answering("'ok'", '1000'))).toMatchObject({
    exitCode: 1,
    reason: expect.stringContaining('"http_req_duration: med<990" in 4 of 4 trials, and the base in none'),
  });
});

test('teardown() runs with the data of setup(), and its checks count', async () => {
  project.write(answering("'ok'", '100'));
  const script = `export const setup = () => 7;
    export default () => http.get(node);
    export const teardown = (data) => check(data, { 'is not seven': (value) => value !== 7 });`;
  expect((await gate(script, { 'README.md': '' })).reason).toContain('the check "is not seven" of teardown() failed');
});

test('a script whose named requests go to another address is refused', async () => {
  const script = "export default () => http.get('http://127.0.0.1:1/', { tags: { name: 'page' } });";
  expect(await gate(script, { 'README.md': '' })).toMatchObject({
    exitCode: 4,
    reason: expect.stringContaining('no request reached the nodes; they went to 127.0.0.1:1'),
  });
});

test('a program that both sides take from the worktree is no comparison', async () => {
  project.write({
    'node.cjs': `require(${JSON.stringify(join(project.repository, 'server.cjs'))});`,
    'server.cjs': answering("'ok'", '50')['node.cjs'],
  });
  project.commit('Take it from here');
  project.write({ 'server.cjs': answering("'ok'", '100')['node.cjs'] });
  const gate = project.gate('--base', 'main');
  await gate.says('server.cjs from your worktree');
  gate.signal('SIGINT');
  await gate.ended;
});
