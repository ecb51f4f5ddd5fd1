// @needs quiet-machine

/** A second system, with servers of its own beside the nodes, through the same orchestrator: a load in two k6 processes, and its report. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { Playground, root } from '../../orchestrator/testing/cli.ts';
import { panelProblems } from './testing/series.ts';

const playground = new Playground();
let ended: Awaited<ReturnType<Playground['run']>>;

beforeAll(async () => {
  const scenario = readFileSync(join(root, 'scenarios/counter/smoke.yaml'), 'utf8');
  const file = join(playground.directory, 'chain.yaml');
  writeFileSync(file, scenario.replace('duration: 20s', 'duration: 20s, segment: 10s'));
  ended = await playground.runScenario(file);
});
afterAll(() => playground.remove());

test('passes, and leaves no process', () => {
  expect(ended.stdout).toMatch(/^✔ PASS .*^ {2}counter-smoke: /ms);
  expect(ended.code).toBe(0);
  expect(playground.processes()).toEqual([]);
});

test('what both k6 processes have recorded was checked', () => {
  const { load, checkers } = playground.record();
  expect(load!.earlierSummaryPaths).toHaveLength(1);
  expect(checkers!.history.files).toBe(3);
  expect(checkers!.reads).toMatchObject({ possible: true, impossibleReads: 0 });
  // 120 a second for 20 s, one in ten of which is a read, and those that look and repeat.
  expect(checkers!.history.operations).toBeGreaterThan(2200);
  expect(checkers!.durability).toMatchObject({ durable: true, lostWrites: 0 });
});

test('the report has the table of published figures, and every query of the dashboard has data', async () => {
  const markdown = readFileSync(join(playground.runDirectory, 'report.md'), 'utf8');
  expect(markdown).toMatch(/\| Concurrent Actors \| [\d,]+ \| exact \| PASS \| /);
  expect(await panelProblems(playground, 'counter')).toEqual([]);
});
