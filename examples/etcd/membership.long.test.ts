// @needs quiet-machine

/** Changes of etcd's members, in a home that `init --from etcd` wrote. The test keeps its own ledger, and reads the members' files. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { Playground } from '../../orchestrator/testing/cli.ts';

/** The example, with a line in `ledger` for each write of the load that a member has acknowledged. */
const WITH_LEDGER = `
import { appendFileSync } from 'node:fs';
import etcd from './system.ts';
export default {
  ...etcd,
  async connect(node) {
    const connection = await etcd.connect(node);
    const write = async (key, value) => {
      await connection.write(key, value);
      if (!key.startsWith('gameday-probe-')) appendFileSync(new URL('ledger', import.meta.url), node.index + ' ' + key + '\\n');
    };
    return { ...connection, write };
  },
};
`;

const ADD_AND_REMOVE = `
version: 2
id: add-and-remove
title: A member joins, and the first one leaves
system: etcd
judge: safety
load: { workload: set, rate: 20/s, duration: 90s, send_to: any }
faults:
  - { name: grows, at: 5s, add: node }
  - { name: shrinks, after: grows, wait: 2s, remove: node:0 }
  - { name: cut, after: shrinks, wait: 1s, partition: node:3, heal_after: 2s }
`;

let playground: Playground;
let home: string;
beforeEach(async () => {
  playground = new Playground();
  home = join(playground.directory, 'home');
  expect(await playground.run('init', home, '--from', 'etcd')).toMatchObject({ code: 0 });
  writeFileSync(join(home, 'with_ledger.ts'), WITH_LEDGER);
  writeFileSync(join(home, 'scenarios/add-and-remove.yaml'), ADD_AND_REMOVE);
});
afterEach(() => playground.remove());

/** Runs the scenario, which must pass with the count of the ledger. Returns the ledger. */
async function pass(scenario: string) {
  const { code } = await playground.runScenario(scenario, '--system', join(home, 'with_ledger.ts'));
  const { verdict, checkers } = playground.record();
  expect([verdict!.reasons, code]).toEqual([[], 0]);
  const lines = readFileSync(join(home, 'ledger'), 'utf8').trim().split('\n');
  const ledger = lines.map((line) => ({ node: Number(line.split(' ')[0]), key: line.split(' ')[1]! }));
  expect(checkers!.durability).toMatchObject({ writes: ledger.length, lostWrites: 0 });
  return ledger;
}

/** Counts the keys that the database in this folder lacks. It stores each key as it is, followed by a tag of protobuf. */
function lacking(folder: string, ledger: readonly { readonly key: string }[]): number {
  const database = readFileSync(join(playground.runDirectory, 'nodes', folder, 'member/snap/db'));
  return ledger.filter(({ key }) => !database.includes(`entries/${key}\x10`)).length;
}

test('the member that replaces a dead leader holds every write of the ledger', async () => {
  const ledger = await pass('replace-member');
  const { faults, checkers } = playground.record();
  expect([0, 1, 2].map((index) => lacking(`node_${index}`, ledger))).toEqual([0, 0, 0]);
  expect(lacking(`node_${faults[0]!.node}.replaced-1`, ledger)).toBeGreaterThan(0);
  expect(checkers!.convergence!.nodes).toEqual([0, 1, 2]);
});

test('an added member takes writes and holds all of them, and a removed one is left out', async () => {
  const ledger = await pass('add-and-remove');
  expect([1, 2, 3].map((index) => lacking(`node_${index}`, ledger))).toEqual([0, 0, 0]);
  expect(lacking('node_0', ledger)).toBeGreaterThan(0);
  expect(ledger.some(({ node }) => node === 3)).toBe(true);
  expect(playground.record().checkers!.convergence!.nodes).toEqual([1, 2, 3]);
});
