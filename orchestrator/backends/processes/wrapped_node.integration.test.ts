/** Nodes whose command is not their server: behind a shell, or put into the background. */

import { existsSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import type { SystemManifest } from '../../../api/system.ts';
import { describeOnLinux } from '../../../basics/testing/needs.ts';
import { until } from '../../../basics/until.ts';
import { NodeFaultState } from '../../faults/node_faults.ts';
import { processFaults } from '../../faults/process.ts';
import type { Effect } from '../../faults/types.ts';
import { assertInForeground } from '../../members/readiness.ts';
import { endLeftovers, findLeftovers } from '../../programs/process/leftovers.ts';
import { freePort } from '../../programs/process/ports.ts';
import { identify } from '../../programs/process/process_tree.ts';
import { ProcessRegistry } from '../../programs/process/registry.ts';
import { StandingClusters } from '../../standing/clusters.ts';
import { ProcessCluster } from './cluster.ts';
import type { ProcessNode } from './node.ts';
import { stubSystem } from './testing/stub_system.ts';

/** The server, in a session of its own and without the environment. */
const SERVER = 'env -i setsid "$@"';
const WRAPPED = `${SERVER} & wait`;

let directory: string;
let cluster: ProcessCluster | undefined;

beforeEach(() => {
  directory = realpathSync(mkdtempSync(join(tmpdir(), 'gameday-wrapped-')));
});
afterEach(async () => {
  await cluster?.stop(0);
  cluster = undefined;
  await endLeftovers(findLeftovers(directory).leftovers, 0);
  rmSync(directory, { recursive: true });
});

function behind(script: string, mode = 'normal'): SystemManifest {
  const stub = stubSystem([mode], join(directory, 'marker'));
  return {
    ...stub,
    start(node, plan) {
      const { command, arguments: words } = stub.start!(node, plan);
      return { command: 'sh', arguments: ['-c', script, 'sh', command, ...words], environment: {} };
    },
  };
}

const common = () => ({ home: directory, count: 1, signal: new AbortController().signal, onReady: () => undefined });
let registry: ProcessRegistry;

async function start(manifest: SystemManifest): Promise<ProcessNode> {
  registry = new ProcessRegistry({ file: join(directory, 'processes.json'), runId: 'test', runDirectory: directory });
  cluster = await ProcessCluster.start({
    ...common(),
    manifest,
    registry,
    dataDirectory: join(directory, 'nodes'),
    logDirectory: join(directory, 'logs'),
    readyTimeoutMs: 60_000,
    onUnexpectedExit: () => undefined,
  });
  return cluster.nodes[0]!;
}

async function inject(kind: 'kill' | 'pause' | 'restart', node: ProcessNode, stopTimeoutMs = 60_000) {
  const found: Effect = {};
  const heal = await processFaults(new NodeFaultState(), stopTimeoutMs)[kind].inject({
    name: kind,
    nodes: [node],
    parameters: {},
    seed: 1,
    signal: new AbortController().signal,
    struck: () => {},
    note: (finding) => Object.assign(found, finding),
  });
  return { heal, found };
}

const serverOf = (node: ProcessNode) => node.processIds().find((pid) => pid !== node.pid)!;

async function killCommand(node: ProcessNode): Promise<void> {
  process.kill(node.pid, 'SIGKILL');
  await until(() => node.state === 'stopped');
}

// The scripts need `setsid`.
describeOnLinux('a server behind a shell', () => {
  test('is paused with it, also without a path to ask; a pause from which it was woken has not held', async () => {
    const node = await start({ ...behind(WRAPPED), paths: {} });
    const held = await inject('pause', node);
    await held.heal();
    expect(held.found).toEqual({ effect: 'its 2 processes stayed stopped' });
    const broken = await inject('pause', node);
    process.kill(serverOf(node), 'SIGCONT');
    await expect(broken.heal()).rejects.toThrow('node 0 was resumed too early');
    expect(broken.found).toEqual({});
  });

  test('has its time to shut down when the shell dies at once', async () => {
    const { found } = await inject('restart', await start(behind(WRAPPED, 'slow')));
    expect(existsSync(join(directory, 'marker'))).toBe(true);
    expect(found).toEqual({ effect: 'its 2 processes exited after SIGTERM' });
  });

  test('is killed when it takes longer, which the restart says', async () => {
    const node = await start(behind(WRAPPED, 'deaf'));
    const server = serverOf(node);
    const { found } = await inject('restart', node, 100);
    expect(identify(server)).toBeUndefined();
    expect(found.deviation).toMatch(/^node 0 did not exit within 0.1 s of SIGTERM and was killed/);
  });

  test('that has outlived the shell is ended before the next start, and with the cluster', async () => {
    const node = await start(behind(WRAPPED));
    const first = serverOf(node);
    await killCommand(node);
    await node.start();
    expect(identify(first)).toBeUndefined();
    await until(() => node.isReady());
    const second = serverOf(node);
    await killCommand(node);
    await cluster!.stop(60_000);
    expect(identify(second)).toBeUndefined();
    expect(registry.processes).toEqual([]);
  });

  test('of a standing cluster is started once by two commands, and found when its shell is gone', async () => {
    const manifest = behind(WRAPPED);
    const clusters = new StandingClusters(directory);
    await clusters.up({ ...common(), manifest, firstPort: await freePort() });
    const attach = () => clusters.attach(manifest, directory)!.cluster.nodes[0]!;
    const one = attach();
    const other = attach();
    const first = serverOf(one);
    await killCommand(one);
    expect(findLeftovers(directory).leftovers).toMatchObject([{ name: 'node 0', pid: first }]);
    await one.start();
    await other.start();
    expect(identify(first)).toBeUndefined();
    expect(other.pid).toBe(one.pid);
  });
});

describeOnLinux('a server that puts itself into the background', () => {
  test('is refused with the cause, and ended', async () => {
    const manifest = behind('env -i setsid sleep 60 &');
    await expect(start(manifest)).rejects.toThrow(/^node 0 put itself into the background.*in the foreground/);
    // The registry keeps a node until its last process is gone.
    expect(registry.processes).toEqual([]);
  });

  test('is refused by `up` when its command ends once it is ready', async () => {
    const clusters = new StandingClusters(directory);
    const onReady = (ready: number) => ready === 1 && process.kill(clusters.running('stub')[0]!.pid, 'SIGUSR1');
    const manifest = behind(`trap 'exit 0' USR1; ${WRAPPED}`);
    const up = clusters.up({ ...common(), onReady, manifest, firstPort: await freePort() });
    await expect(up).rejects.toThrow('node 0 put itself into the background');
    expect(findLeftovers(directory).leftovers).toEqual([]);
  });

  test('is seen also when its command ends after it was ready', async () => {
    const node = await start(behind(`trap 'exit 0' USR1; ${WRAPPED}`));
    assertInForeground([node]);
    process.kill(node.pid, 'SIGUSR1');
    await until(() => node.state === 'stopped');
    expect(() => assertInForeground([node])).toThrow('node 0 put itself into the background');
  });
});
