// @needs quiet-machine

/**
 * The rolling upgrades of the examples, between real releases. The test keeps a ledger of its own: the entries for which the driver's
 * `write` resolved. After the run, the files of every server must hold them all.
 */
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { globSync } from 'tinyglobby';
import { Playground, root } from '../../orchestrator/testing/cli.ts';

const RUN_MS = 900_000;
const NODES = ['node_0', 'node_1', 'node_2'];

/** Each run has a ledger of its own, since a run may be repeated. */
const WITH_LEDGER = `
import { appendFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import system from './system.ts';

export default {
  ...system,
  async connect(node, plan) {
    const connection = await system.connect(node, plan);
    const ledger = new URL(basename(dirname(plan.sharedDirectory)) + '.ledger', import.meta.url);
    async function write(key, value) {
      await connection.write(key, value);
      if (!key.startsWith('gameday-probe-')) appendFileSync(ledger, key + ' ' + value + '\\n');
    }
    return { ...connection, write };
  },
};`;

let playground: Playground;
beforeEach(() => {
  playground = new Playground();
});
afterEach(() => playground.remove());

/** Runs the example's scenario `upgrade`, which must pass and count the writes of the ledger. Returns those. */
async function upgrade(example: string): Promise<[key: string, value: string][]> {
  const home = join(playground.directory, 'home');
  expect(await playground.run('init', home, '--from', example)).toMatchObject({ code: 0 });
  symlinkSync(join(root, 'node_modules'), join(home, 'node_modules'));
  writeFileSync(join(home, 'ledgered.ts'), WITH_LEDGER);
  const { code, stderr } = await playground.runScenario('upgrade', '--system', join(home, 'ledgered.ts'));
  const { id, verdict, checkers } = playground.record();
  expect([verdict?.reasons ?? stderr, code]).toEqual([[], 0]);
  expect(playground.processes()).toEqual([]);
  const lines = readFileSync(join(home, `${id}.ledger`), 'utf8')
    .trim()
    .split('\n');
  const ledger = lines.map((line) => line.split(' ') as [string, string]);
  expect(ledger.length).toBeGreaterThan(500);
  expect(checkers!.durability).toMatchObject({ writes: ledger.length, lostWrites: 0 });
  return ledger;
}

function filesOf(node: string, pattern: string): Buffer {
  const files = globSync(pattern, { cwd: join(playground.runDirectory, 'nodes', node), absolute: true });
  return Buffer.concat(files.map((file) => readFileSync(file)));
}

test(
  'NATS goes from 2.14 to 2.15 and back under load, and each server keeps every acknowledged message',
  async () => {
    const ledger = await upgrade('nats');
    for (const node of NODES) {
      // A stream's blocks hold each message as its subject followed by its data.
      const blocks = filesOf(node, 'jetstream/*/streams/data/msgs/*.blk');
      expect(ledger.filter(([key, value]) => !blocks.includes(`data.${key}${value}`))).toEqual([]);
      const log = readFileSync(join(playground.runDirectory, 'logs', `${node}.log`), 'utf8');
      expect([...log.matchAll(/Version: +(\S+)/g)].map(([, version]) => version)).toEqual([
        '2.14.7',
        '2.15.2',
        '2.14.7',
      ]);
    }
  },
  RUN_MS,
);

test(
  'etcd goes from 3.6 to 3.7 under load, and each member keeps every acknowledged write',
  async () => {
    const ledger = await upgrade('etcd');
    for (const node of NODES) {
      // In a record of the database, the key is followed by the field with the tag 0x10.
      const database = filesOf(node, 'member/snap/db');
      expect(ledger.filter(([key, value]) => !database.includes(`${key}\x10`) || !database.includes(value))).toEqual(
        [],
      );
    }
    const moves = playground.record().faults.flatMap(({ upgraded }) => upgraded!);
    const change = 'runs etcd 3.7.5 instead of etcd 3.6.18 and reports 3.7.5 instead of 3.6.18';
    expect(moves.map(({ node }) => node).sort()).toEqual(['node 0', 'node 1', 'node 2']);
    expect(new Set(moves.map((move) => move.change))).toEqual(new Set([change]));
  },
  RUN_MS,
);
