// @needs prometheus

import { readdir, readFile, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { beforeEach, expect, test } from '@jest/globals';
import { folderForEachTest } from '../../basics/testing/folders.ts';
import { until } from '../../basics/until.ts';
import { obtain } from '../../tools/obtain.ts';
import type { PromApi } from '../programs/prometheus/api.ts';
import { startPrometheus } from '../programs/prometheus/server.ts';
import { store } from '../programs/prometheus/write_series.ts';
import { startJudge } from '../testing/prometheus.ts';
import { startGame } from './testing/game.ts';

const directory = folderForEachTest();
const logFile = join(directory, 'p.log');
let binary: string;
beforeEach(async () => {
  binary = (await obtain(['prometheus'])).get('prometheus')!.path;
});

/** Starts a Prometheus as a run does, with the text as its configuration. */
async function startWith(configuration: string, options: Partial<Parameters<typeof startPrometheus>[0]> = {}) {
  const configFile = join(directory, 'p.yml');
  await writeFile(configFile, configuration);
  return startPrometheus({ binary, directory: join(directory, 'tsdb'), configFile, logFile, mode: 'run', ...options });
}

test('a clean stop keeps every sample, and a judge that opens the store adds none', async () => {
  const rules = 'groups: [{ name: g, rules: [{ record: "a:b", expr: "up" }] }]';
  const game = await startGame({ binary, directory, rules, expose: () => 'x 1\n', intervalMs: 100 });
  await until(async () => ((await game.prometheus.api.query('count_over_time(x[1m])'))[0]?.value ?? 0) >= 20);
  expect((await game.prometheus.api.rules()).map((rule) => rule.health)).toEqual(['ok', 'ok']);
  const timesIn = async (api: PromApi, now: number) =>
    (await api.samples('x', now, 60_000))[0]!.points.map(([time]) => time);
  const before = await timesIn(game.prometheus.api, Date.now());
  await game.stop();
  const stopped = Date.now();

  const judge = await startJudge(directory);
  const times = await timesIn(judge.api, stopped);
  expect(before.length).toBeGreaterThanOrEqual(20);
  expect(times.slice(0, before.length)).toEqual(before);
  await delay(300);
  expect(await timesIn(judge.api, Date.now())).toEqual(times);
  expect(await judge.stop()).toBe('clean');
});

test('series of days stay as they were written: nothing makes blocks of them while a query reads them', async () => {
  const judge = await startJudge(directory);
  const end = Date.now();
  const samples = Array.from({ length: 3 * 24 * 60 }, (_, minute) => ({ timeMs: end - minute * 60_000, value: 1 }));
  await store([{ labels: { __name__: 'x' }, samples: samples.reverse() }], judge.api);
  // Prometheus begins as soon as the samples are in, and has made blocks of them within half a second.
  await delay(1000);
  expect((await readdir(join(directory, 'tsdb'))).filter((name) => /^[0-9A-Z]{26}$/.test(name))).toEqual([]);
  expect(await judge.stop()).toBe('clean');
});

test('a port in use is a typed error that names the port, and nothing is left running', async () => {
  const occupant = createServer().listen(0, '127.0.0.1');
  await until(async () => occupant.listening);
  const { port } = occupant.address() as AddressInfo;
  let pid = 0;
  const start = startWith('global: {}\n', {
    port,
    onProcess: (id) => {
      pid = id;
    },
  });
  await expect(start).rejects.toMatchObject({ code: 'PORT_IN_USE', message: expect.stringContaining(String(port)) });
  expect(() => process.kill(pid, 0)).toThrow();
  occupant.close();
});

test('a binary that is not there and a configuration that is wrong are said so', async () => {
  await expect(startWith('gobal: {}\n', { binary: '/nowhere/prometheus' })).rejects.toMatchObject({
    code: 'PROMETHEUS_NOT_STARTED',
  });
  await expect(startWith('gobal: {}\n')).rejects.toMatchObject({
    code: 'PROMETHEUS_NOT_STARTED',
    message: expect.stringContaining('gobal'),
  });
});

test('aborting stops the process, and a query that is wrong or that nobody answers is a typed error', async () => {
  const aborter = new AbortController();
  const running = await startWith('global: {}\n', { signal: aborter.signal });
  await expect(running.api.query('sum(')).rejects.toMatchObject({ code: 'QUERY_FAILED' });
  expect(await running.api.query('scalar(vector(3))')).toMatchObject([{ value: 3 }]);
  aborter.abort();
  await until(async () => (await readFile(logFile, 'utf8')).includes('See you next time'));
  await expect(running.api.query('up')).rejects.toMatchObject({ code: 'PROMETHEUS_UNREACHABLE' });
  await running.stop();
});

test('a range longer than one request may have comes back whole', async () => {
  const running = await startWith('global: {}\n');
  const [series] = await running.api.queryRange('vector(time())', {
    fromMs: 1_000_250,
    toMs: 1_000_250 + 24_999_000,
    stepMs: 1000,
  });
  expect(series!.points).toHaveLength(25_000);
  expect(series!.points[20_000]).toEqual([21_000_250, 21_000.25]);
  await running.stop();
});
