// @needs quiet-machine

/** The ready-made workloads in whole runs, against a store whose driver keeps a ledger and can be made to lie. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { Playground } from '../../orchestrator/testing/cli.ts';
import { linesHome } from '../../orchestrator/testing/lines/home.ts';

let playground: Playground;
beforeEach(() => {
  playground = new Playground();
});
afterEach(() => playground.remove());

const linesOf = (file: string) => readFileSync(file, 'utf8').split('\n').slice(0, -1);

/** @param methods TypeScript for methods that replace those of `good`, the connection to the node */
function run(load: string, methods = '', faults: readonly string[] = []) {
  const scenario = `version: 2
id: load
title: A workload
system: lines
load: { ${load}, rate: 20/s, duration: 8s, deadline: 3s }
settle: 5s
faults: [${faults.join(', ')}]
`;
  const manifest = linesHome(join(playground.directory, 'home'), `{ ...good, ${methods} }`, { load: scenario });
  return playground.runScenario('load', '--system', manifest);
}

test('set names exactly the writes that a driver acknowledged and dropped', async () => {
  const ledger = join(playground.directory, 'ledger');
  const drops = `async write(key, value) {
    if (key.startsWith('gameday-probe') || Math.random() > 0.3) return good.write(key, value);
    process.getBuiltinModule('node:fs').appendFileSync(${JSON.stringify(ledger)}, key + '\\n');
  }`;
  const { code, stdout } = await run('workload: set', drops);
  const dropped = linesOf(ledger);
  const lost = linesOf(join(playground.runDirectory, 'lost-writes.ndjson')).map((line) => JSON.parse(line).key);
  expect(lost.toSorted()).toEqual(dropped.toSorted());
  const sentence = `${dropped.length} of ${playground.record().checkers?.durability?.writes} acknowledged writes are lost`;
  expect([code, stdout]).toEqual([1, expect.stringContaining(`AcknowledgedWriteLost: ${sentence}, acknowledged from`)]);
  const report = readFileSync(join(playground.runDirectory, 'report.html'), 'utf8');
  expect(report).toContain(sentence);
  expect(report).not.toMatch(/class="value">≥|at least \d+ (more|acknowledged)/);
  const again = await playground.run('recheck');
  expect(again.code).toBe(1);
  expect(again.stdout + again.stderr).toContain(`again: ${dropped.length} acknowledged writes lost, as recorded`);
});

test('set passes if writes with an unknown outcome are stored', async () => {
  const { code } = await run(
    'workload: set, send_to: any',
    `async write(key, value) {
      await good.write(key, value);
      if (key.endsWith('-1') && !key.startsWith('gameday')) throw new Error('the answer is lost');
    }`,
  );
  const { durability } = playground.record().checkers!;
  expect(durability).toMatchObject({ durable: true, lostWrites: 0 });
  expect(durability?.unknownStored).toBeGreaterThan(0);
  expect(code).toBe(0);
});

test('set is read at the promoted node if the leader stays dead, over several k6 processes', async () => {
  await run('workload: set, segment: 4s', '', [
    '{ name: dies, at: 2s, kill: leader, heal_after: never }',
    '{ name: promote, after: dies, operate: any, as: promote }',
  ]);
  const { finalReads, durability, reads } = playground.record().checkers!;
  expect(finalReads).toBe('read at node 1 (the leader)');
  expect([durability?.isExact, reads?.possible]).toEqual([true, true]);
});

test('set does not pass if no node can be read after the load', async () => {
  const { code } = await run(
    'workload: set',
    `async readAll() {
      const entries = await good.readAll();
      if (Object.keys(entries).length > 50) throw new Error('too many entries');
      return entries;
    }`,
  );
  expect(playground.record().checkers?.problems.durability).toMatch(/node 0 could not be read .*too many entries/);
  expect(code).toBe(3);
});

test('register passes at the leader', async () => {
  const { code } = await run('workload: register');
  const { scenario, checkers } = playground.record();
  expect([scenario.load.sendTo, checkers?.linearizability?.linearizable, code]).toEqual(['leader', true, 0]);
});

test('register fails if reads come from a cache', async () => {
  const { code, stdout } = await run(
    'workload: register',
    'read: async (key) => (globalThis[key] ??= await good.read(key))',
  );
  expect([code, stdout]).toEqual([1, expect.stringContaining('NotLinearizable: ')]);
});
