// @needs quiet-machine

/** A soak goes from one k6 to the next without a gap, and has a verdict when it is cut short. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { until } from '../../basics/until.ts';
import { Playground } from '../../orchestrator/testing/cli.ts';

const SCENARIO = `version: 2
id: ended
title: All nodes sleep while the next k6 takes over
system: kv
load: { script: kv/steady.ts, rate: 10/s, duration: 2h, segment: 15s }
faults:
  - { name: sleep, at: 13s, pause: all, heal_after: 10m }
criteria:
  - { alert: TargetMissing, expect: silent }
  - { alert: NotLinearizable, expect: silent }
  - { alert: others, not_judged: the test needs one alert }
`;
const RUN_MS = 240_000;

let playground: Playground;
beforeEach(() => {
  playground = new Playground();
});
afterEach(() => playground.remove());

function start(...flags: string[]) {
  const file = join(playground.directory, 'ended.yaml');
  writeFileSync(file, SCENARIO);
  return playground.start('run', file, ...flags);
}

const read = (file: string) => readFileSync(join(playground.runDirectory, file), 'utf8');

test(
  'Ctrl-C on a red soak fails by its alert, and checks the writes under way',
  async () => {
    const run = start();
    await run.says('TargetMissing fires, FORBIDDEN', RUN_MS);
    run.signal('SIGINT');
    expect(await run.ended).toMatchObject({ code: 130, stdout: expect.stringMatching(/FAIL.*TargetMissing/s) });
    expect(read('junit.xml')).toMatch(/name="TargetMissing[^>]*><failure/);
    const { checkers, load } = playground.record();
    expect(checkers).toMatchObject({ linearizability: { linearizable: true }, durability: { durable: true } });
    // The second k6 made load while the first still waited for its answers.
    expect(Number(/"start":(\d+)/.exec(read('history/1.ndjson'))![1])).toBeLessThan(load!.segmentEnds![0]!);
    expect(playground.processes()).toEqual([]);
    expect((await playground.run('recheck')).code).toBe(1);
  },
  RUN_MS,
);

test(
  '--fail-fast ends the run and the suite',
  async () => {
    const run = start('kv/smoke', '--fail-fast', '--duration', '20m', '--rate', '5');
    expect(await run.ended).toMatchObject({ code: 1, stderr: expect.stringContaining('1 scenario of 2 did not run') });
    expect(playground.record().repeat).toContain('--duration 20m --rate 5/s --fail-fast');
  },
  RUN_MS,
);

test(
  'a second Ctrl-C leaves no verdict and no process, and names the alert',
  async () => {
    const run = start();
    await run.says('TargetMissing fires, FORBIDDEN', RUN_MS);
    run.signal('SIGINT');
    await run.says('press Ctrl-C again', RUN_MS);
    // Signals that follow each other within half a second count as one.
    const saidAt = Date.now();
    await until(() => Date.now() > saidAt + 1000, { what: 'a second to pass' });
    run.signal('SIGINT');
    expect(await run.ended).toMatchObject({ code: 130, stdout: expect.stringMatching(/NO VERDICT.*TargetMissing/) });
    expect(playground.processes()).toEqual([]);
  },
  RUN_MS,
);
