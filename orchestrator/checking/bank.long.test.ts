// @needs quiet-machine

/** Whole runs of the workload `bank`, through a connection that has only its three methods. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import type { BankResult } from '../../checkers/index.ts';
import { Playground } from '../testing/cli.ts';
import { linesHome } from '../testing/lines/home.ts';

const SCENARIO = `version: 2
id: only
title: A test
system: lines
judge: safety
load: { workload: bank, concurrency: 8, duration: 5s }
`;
const ONLY_BANK =
  '{ role: good.role, openAccount: good.openAccount, transfer: good.transfer, readBalances: good.readBalances }';

let playground: Playground;
beforeEach(() => {
  playground = new Playground();
});
afterEach(() => playground.remove());

test('the final reads find transfers that were acknowledged and not made, and so does the export', async () => {
  const system = linesHome(join(playground.directory, 'home'), ONLY_BANK, { only: SCENARIO });
  const { code, stderr } = await playground.run('run', 'only', '--system', system, '--set', 'defect=lost-write');
  expect([code, stderr]).toEqual([1, expect.stringMatching(/after the load, account \S+ holds \d+, but its/)]);
  const { bank } = playground.record().checkers as { readonly bank?: BankResult };
  expect(bank).toMatchObject({ wrongTotal: { count: 0 } });
  expect(await playground.run('recheck', playground.runDirectory)).toMatchObject({ code: 1 });

  const file = join(playground.directory, 'history.edn');
  writeFileSync(file, (await playground.run('history', 'export', playground.runDirectory)).stdout);
  expect(await playground.run('history', 'check', file)).toMatchObject({
    code: 1,
    stdout: expect.stringContaining('not match the transfers'),
  });
});
