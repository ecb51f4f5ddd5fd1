// @needs quiet-machine

/** One run that is watched, killed during a fault, resumed, and red for a reason that its traces show. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { nextState } from '../../report/live/testing/viewer.ts';
import { Playground } from '../../testing/cli.ts';

const playground = new Playground();
afterAll(() => playground.remove());

const SCENARIO = `
version: 2
id: resumed
title: A follower dies, then all disks get slow
system: kv
load: { script: kv/steady.ts, profile: steady, rate: 10/s, duration: 44s, segment: 34s }
objectives: { write_p99: 300ms, recovery: 10s }
faults:
  - { name: dies, at: 5s, kill: follower, heal_after: 4s }
  - { name: slow-disks, at: 20s, slow_fsync: all, delay: 600ms, heal_after: 16s }
criteria:
  - { alert: WriteLatencyHigh, expect: silent }
  - { alert: GamedayMetricsMissing, expect: silent }
`;

test('a killed run goes on with the same nodes, and is judged as a whole', async () => {
  const file = join(playground.directory, 'resumed.yaml');
  writeFileSync(file, SCENARIO);
  const first = playground.start('run', file);
  await first.says('dies: kill follower');
  first.signal('SIGKILL');
  await first.ended;
  const before = playground.record();

  const resumed = playground.start('resume');
  await resumed.says('running for');
  expect(await playground.run('resume')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('is still running'),
  });
  const watch = playground.start('watch');
  await resumed.says('slow-disks: slow_fsync', 120_000);
  const page = /^live +(\S+)/m.exec(resumed.said)![1]!;
  expect((await nextState(page)).progress).toMatch(/^Load: \d:\d\d of 0:44/);
  await resumed.says('WriteLatencyHigh fires, FORBIDDEN', 120_000);
  expect((await nextState(page)).headline).toMatchObject({ word: 'FAILING' });

  const { code, stdout } = await resumed.ended;
  const { verdict, nodes, faults, pauses, checkers } = playground.record();
  const latency = verdict!.criteria.find(({ alert }) => alert === 'WriteLatencyHigh')!;
  // On a busy machine, an alert about a time is inconclusive.
  expect(`${code} ${latency.result}: ${latency.reason}`).toMatch(
    /^1 fail: fired|^[13] inconclusive: fired.*quiet machine/,
  );
  expect(stdout).toContain('The run was resumed');
  expect(stdout).not.toContain('no scrape of the orchestrator');
  expect(checkers).toMatchObject({ linearizability: { linearizable: true }, durability: { durable: true } });
  expect(nodes.some(({ pid }, index) => pid === before.nodes[index]!.pid)).toBe(true);
  expect(faults[0]!.injectedAt).toBeGreaterThan(pauses![0]!.to - 1000);

  expect(stdout).toContain('slow-disks: slow_fsync all, 600 ms');
  const spans = verdict!.slowTraces![0]!.traces.flatMap((trace) => trace.spans.map(({ name }) => name));
  expect(spans).toEqual(expect.arrayContaining(['operation', 'append', 'fsync', 'commit', 'apply']));
  expect(readFileSync(join(playground.runDirectory, 'report.html'), 'utf8')).toContain('class="waterfall"');
  expect((await watch.ended).stdout).toMatch(
    /p99 \d.*fault slow-disks.*firing WriteLatencyHigh.*leader.*the run is over/s,
  );

  expect(playground.processes()).toEqual([]);
  expect(existsSync(join(playground.runDirectory, 'resume.json'))).toBe(false);
  expect(readdirSync(playground.runDirectory).filter((name) => name.includes('hold'))).toEqual([]);
  expect(await playground.run('resume')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('it has already finished'),
  });
}, 600_000);
