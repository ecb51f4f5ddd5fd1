// @needs quiet-machine

/** The workload `queue` in whole runs, against a store with one defect. The drills of these alerts do the same with `log`. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { Playground } from '../../orchestrator/testing/cli.ts';
import { linesHome } from '../../orchestrator/testing/lines/home.ts';

const ALERTS = ['MessageLost', 'MessageUnexpected', 'MessageReordered'];

let playground: Playground;
beforeEach(() => {
  playground = new Playground();
});
afterEach(() => playground.remove());

function run(defect: string) {
  const scenario = `version: 2
id: load
title: Messages
system: lines
load: { workload: queue, rate: 40/s, duration: 6s, deadline: 3s }
settle: 5s
`;
  const manifest = linesHome(join(playground.directory, 'home'), 'good', { load: scenario });
  return playground.runScenario('load', '--system', manifest, '--set', `defect=${defect}`);
}

function alertsWith(result: string): string[] {
  const { criteria } = playground.record().verdict!;
  return ALERTS.filter((name) => criteria.some((each) => each.alert === name && each.result === result));
}

test('a correct store passes', async () => {
  await run('none');
  expect(alertsWith('pass')).toEqual(ALERTS);
});

test.each([
  ['lost-append', 'MessageLost', /\d+ of \d+ acknowledged messages are lost/],
  ['redelivery', 'MessageUnexpected', /\d+ messages are duplicated/],
  ['reordered-log', 'MessageReordered', /\d+ messages are out of order/],
])('the defect %s raises %s alone', async (defect, alert, words) => {
  const { code, stdout } = await run(defect);
  expect([code, alertsWith('fail')]).toEqual([1, [alert]]);
  expect(stdout).toMatch(new RegExp(`${alert}: ${words.source}`));
  expect(readFileSync(join(playground.runDirectory, 'report.html'), 'utf8')).toMatch(words);
  const again = await playground.run('recheck');
  expect(again.code).toBe(1);
  expect(again.stdout + again.stderr).toMatch(/again: [1-9]\d* [a-z ]+, as recorded/);
});
