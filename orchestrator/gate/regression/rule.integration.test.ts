// @needs prometheus

import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../../basics/testing/folders.ts';
import { obtain } from '../../../tools/obtain.ts';
import { runRegistry } from '../../run/open_run.ts';
import { root } from '../../testing/cli.ts';
import { firingMeasures } from './rule.ts';
import { suspects } from './sequence.ts';

const scratch = temporaryFolder();

test('the rule fires for exactly what the sequence finds worse in both rounds', async () => {
  const routes = (seconds: number) => ({ 'GET /a': { count: 50, seconds }, 'GET /b': { count: 50, seconds: 1 } });
  const base = [0, 1].map(() => ({ throughput: 1, cpu: 1, p50: 1, p95: 1, routes: routes(1) }));
  const head = [1, 2].map((noise) => ({ throughput: 1 / 1.099, cpu: 1.101, p50: noise, p95: 2, routes: routes(2) }));
  const round = { isPaired: true, base, head };
  const directory = { id: 'rule', path: scratch };
  const place = {
    root,
    scratch,
    directory,
    registry: runRegistry(directory),
    tools: await obtain(['prometheus'], {}),
    signal: new AbortController().signal,
    say() {},
  };
  expect(suspects(round)).toEqual(['cpu', 'route GET /a']);
  expect((await firingMeasures({ system: 'kv', rounds: [round, round] }, place)).sort()).toEqual([
    'cpu',
    'route GET /a',
  ]);
  expect(await firingMeasures({ system: 'kv', rounds: [round, { ...round, head: base }] }, place)).toEqual([]);
});
