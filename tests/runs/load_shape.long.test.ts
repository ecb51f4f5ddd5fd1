// @needs quiet-machine

/** The shape of a workload's load in whole runs: a closed loop, many keys, large values and a mix. */
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import type { Operation } from '../../checkers/index.ts';
import { Playground } from '../../orchestrator/testing/cli.ts';
import { linesHome } from '../../orchestrator/testing/lines/home.ts';

let playground: Playground;
beforeEach(() => {
  playground = new Playground();
});
afterEach(() => playground.remove());

/** @param methods TypeScript for methods that replace those of `good`, the connection to the node */
function run(load: string, methods = '', ...words: string[]) {
  const scenario = `version: 2
id: load
title: A closed loop
system: lines
load: { ${load}, duration: 6s }
settle: 2s
`;
  const manifest = linesHome(join(playground.directory, 'home'), `{ ...good, ${methods} }`, { load: scenario });
  return playground.runScenario('load', '--system', manifest, ...words);
}

const historyFile = () => join(playground.runDirectory, 'history/0.ndjson');

function operations(): Operation[] {
  const lines = readFileSync(historyFile(), 'utf8').split('\n');
  return lines.filter((line) => line.startsWith('{"process"')).map((line) => JSON.parse(line));
}

test('many keys, large values and every kind of operation pass, and the history stays small', async () => {
  const large = `async write(key, value) {
    if (value.length !== 5000 && !key.startsWith('gameday')) throw new Error('not padded');
    await good.write(key, value);
  }`;
  const mix = 'mix: { read: 1, write: 1, compare_and_set: 4, again: 1 }';
  const { code } = await run(
    `workload: register, concurrency: 8, rate: 80/s, keys: 1000, value_size: 5KB, ${mix}`,
    large,
  );
  const all = operations();
  const outcomesOf = (kind: string) => all.flatMap(({ operation, outcome }) => (operation === kind ? outcome : []));
  expect(outcomesOf('create').filter((outcome) => outcome === 'ok')).toHaveLength(1000);
  expect(outcomesOf('compare_and_set')).toEqual(expect.arrayContaining(['ok', 'refused']));
  expect(outcomesOf('compare_and_set').length + outcomesOf('update').length).toBeLessThanOrEqual(480);
  expect(statSync(historyFile()).size / all.length).toBeLessThan(500);
  expect(code).toBe(0);
});

test('a comparison that does not compare is found', async () => {
  const load = 'workload: register, concurrency: 4, mix: { read: 1, compare_and_set: 1 }';
  const { code, stdout } = await run(load, '', '--set', 'defect=blind-cas');
  expect([code, stdout]).toEqual([1, expect.stringContaining('NotLinearizable: ')]);
});

test('a closed loop that fills the bridge passes', async () => {
  const busy = `write(key, value) {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
    return good.write(key, value);
  }`;
  const { code } = await run('workload: set, concurrency: 8', busy);
  expect(playground.record().bridge).toMatchObject({
    bottleneck: expect.stringContaining('fully busy'),
    setsPace: true,
  });
  expect(code).toBe(0);
});

test.each([
  ['compareAndSet: undefined', '`mix` names compare_and_set, but the connection has no `compareAndSet`'],
  ["compareAndSet: async () => { throw new Error('no such script') }", '`compareAndSet` failed: no such script'],
])('with %s the run ends before the load', async (methods, message) => {
  const { code, stdout, stderr } = await run(
    'workload: register, concurrency: 4, mix: { compare_and_set: 1 }',
    methods,
  );
  expect(stdout + stderr).toContain(message);
  expect([code, playground.record().load]).toEqual([4, null]);
});

test('a delete that does nothing is found, and no client begins an operation in an idle time', async () => {
  const scenario = `version: 2
id: load
title: Deletes and an idle time
system: lines
judge: safety
load: { workload: set, concurrency: 4, rate: 40/s, duration: 12s, mix: { write: 2, delete: 1 }, idle: [{ at: 2s, for: 6s }] }
`;
  const manifest = linesHome(join(playground.directory, 'home'), '{ ...good, delete: async () => {} }', {
    load: scenario,
  });
  const { code, stdout } = await playground.runScenario('load', '--system', manifest);
  expect([code, stdout]).toEqual([1, expect.stringMatching(/deleted entries have come back/)]);
  // These lines have the time at which each operation began, without its further attempts.
  const starts = readFileSync(historyFile(), 'utf8')
    .split('\n')
    .flatMap((line) => (line.startsWith('{"timed":"write"') ? (JSON.parse(line).start as number) : []))
    .sort((a, b) => a - b);
  expect(Math.max(...starts.slice(1).map((start, place) => start - starts[place]!))).toBeGreaterThan(5500);
});
