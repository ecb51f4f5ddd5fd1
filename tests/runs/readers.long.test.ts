// @needs quiet-machine

/** Whole runs in which only a reader's old connections can reach a follower that is cut off. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect } from '@jest/globals';
import { testWith } from '../../basics/testing/needs.ts';
import { namespaceAvailable } from '../../orchestrator/programs/namespaces/availability.ts';
import { Playground } from '../../orchestrator/testing/cli.ts';

const SYSTEM = join(import.meta.dirname, '../../orchestrator/testing/followers/system.ts');
const test = testWith('namespaces', namespaceAvailable('network') === true);

let playground: Playground;
beforeEach(() => {
  playground = new Playground();
});
afterEach(() => playground.remove());

async function run(alone: string, load: string) {
  const file = join(playground.directory, 'cut.yaml');
  writeFileSync(
    file,
    `version: 2
id: cut
title: A follower is cut off
system: followers
load: { workload: register, rate: 15/s, duration: 20s, keys: 2, ${load} }
settle: 6s
faults: [{ name: cut, at: 3s, partition: node:1, heal_after: 10s }]
`,
  );
  const { stdout } = await playground.runScenario(file, '--system', SYSTEM, '--set', `alone=${alone}`);
  const { verdict, faults } = playground.record();
  return { stdout, verdict: verdict!, follower: faults[0]!.asked![0]! };
}

test('a follower that guesses fails the run, and the readers count in no figure of the load', async () => {
  const { stdout, verdict, follower } = await run('guess', 'send_to: any');
  expect(verdict.criteria.find(({ alert }) => alert === 'NotLinearizable')!.result).toBe('fail');
  expect(follower.reads.answered).toBeGreaterThan(4);
  expect(stdout).toMatch(/during cut, node 1 answered \d+ reads and no write/);
  expect(Number(/(\d+) operations: /.exec(stdout)![1])).toBeLessThanOrEqual(15 * 20);
});

test.each(['wait', 'close'])('a follower that does not guess, but does `%s`, passes', async (alone) => {
  const { verdict, follower } = await run(alone, 'send_to: any');
  expect([verdict.result, verdict.reasons, follower.reads.answered]).toEqual(['pass', [], 0]);
});

test('without readers the same run says nothing about stale reads', async () => {
  const { verdict } = await run('wait', 'send_to: any, readers: 0/s, mix: { read: 1, write: 4 }');
  expect(verdict.result).toBe('inconclusive');
  expect(verdict.reasons).toContainEqual(expect.stringMatching(/so a stale read could go unnoticed.*remove `readers`/));
});

test('with `send_to: leader`, a follower is not read', async () => {
  const { verdict, stdout, follower } = await run('guess', 'send_to: leader');
  expect([verdict.result, follower.reading]).toEqual(['pass', undefined]);
  expect(stdout).not.toContain('during cut');
});
