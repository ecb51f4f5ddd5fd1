// @needs quiet-machine

/** Whole runs of the workload `list-append`. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import type { TransactionsResult } from '../../checkers/index.ts';
import { Playground } from '../testing/cli.ts';
import { linesHome } from '../testing/lines/home.ts';

const SCENARIO = `version: 2
id: only
title: A test
system: lines
judge: safety
load: { workload: list-append, concurrency: 8, duration: 8s }
`;

let playground: Playground;
beforeEach(() => {
  playground = new Playground();
});
afterEach(() => playground.remove());

async function run(connection: string, defect = 'none') {
  const system = linesHome(join(playground.directory, 'home'), connection, { only: SCENARIO });
  const ended = await playground.run('run', 'only', '--system', system, '--set', `defect=${defect}`);
  const { verdict, checkers } = playground.record();
  const { transactions } = checkers as { readonly transactions?: TransactionsResult };
  return {
    ...ended,
    alert: verdict!.criteria.find(({ alert }) => alert === 'IsolationViolated')?.result,
    types: transactions?.anomalies.map(({ type }) => type),
  };
}

test('IsolationViolated fires for a store that does not isolate transactions, and every report says why', async () => {
  const { code, stderr, alert } = await run('good', 'no-isolation');
  expect([code, alert]).toEqual([1, 'fail']);
  const [markdown, page] = ['md', 'html'].map((end) =>
    readFileSync(join(playground.runDirectory, `report.${end}`), 'utf8'),
  );
  for (const text of [stderr, markdown, page]) expect(text).toMatch(/So T\d+ comes before itself/);
  expect(page).toContain('<path class="arrow"');
  expect(await playground.run('recheck', playground.runDirectory)).toMatchObject({ code: 1 });
});

test('the final reads find acknowledged appends that were never stored', async () => {
  const isDropped = `steps.length === 1 && steps[0].operation === 'append' && !steps[0].key.startsWith('gameday-probe')`;
  const dropping = `{ ...good, transaction: async (steps) => (${isDropped} ? [null] : good.transaction(steps)) }`;
  expect(await run(dropping)).toMatchObject({ code: 1, alert: 'fail', types: ['lost-append'] });
});

test('a follower that leaves out appends does not converge', async () => {
  const atFollower = 'Promise.all(steps.map(({ key }) => good.readLog(key)))';
  const isFollowerRead = `steps.every((step) => step.operation === 'read') && (await good.role()) === 'follower'`;
  const reading = `{ ...good, transaction: async (steps) => (${isFollowerRead} ? ${atFollower} : good.transaction(steps)) }`;
  expect(await run(reading, 'diverged')).toMatchObject({ code: 1, alert: 'pass' });
  expect(playground.record().checkers?.convergence?.odd).toEqual([1]);
});
