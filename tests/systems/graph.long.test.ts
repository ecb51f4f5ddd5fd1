// @needs quiet-machine

/** The graph as people use it: a cluster that stays, a test of one's own, and a run with a verdict and a report. */
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { Playground, portForUp, root } from '../../orchestrator/testing/cli.ts';
import { panelProblems } from './testing/series.ts';

const playground = new Playground();
let ended: Awaited<ReturnType<Playground['run']>>;

beforeAll(async () => {
  ended = await playground.runScenario('graph/smoke');
});
afterAll(() => playground.remove());

test('a run passes, leaves no process, and has looked for everything that was written', () => {
  expect(ended.stdout).toMatch(/^✔ PASS .*^ {2}graph-smoke: /ms);
  expect(ended.code).toBe(0);
  expect(playground.processes()).toEqual([]);
  const { checkers } = playground.record();
  expect(checkers!.reads).toMatchObject({ possible: true, impossibleReads: 0 });
  expect(checkers!.durability).toMatchObject({ durable: true, lostWrites: 0 });
  // 120 a second for 20 s, half of which are writes.
  expect(checkers!.durability!.writes).toBeGreaterThan(900);
});

test('every query of the dashboard has data', async () => {
  expect(await panelProblems(playground, 'graph')).toEqual([]);
});

test("the example of a test of one's own passes against the nodes that are up", async () => {
  // With what it says, should it fail.
  const { code, stderr } = await playground.run('up', 'graph', '--port', String(portForUp('graph')));
  expect({ code, said: code === 0 ? '' : stderr }).toEqual({ code: 0, said: '' });
  const example = join(root, 'tests/distributed/custom-test.ts');
  const passes = /^3 nodes saw both agents and the edge after \d+ ms\nchanged and removed everywhere\n$/;
  expect(await playground.run('script', example)).toMatchObject({ code: 0, stdout: expect.stringMatching(passes) });
  // It fails when its nodes are not what it expects.
  const away = await playground.run('script', example, '--targets', 'http://127.0.0.1:1');
  expect([away.code, away.stderr]).toEqual([1, expect.stringContaining('custom-test.ts failed: exit code 1')]);
  expect(await playground.run('down', 'graph')).toMatchObject({ code: 0 });
  expect(await playground.run('script', example)).toMatchObject({
    code: 2,
    stderr: expect.stringMatching(/gameday up/),
  });
});
