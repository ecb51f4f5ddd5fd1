import { mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test } from '@jest/globals';
import { temporaryFolder } from '../../../../basics/testing/folders.ts';
import { until } from '../../../../basics/until.ts';
import type { LoadNews } from '../../../model/bridge.ts';
import type { MethodCall } from './methods.ts';
import { OwnLoad } from './own_load.ts';
import { CallError } from './pool.ts';

const parent = temporaryFolder();
const LOAD = {
  ...{ runId: 'run', segment: 0, seed: 1, targets: ['http://127.0.0.1:1/nodes/0', 'http://127.0.0.1:1/nodes/1'] },
  ...{ workload: 'set', profile: 'steady', ratePerSecond: 100, durationSeconds: 1, deadlineSeconds: 1 },
  ...{ history: true, sendTo: 'leader', mayBeStopped: true, objectives: {} },
};

const loads: OwnLoad[] = [];
afterEach(() => {
  for (const load of loads.splice(0)) load.end();
});

/** Node 1 leads. */
function start(write: (key: string) => unknown, changed: object = {}) {
  const file = join(mkdtempSync(join(parent, 'load-')), 'history');
  const nodes = ['follower', 'leader'].map((role) => ({
    knownMethods: { calls: ['write', 'read', 'readAll'] },
    role: async () => role,
    lastRole: () => role,
    call: (call: MethodCall) => call.on({ write: async (key: string) => void (await write(key)) } as never),
  }));
  const load = new OwnLoad(nodes as never, undefined, file);
  const news: LoadNews[] = [];
  loads.push(load);
  const ended = load.run(JSON.stringify({ ...LOAD, ...changed }), (each) => news.push(each));
  const lines = () =>
    readFileSync(file, 'utf8')
      .split('\n')
      .slice(0, -1)
      .map((line) => JSON.parse(line));
  return { load, news, ended, lines, operations: () => lines().filter((line) => 'operation' in line) };
}

test('a steady load sends each operation to the leader, and its counts match its history', async () => {
  const written: string[] = [];
  const { ended, news, operations } = start((key) => written.push(key));
  await ended;
  expect(operations().map(({ key, node, outcome }) => [key, node, outcome])).toEqual(
    written.map((key) => [key, 1, 'ok']),
  );
  expect(news[1]).toEqual({
    counts: { iterations_begun: 100, iterations_ended: 100, operations_succeeded: 100, history_lines: 101 },
  });
});

test('a call that was sent and failed has an unknown outcome, and one that was not sent has none', async () => {
  const failures = [new CallError('rejected', 'lost'), new CallError('unsent', 'no connection')];
  const write = () => failures.length > 0 && Promise.reject(failures.shift());
  const { ended, operations } = start(write, { profile: 'loop', clients: 1, ratePerSecond: 1 });
  await ended;
  expect(operations().map(({ outcome }) => outcome)).toEqual(['unknown', 'ok']);
});

test('a load that is ended has announced its open writes, and records nothing more', async () => {
  const answer = Promise.withResolvers<void>();
  const loop = { profile: 'loop', clients: 3, ratePerSecond: 0, durationSeconds: 60 };
  const { load, ended, lines } = start(() => answer.promise, loop);
  await until(() => lines().filter(({ begun }) => begun).length === 3);
  load.end();
  await ended;
  answer.resolve();
  await new Promise(setImmediate);
  expect(lines()).toHaveLength(4);
});

test('a closed loop on a driver that never waits can still be ended', async () => {
  const { load, ended, news } = start(() => {}, { profile: 'loop', clients: 2, ratePerSecond: 0, durationSeconds: 60 });
  setTimeout(() => load.end(), 50);
  await ended;
  expect(news).toHaveLength(2);
});
