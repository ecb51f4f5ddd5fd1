// @needs quiet-machine

/** Whole runs at a level with sessions. The clients share connections, and each connection is a session. */
import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import type { TransactionsResult } from '../../checkers/index.ts';
import { Playground } from '../testing/cli.ts';
import { linesHome } from '../testing/lines/home.ts';

const SCENARIO = `version: 2
id: only
title: A test
system: lines
judge: safety
load: { workload: list-append, concurrency: 6, duration: 8s, keys: 2, mix: { read_only: 3, mixed: 1 } }
`;

/** A connection that answers a few reads with what its last read saw. That is stale, but not within its session. */
const caching = (forgetsAtAppend: boolean) => `(() => {
  let seen = new Map();
  let seenAt = 0;
  let hits = 0;
  return { ...good, async transaction(steps) {
    const reads = steps.every(({ operation }) => operation === 'read');
    const isFresh = Date.now() - seenAt < 300 && hits++ < 3;
    if (reads && isFresh && steps.every(({ key }) => seen.has(key))) return steps.map(({ key }) => seen.get(key));
    if (reads || ${forgetsAtAppend}) seen = new Map();
    const lists = await good.transaction(steps);
    if (reads) [seen, seenAt, hits] = [new Map(steps.map(({ key }, at) => [key, lists[at]])), Date.now(), 0];
    return lists;
  } };
})()`;

let playground: Playground;
beforeEach(() => {
  playground = new Playground();
});
afterEach(() => playground.remove());

/** Returns the anomalies that the run has found, and the exit code of a check of its exported history. */
async function run(connection: string) {
  const home = dirname(linesHome(join(playground.directory, 'home'), connection, { only: SCENARIO }));
  const system = join(home, 'sessions.ts');
  const claims = "{ isolation: 'strong-session-serializable' }";
  writeFileSync(system, `import base from './system.ts';\nexport default { ...base, claims: ${claims} };\n`);
  await playground.run('run', 'only', '--system', system);
  const { valid, anomalies } = (playground.record().checkers as unknown as { transactions: TransactionsResult })
    .transactions;
  const exported = join(home, 'history.edn');
  writeFileSync(exported, (await playground.run('history', 'export', playground.runDirectory)).stdout);
  const { code } = await playground.run('history', 'check', exported);
  return { valid, types: anomalies.map(({ type }) => type), code };
}

test('stale reads pass if each connection keeps its own order', async () => {
  const stale = expect.arrayContaining(['G-single-realtime']);
  expect(await run(caching(true))).toEqual({ valid: true, types: stale, code: 0 });
});

test('a connection that misses its own append fails', async () => {
  const missed = expect.arrayContaining(['G-single-process']);
  expect(await run(caching(false))).toEqual({ valid: false, types: missed, code: 1 });
});
