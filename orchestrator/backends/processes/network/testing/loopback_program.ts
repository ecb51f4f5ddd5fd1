/**
 * Sends datagrams to two ports on loopback under packet loss, and prints a `LoopbackResult`. It must be started with
 * `inOwn`, so that the loopback is not the machine's. Its argument is a folder for its files.
 */

import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { join } from 'node:path';
import type { ClusterPlan, SystemManifest } from '../../../../../api/system.ts';
import { assert } from '../../../../../basics/assert.ts';
import { until } from '../../../../../basics/until.ts';
import { networkFaults } from '../../../../faults/network/faults.ts';
import type { Effect } from '../../../../faults/types.ts';
import type { ClusterNode } from '../../../../members/types.ts';
import { isInOwn } from '../../../../programs/namespaces/own.ts';
import { runProgram, systemProgram } from '../../../../programs/namespaces/system_programs.ts';
import { AdoptedProcess } from '../../../../programs/process/adopted.ts';
import { ProcessRegistry } from '../../../../programs/process/registry.ts';
import { loopbackNetwork } from '../loopback.ts';

export interface LoopbackResult {
  /** By the name of the injection. */
  readonly findings: Readonly<Record<string, Effect & { readonly error?: string }>>;
  /** The datagrams that each node got. */
  readonly arrived: readonly number[];
  /** The output of `nft list tables` at the end. */
  readonly tablesLeft: string;
}

assert(isInOwn('network'), "the machine's own loopback is not for tests");
const PORTS = [7000, 7001];
const directory = process.argv[2]!;
const registry = new ProcessRegistry({ file: join(directory, 'processes.json'), runId: 'r', runDirectory: directory });
const lastShell = () => new AdoptedProcess(registry.processes.at(-1)!);
const plan = { nodes: PORTS.map((peer) => ({ host: '127.0.0.1', ports: { peer } })) } as unknown as ClusterPlan;
const manifest = { links: { port: 'peer' } } as SystemManifest;
const network = loopbackNetwork({ all: [], plan }, { manifest, registry, home: directory, logDirectory: directory });
const fault = networkFaults(network, PORTS.length).packet_loss;
const findings: Record<string, LoopbackResult['findings'][string]> = {};
const arrived = PORTS.map(() => 0);
const sender = createSocket('udp4');

async function lose(name: string, node: number, probability: number): Promise<() => Promise<void>> {
  const heal = await fault.inject({
    name,
    nodes: [{ index: node } as ClusterNode],
    parameters: { probability },
    seed: 0,
    signal: new AbortController().signal,
    struck() {},
    note: (finding) => Object.assign(findings, { [name]: finding }),
  });
  return () => heal().catch((error: Error) => void Object.assign(findings, { [name]: { error: error.message } }));
}

async function send(node: number, count: number): Promise<void> {
  for (let sent = 0; sent < count; sent += 1)
    await new Promise((resolve) => sender.send('x', PORTS[node], '127.0.0.1', resolve));
}

for (const [node, port] of PORTS.entries()) {
  const socket = createSocket('udp4').on('message', () => arrived[node]!++);
  await once(socket.bind(port, '127.0.0.1'), 'listening');
}

const first = await lose('first', 0, 1);
await send(0, 5);
const [idle, behind] = [await lose('idle', 1, 1), await lose('behind', 0, 1)];
await send(0, 2);
await idle();
await behind();
const [beside, outlasting] = [await lose('beside', 1, 1), await lose('outlasting', 0, 1)];
await send(1, 3);
await first();
await send(0, 4);
await beside();
await outlasting();
await (await lose('afterwards', 0, 1))();

const ended = await lose('ended', 0, 1);
await lastShell().stop(3000);
await ended();
const killed = await lose('killed', 0, 1);
lastShell().signal('SIGKILL');
await killed();

await Promise.all([send(0, 1), send(1, 1)]);
await until(() => arrived.every((count) => count > 0));
const result: LoopbackResult = {
  findings,
  arrived,
  tablesLeft: await runProgram([systemProgram('nft'), 'list', 'tables']),
};
process.stdout.write(JSON.stringify(result), () => process.exit());
