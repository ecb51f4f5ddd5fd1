// @needs prometheus

import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../../basics/testing/folders.ts';
import { obtain } from '../../../tools/obtain.ts';
import { runRegistry } from '../../run/open_run.ts';
import { root } from '../../testing/cli.ts';
import type { Trials } from '../record.ts';
import { firingMeasures } from './rule.ts';
import { suspects } from './sequence.ts';

const scratch = temporaryFolder();

async function firingIn(...rounds: Trials[]): Promise<string[]> {
  const place = {
    root,
    scratch,
    registry: runRegistry({ id: 'rule', path: scratch }),
    tools: await obtain(['prometheus'], {}),
    signal: new AbortController().signal,
  };
  return (await firingMeasures({ system: 'kv', rounds }, place)).sort();
}

test('the rule fires for exactly what the sequence finds worse in both rounds', async () => {
  const routes = (seconds: number) => ({ 'GET /a': { count: 50, seconds }, 'GET /b': { count: 50, seconds: 1 } });
  const base = [0, 1].map(() => ({ throughput: 1, cpu: 1, p50: 1, p95: 1, routes: routes(1) }));
  const head = [1, 2].map((noise) => ({ throughput: 1 / 1.099, cpu: 1.101, p50: noise, p95: 2, routes: routes(2) }));
  const round = { isPaired: true, base, head };
  expect(suspects(round)).toEqual(['cpu', 'route GET /a']);
  expect(await firingIn(round, round)).toEqual(['cpu', 'route GET /a']);
  expect(await firingIn(round, { ...round, head: base })).toEqual([]);
});

test('the rule for coarse figures agrees with the sequence, too', async () => {
  const MIB = 2 ** 20;
  const memory = (api: number, small: number) => ({ memory: { api: api * MIB, small: small * MIB } });
  const base = [0, 1].map(() => ({ p50: 1, p99: 1, bytes: 4000, ready: 3, parts: memory(200, 10) }));
  // The p99 is not certain, the start is just below its limit, and the small service has grown by too few bytes.
  const head = [3, 9].map((p99) => ({ p50: 1, p99, bytes: 6010, ready: 5.99, parts: memory(301, 70) }));
  const round = { isPaired: true, base, head };
  expect(suspects(round)).toEqual(['bytes', 'memory api']);
  expect(await firingIn(round, round)).toEqual(['bytes', 'memory api']);
});
