// @needs quiet-machine

/**
 * Each example, from `gameday init --from`, with its real server: it loses writes, and none with the safe setting. The test keeps a ledger of
 * its own: the keys for which the driver's `write` resolved, and what the servers' files hold after the run.
 */
import { execFileSync, spawn } from 'node:child_process';
import { cpSync, existsSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { afterEach, beforeEach, describe, expect } from '@jest/globals';
import { globSync } from 'tinyglobby';
import { until } from '../../basics/until.ts';
import { testWithDisks } from '../../orchestrator/programs/disk/testing/needs.ts';
import { Playground } from '../../orchestrator/testing/cli.ts';

const root = join(import.meta.dirname, '../..');
const RUN_MS = 600_000;

const WITH_LEDGER = `
import { appendFileSync } from 'node:fs';
import system from './system.ts';

export default {
  ...system,
  async connect(node, plan) {
    const connection = await system.connect(node, plan);
    async function write(key, value) {
      await connection.write(key, value);
      if (!key.startsWith('gameday-probe-')) appendFileSync(new URL('ledger', import.meta.url), key + ' ' + value + '\\n');
    }
    return { ...connection, write };
  },
};`;

type Holds = (key: string, value: string) => boolean;
/** Opens the data that a run has left, without Gameday and without the example's driver. */
type Reader = (nodes: string, programs: string, scratch: string) => Promise<Holds>;

/** @param listing the command that lists the keys */
const readAppendOnly =
  (program: string, ...listing: string[]): Reader =>
  async (nodes, programs, scratch) => {
    const keys = new Set<string>();
    for (const node of globSync('node_*', { cwd: nodes, onlyDirectories: true }).map((path) => basename(path))) {
      const socket = join(scratch, `${node}.socket`);
      const flags = ['--port', '0', '--unixsocket', socket, '--dir', join(nodes, node), '--appendonly', 'yes'];
      const server = spawn(join(programs, `${program}-server`), flags, { stdio: 'ignore' });
      try {
        const ask = (...words: string[]) =>
          String(execFileSync(join(programs, `${program}-cli`), ['-s', socket, ...words]));
        await until(() => existsSync(socket) && ask('PING') === 'PONG\n', { what: 'loading the data' });
        for (const key of ask(...listing).split('\n')) keys.add(key);
      } finally {
        server.kill('SIGKILL');
      }
    }
    return (key) => keys.has(key);
  };

const readPostgres: Reader = async (nodes, programs, scratch) => {
  const copy = join(scratch, 'promoted');
  const file = join(scratch, 'keys');
  cpSync(join(nodes, 'node_1'), copy, { recursive: true });
  execFileSync('chown', ['-R', 'root:', copy]);
  rmSync(join(copy, 'postmaster.pid'), { force: true });
  // PostgreSQL refuses uid 0.
  const single = ['--map-user=1000', join(programs, 'postgres'), '--single', '-D', copy, 'postgres'];
  execFileSync('unshare', single, { input: `COPY data (key) TO '${file}'\n`, stdio: 'pipe' });
  const keys = new Set(readFileSync(file, 'utf8').split('\n'));
  return (key) => keys.has(key);
};

/** A stream's blocks hold each message as its subject followed by its data. */
const readNats: Reader = async (nodes) => {
  const files = globSync('node_*/jetstream/*/streams/data/msgs/*.blk', { cwd: nodes, absolute: true });
  const blocks = files.map((file) => readFileSync(file));
  return (key, value) => blocks.some((block) => block.includes(`data.${key}${value}`));
};

let playground: Playground;
beforeEach(() => {
  playground = new Playground();
});
afterEach(() => playground.remove());

describe.each([
  ['redis', 'wait=1', readAppendOnly('redis', 'HKEYS', 'data')],
  ['valkey-cluster', 'wait=1', readAppendOnly('valkey', 'KEYS', '*')],
  ['postgres', 'sync=on', readPostgres],
  ['nats', 'sync_interval=always', readNats],
])('%s', (example, safe, read) => {
  async function failover(...flags: string[]) {
    const home = join(playground.directory, 'home');
    expect(await playground.run('init', home, '--from', example)).toMatchObject({ code: 0 });
    symlinkSync(join(root, 'node_modules'), join(home, 'node_modules'));
    writeFileSync(join(home, 'ledgered.ts'), WITH_LEDGER);
    const ended = await playground.run('run', 'failover', '--system', join(home, 'ledgered.ts'), ...flags);
    const record = playground.record();
    expect(record.checkers?.durability ?? ended.stderr).toMatchObject({ isExact: true });
    expect(playground.processes()).toEqual([]);
    const holds = await read(join(playground.runDirectory, 'nodes'), record.programs![0]!.folder, playground.directory);
    const acknowledged = linesOf(join(home, 'ledger')).map((line) => line.split(' ') as [string, string]);
    const lost = acknowledged.filter(([key, value]) => !holds(key, value)).map(([key]) => key);
    return { ended, record, acknowledged, lost };
  }

  testWithDisks(
    'loses acknowledged writes, and Gameday names the same ones as the ledger',
    async () => {
      const { ended, record, lost } = await failover();
      expect(ended.code).toBe(1);
      expect(lost.length).toBeGreaterThan(50);
      const named = linesOf(join(playground.runDirectory, 'lost-writes.ndjson')).map((line) => JSON.parse(line).key);
      expect(named.sort()).toEqual(lost.sort());
      expect(record.verdict!.reasons[0]).toMatch(
        new RegExp(`: ${lost.length.toLocaleString('en')} of [\\d,]+ acknowledged writes are lost`),
      );
    },
    RUN_MS,
  );

  testWithDisks(
    `passes with --set ${safe}, and the ledger finds nothing lost`,
    async () => {
      const { ended, record, acknowledged, lost } = await failover('--set', safe);
      expect([ended.code, record.verdict!.reasons]).toEqual([0, []]);
      expect(acknowledged.length).toBeGreaterThan(500);
      expect(lost).toEqual([]);
    },
    RUN_MS,
  );
});

function linesOf(file: string): string[] {
  return readFileSync(file, 'utf8').split('\n').filter(Boolean);
}
