import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { createMetrics } from '../../../basics/metrics.ts';
import { MachineWatch } from './machine_watch.ts';

const directory = mkdtempSync(join(tmpdir(), 'machine-'));
afterAll(() => rmSync(directory, { recursive: true }));

/** As the kernel writes them: ticks of the whole machine, and those of process 7 with the time that its one thread has waited. */
function write(proc: string, { user, idle, steal }: Record<string, number>, ticks: number, waitedMs: number): void {
  mkdirSync(join(proc, '7/task/7'), { recursive: true });
  writeFileSync(join(proc, 'stat'), `cpu  ${user} 0 0 ${idle} 0 0 0 ${steal} 0 0\ncpu0 1 2 3\n`);
  writeFileSync(join(proc, '7/stat'), `7 (my (node) 1) S ${'0 '.repeat(10)}${ticks} 0 0 0\n`);
  writeFileSync(join(proc, '7/task/7/schedstat'), `5 ${waitedMs * 1e6} 9\n`);
}

async function watched(proc: string, change: () => void): Promise<Record<string, number>> {
  const metrics = createMetrics({ info: { system: 'gameday', node: 'o', version: '1' }, runtime: false });
  const probeFile = join(directory, 'probe');
  const watch = new MachineWatch({ metrics, pids: () => [7, 8], probeFile, proc });
  await watch.start();
  change();
  watch.sample();
  await watch.stop();
  expect(existsSync(probeFile)).toBe(false);
  const { body } = await metrics.exposition();
  const lines = body.split('\n').filter((line) => line.startsWith('gameday_machine_'));
  return Object.fromEntries(lines.map((line) => [line.split(' ')[0], Number(line.split(' ')[1])]));
}

test('who had the processors, and how long the run waited for one', async () => {
  const proc = join(directory, 'proc');
  write(proc, { user: 1000, idle: 1000, steal: 0 }, 500, 0);
  // 200 ticks later: half of them idle, a quarter the run's, a tenth stolen.
  const values = await watched(proc, () => write(proc, { user: 1080, idle: 1100, steal: 20 }, 550, 1e6));
  expect(values).toMatchObject({
    'gameday_machine_processors_ratio{by="run"}': 0.25,
    'gameday_machine_processors_ratio{by="others"}': expect.closeTo(0.15, 9),
    'gameday_machine_processors_ratio{by="hypervisor"}': 0.1,
    gameday_machine_waiting_ratio: 1,
  });
  expect(values.gameday_machine_fsync_seconds).toBeGreaterThan(0);
});

test('without procfs, as on macOS, the disk and the total use of the processors are watched', async () => {
  const values = await watched(join(directory, 'none'), () => {
    const before = process.cpuUsage();
    while (process.cpuUsage(before).user < 50_000) Math.random();
  });
  expect(values.gameday_machine_fsync_seconds).toBeGreaterThan(0);
  const total = 'gameday_machine_processors_ratio{by="all"}';
  expect(Object.keys(values).filter((name) => name.includes('processors'))).toEqual([total]);
  expect(values[total]).toBeGreaterThan(0);
  expect(values[total]).toBeLessThanOrEqual(1);
});
