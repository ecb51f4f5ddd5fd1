// @needs quiet-machine

/**
 * The example of Kafka, from `gameday init --from`, with the real Maven and the real servers. The test keeps a ledger of its own: the
 * messages for which the driver's `append` resolved, and what the brokers' files hold after the run.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect } from '@jest/globals';
import { globSync } from 'tinyglobby';
import { testWith } from '../../basics/testing/needs.ts';
import { Playground } from '../../orchestrator/testing/cli.ts';
import { describeWithNamespaces } from '../../orchestrator/testing/namespaces.ts';

const root = join(import.meta.dirname, '../..');
const RUN_MS = 900_000;
const testWithMaven = testWith('maven', spawnSync('mvn', ['--version']).status === 0);

const WITH_LEDGER = `
import { appendFileSync } from 'node:fs';
import system from './system.ts';

const { broker } = system.groups;

async function connect(node, plan) {
  const connection = await broker.connect(node, plan);
  async function append(name, message) {
    await connection.append(name, message);
    if (!name.startsWith('gameday-probe')) appendFileSync(new URL('ledger', import.meta.url), message + '\\n');
  }
  return { ...connection, append };
}

export default { ...system, groups: { ...system.groups, broker: { ...broker, connect } } };`;

let playground: Playground;
beforeEach(() => {
  playground = new Playground();
});
afterEach(() => playground.remove());

async function run(scenario: string, ...flags: string[]) {
  const home = join(playground.directory, 'home');
  expect(await playground.run('init', home, '--from', 'kafka')).toMatchObject({ code: 0 });
  symlinkSync(join(root, 'node_modules'), join(home, 'node_modules'));
  writeFileSync(join(home, 'ledgered.ts'), WITH_LEDGER);
  const ended = await playground.run('run', scenario, '--system', join(home, 'ledgered.ts'), ...flags);
  const record = playground.record();
  expect(record.checkers ?? ended.stderr).toHaveProperty('message_delivery.lost');
  expect(playground.processes()).toEqual([]);
  const files = globSync('nodes/node_*/logs/data-*/*.log', { cwd: playground.runDirectory, absolute: true });
  const segments = files.map((file) => readFileSync(file));
  const acknowledged = linesOf(join(home, 'ledger'));
  // In a segment, a record's value is followed by the number of its headers.
  const lost = acknowledged.filter((message) => !segments.some((segment) => segment.includes(`${message}\0`)));
  return { ended, record, acknowledged, lost };
}

function linesOf(file: string): string[] {
  return readFileSync(file, 'utf8').split('\n').filter(Boolean);
}

describeWithNamespaces('kafka', () => {
  testWithMaven(
    'loses messages with acks=1, and Gameday names the same ones as the ledger',
    async () => {
      const { ended, record, lost } = await run('failover');
      expect(ended.code).toBe(1);
      expect(lost.length).toBeGreaterThan(10);
      const named = linesOf(join(playground.runDirectory, 'lost-messages.ndjson')).map(
        (line) => JSON.parse(line).value,
      );
      expect(named.sort()).toEqual(lost.sort());
      expect(record.checkers).toHaveProperty('message_delivery.lost.count', lost.length);
    },
    RUN_MS,
  );

  testWithMaven.each([
    ['when a leader is cut off', 'failover'],
    ['when the controllers fail', 'controllers'],
  ])(
    'passes with acks=all %s, and the ledger finds nothing lost',
    async (_, scenario) => {
      const { ended, record, acknowledged, lost } = await run(scenario, '--set', 'acks=all');
      expect([ended.code, record.verdict!.reasons]).toEqual([0, []]);
      expect(acknowledged.length).toBeGreaterThan(300);
      expect(lost).toEqual([]);
    },
    RUN_MS,
  );
});
