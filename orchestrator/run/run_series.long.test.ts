import { existsSync, lstatSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { until } from '../../basics/until.ts';
import { obtain } from '../../tools/obtain.ts';
import { identify } from '../programs/process/identity.ts';
import { judgeConfiguration, startPrometheus } from '../programs/prometheus/server.ts';
import { store } from '../verdict/materialise.ts';
import { RunSeries } from './run_series.ts';

const binary = (await obtain(['prometheus'])).get('prometheus')!.path;
const path = process.env.PATH;
let run: string;
let pids: number[];
let interruption: AbortController;
let series: RunSeries;

beforeEach(() => {
  run = mkdtempSync(join(tmpdir(), 'gameday-series-'));
  pids = [];
  interruption = new AbortController();
  const onProcess = (pid: number) => pids.push(pid);
  series = new RunSeries({ binary, runDirectory: run, name: 'judge', signal: interruption.signal, onProcess });
});

afterEach(async () => {
  process.env.PATH = path;
  await series.close();
  rmSync(run, { recursive: true });
});

async function storeSample(): Promise<void> {
  const configFile = join(run, 'prometheus.yml');
  writeFileSync(configFile, judgeConfiguration());
  const places = { configFile, directory: join(run, 'tsdb'), logFile: join(run, 'prometheus.log') };
  const prometheus = await startPrometheus({ binary, ...places, mode: 'judge' });
  await store([{ labels: { __name__: 'last' }, samples: [{ timeMs: Date.now(), value: 7 }] }], prometheus.api);
  await prometheus.stop();
}

/** Starts the judge's Prometheus ahead of time, and waits until it has done all that it can do then. */
async function prepare(): Promise<void> {
  const logs = join(run, 'logs');
  series.prepare();
  const log = () => existsSync(logs) && readdirSync(logs).map((name) => readFileSync(join(logs, name), 'utf8'))[0];
  await until(() => String(log()).includes('Start listening'));
}

function leftBehind(): unknown[] {
  return [...pids.filter((pid) => identify(pid)), ...readdirSync(run).filter((name) => /^\.|hold/.test(name))];
}

test('one Prometheus that started before the series were stored serves every stage with all of them', async () => {
  await prepare();
  await storeSample();
  for (const _ of ['judge', 'report']) expect(await (await series.api())!.query('last')).toMatchObject([{ value: 7 }]);
  expect(pids).toHaveLength(1);
  await series.close();
  expect(leftBehind()).toEqual([]);
  expect(readdirSync(join(run, 'logs'))).toEqual(['judge.log']);
});

test('a Prometheus that has been let go leaves no named pipe, which would block a copy of the run', async () => {
  const entries = () => readdirSync(run, { recursive: true }) as string[];
  const pipes = () => entries().filter((name) => lstatSync(join(run, name), { throwIfNoEntry: false })?.isFIFO());
  await prepare();
  expect(pipes()).not.toEqual([]);
  await storeSample();
  await series.api();
  expect(pipes()).toEqual([]);
});

test('where no named pipe can be made, Prometheus starts when the series are stored', async () => {
  process.env.PATH = run;
  series.prepare();
  await storeSample();
  expect(await (await series.api())!.query('last')).toMatchObject([{ value: 7 }]);
});

test.each(['interrupted', 'failed', 'without series'])('a run that is %s leaves nothing behind', async (how) => {
  await prepare();
  if (how === 'interrupted') interruption.abort();
  if (how !== 'failed') expect(await series.api()).toBeUndefined();
  await series.close();
  expect(pids).toHaveLength(1);
  expect([...leftBehind(), ...readdirSync(join(run, 'logs'))]).toEqual([]);
});
