/** A manifest that points at the port or the data of a server that already runs. The test starts a stand-in for that server. */

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import type { System } from '../../../api/system.ts';
import { describeOnLinux } from '../../../basics/testing/needs.ts';
import { until } from '../../../basics/until.ts';
import { listeningPorts } from '../../programs/process/listening.ts';
import { ProcessCluster } from './cluster.ts';
import { ShortClusters, server } from './testing/short_cluster.ts';

let clusters: ShortClusters;
let standIn: Server;
let port: number;
let connections: number;
let owner: ChildProcess | undefined;

beforeEach(async () => {
  clusters = new ShortClusters();
  connections = 0;
  standIn = createServer((_, answer) => answer.end()).on('connection', () => {
    connections += 1;
  });
  await once(standIn.listen(0, '127.0.0.1'), 'listening');
  ({ port } = standIn.address() as AddressInfo);
});
afterEach(async () => {
  standIn.close().closeAllConnections();
  owner?.kill('SIGKILL');
  await clusters.remove();
});

test('a command that ignores its port and finds another one taken is told so', async () => {
  await expect(clusters.start({ start: () => server(port) })).rejects.toMatchObject({
    message: expect.stringContaining('EADDRINUSE'),
    hint: expect.stringContaining('make it listen only on `node.ports`'),
  });
  expect(connections).toBe(0);
});

describeOnLinux('a node that listens on another port', () => {
  const connect = () => ({ write: async () => {}, readAll: () => ({}) });

  test.each<[string, Partial<System>, () => number]>([
    ['is told which one', {}, () => 1],
    ['is not taken for the server at its own port', { connect }, () => port],
  ])('%s', async (_, change, given) => {
    const { directory, registry } = clusters;
    const manifest = clusters.manifest({ ...change, start: () => server(0) });
    const folders = { home: directory, dataDirectory: directory, logDirectory: directory };
    const plan = {
      nodes: [{ index: 0, host: '127.0.0.1', ports: { http: given() }, dataDirectory: clusters.path('node_0') }],
      sharedDirectory: directory,
      tools: {},
    };
    const options = { ...folders, manifest, registry, count: 1, onUnexpectedExit() {} };
    const node = new ProcessCluster(options, plan, undefined).nodes[0]!;
    await node.start();
    try {
      const other = await until(() => listeningPorts([node.pid])?.[0]);
      expect(await node.isReady()).toBe(false);
      expect(await node.readiness()).toContain(
        `it listens on ${other}, but not on its port ${given()}: pass \`node.ports.http\` to its command`,
      );
      expect(connections).toBe(0);
    } finally {
      await node.kill();
    }
  });
});

describeOnLinux('the data folder of a running server', () => {
  /** Starts the program `store` in the folder `theirs`, or elsewhere with a file open there. */
  async function startOwner(file?: string, flags = 'a'): Promise<string> {
    const folder = clusters.path('theirs');
    mkdirSync(folder);
    symlinkSync(process.execPath, clusters.path('store'));
    const open = file ? `fs.writeFileSync('${file}', ''); fs.openSync('${file}', '${flags}'); process.chdir('/');` : '';
    const script = `${open} process.title = 'store'; require('net').createServer().listen(0, '127.0.0.1', () => console.log())`;
    owner = spawn(clusters.path('store'), ['--eval', script], { cwd: folder });
    await once(owner.stdout!, 'data');
    return folder;
  }
  const refusal = (folder: string) =>
    `${folder} holds the data of a server that is already running (store, process ${owner!.pid})`;

  test('is refused to the same program, in an argument or in a file', async () => {
    const folder = await startOwner();
    const command = clusters.path('store');
    await expect(clusters.start({ start: () => [command, `--dir=${folder}`] })).rejects.toThrow(refusal(folder));
    const files = { conf: `dir ${folder}/\n` };
    await expect(clusters.start({ start: () => ({ command, files }) })).rejects.toThrow(refusal(folder));
    // Another program may have other business there.
    await clusters.start({ setUp: () => [['ls', folder]] });
  });

  test('is known by a file that the server writes there', async () => {
    const folder = await startOwner('wal');
    await expect(clusters.start({ start: () => [clusters.path('store'), folder] })).rejects.toThrow(refusal(folder));
  });

  test.each([
    ['only reads', 'certificate', 'r'],
    ['logs to', 'store.log', 'a'],
  ])('is not known by a file that the server %s', async (_, file, flags) => {
    const folder = await startOwner(file, flags);
    await clusters.start({ setUp: () => [[clusters.path('store'), '--eval', '0', folder]] });
  });

  test('with a pid file is refused to every command, also behind a link', async () => {
    const folder = await startOwner();
    writeFileSync(`${folder}/store.pid`, `${owner!.pid}\n`);
    await expect(clusters.start({ setUp: () => [['rm', '-r', folder]] })).rejects.toThrow(refusal(folder));
    symlinkSync(folder, clusters.path('node_0'));
    await expect(clusters.start({}, { dataDirectory: clusters.directory })).rejects.toThrow(refusal(folder));
    expect(readdirSync(folder)).toEqual(['store.pid']);
  });
});
