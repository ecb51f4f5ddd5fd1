/**
 * Sends packets between three network namespaces under `latency`, and prints how long they took. It must be started with `inOwn`.
 * Its arguments are the path of the link filter, and JSON: `Trial`s by name. It prints their `Measurement`s by name.
 */

import { spawn } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import type { Socket as Datagrams } from 'node:dgram';
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { networkFaults } from '../../../../faults/network/faults.ts';
import type { Effect, Heal } from '../../../../faults/types.ts';
import type { ClusterNode } from '../../../../members/types.ts';
import type { FaultParameters } from '../../../../model/scenario.ts';
import { NodeNetwork } from '../../../../programs/namespaces/node_network.ts';
import { runProgram, systemProgram } from '../../../../programs/namespaces/system_programs.ts';
import { NamespaceNetwork } from '../namespaces.ts';

export interface Trial {
  readonly faults: readonly {
    readonly kind: 'latency' | 'partition';
    readonly target: number;
    readonly parameters?: FaultParameters;
  }[];
  /** Datagrams on each link, which is a sender and a receiver. */
  readonly datagrams?: { readonly links: readonly (readonly [number, number])[]; count: number; everyMs: number };
  /** The size of each datagram; 100 bytes if absent. */
  readonly datagramBytes?: number;
  /** Member 0 has member 1 echo this many bytes at a time, on a connection that was opened before the faults. */
  readonly echoes?: readonly number[];
  /** The heal comes after this time at the latest, with whatever is still held back. */
  readonly waitMs?: number;
  /** Something else removes the device of member 0's filter. */
  readonly isDeviceRemoved?: boolean;
}

export interface Measurement {
  /** By link, such as `0>1`: the time that each datagram took, in the order of their arrival. */
  readonly oneWayMs: Readonly<Record<string, readonly number[]>>;
  readonly isInOrder: boolean;
  /** The time of each echo that came back intact. */
  readonly roundTripMs: readonly number[];
  /** The time of an echo from member 0 for a client. */
  readonly clientMs: number;
  readonly findings: readonly (Effect & { readonly error?: string })[];
}

const PORT = 7000;
const LAST_PACKETS_MS = 500;
/** Echoes TCP, and hands its sockets over: they stay in its namespace, and one clock times them all. */
const MEMBER = `
const net = require('node:net');
const udp = require('node:dgram').createSocket({ type: 'udp4', recvBufferSize: 1 << 20 });
net.createServer({ noDelay: true }, (socket) => socket.on('error', () => {}).pipe(socket))
  .listen(${PORT}, () => udp.bind(${PORT}, () => process.send('udp', udp, () => udp.close())));
process.on('message', (to) => { const socket = net.connect(to, () => process.send('tcp', socket)); });
process.on('disconnect', () => process.exit());
`;

const network = await NodeNetwork.create(3);
const links = new NamespaceNetwork(network);
await links.startFilters(process.argv[2]!);
const faults = networkFaults(links, network.count);
const hosts = [0, 1, 2].map((position) => network.host(position));
const members = hosts.map((_, position) => {
  const [command, ...words] = network.wrap(position, [process.execPath, '--input-type=commonjs', '--eval', MEMBER]);
  return spawn(command!, words, { stdio: ['ignore', 'inherit', 'inherit', 'ipc'] });
});
const sockets = await Promise.all(members.map(async (member) => (await once(member, 'message'))[1] as Datagrams));

async function echo(socket: Socket, bytes: number): Promise<number> {
  const sent = randomBytes(bytes);
  const received = createHash('sha256');
  const from = performance.now();
  socket.write(sent);
  let length = 0;
  for await (const part of socket.iterator({ destroyOnReturn: false })) {
    received.update(part);
    length += part.length;
    if (length >= bytes) break;
  }
  const ms = performance.now() - from;
  if (received.digest('hex') !== createHash('sha256').update(sent).digest('hex')) throw new Error('the echo differs');
  return ms;
}

async function inject(name: string, trial: Trial, findings: Effect[]): Promise<Heal[]> {
  const heals: Heal[] = [];
  for (const [place, { kind, target, parameters = {} }] of trial.faults.entries()) {
    const strike = { name: `${name}-${place}`, nodes: [{ index: target } as ClusterNode], parameters, seed: 0 };
    const signal = new AbortController().signal;
    heals.push(await faults[kind].inject({ ...strike, signal, struck() {}, note: (it) => findings.push(it) }));
  }
  return heals;
}

async function perform(name: string, trial: Trial): Promise<Measurement> {
  const { datagrams: { links, count, everyMs } = { links: [], count: 0, everyMs: 0 }, waitMs = 10_000 } = trial;
  const oneWayMs = Object.fromEntries(links.map((link) => [link.join('>'), [] as number[]]));
  const lastSent = new Map<string, number>();
  let isInOrder = true;
  for (const [to, socket] of sockets.entries())
    socket.removeAllListeners('message').on('message', (datagram, { address }) => {
      const [link, sentAt] = [`${hosts.indexOf(address)}>${to}`, datagram.readDoubleBE()];
      oneWayMs[link]?.push(performance.now() - sentAt);
      isInOrder &&= sentAt >= (lastSent.get(link) ?? 0);
      lastSent.set(link, sentAt);
    });
  const untilArrived = async (ms: number) => {
    const deadline = performance.now() + ms;
    while (Object.values(oneWayMs).some(({ length }) => length < count) && performance.now() < deadline) await delay(5);
  };
  members[0]!.send({ host: hosts[1], port: PORT });
  const connection = ((await once(members[0]!, 'message'))[1] as Socket).setNoDelay();
  const findings: Measurement['findings'][number][] = [];
  const heals = await inject(name, trial, findings);
  for (let sent = 0; sent < count; sent += 1, await delay(everyMs))
    for (const [from, to] of links) {
      const datagram = Buffer.alloc(trial.datagramBytes ?? 100);
      datagram.writeDoubleBE(performance.now());
      sockets[from]!.send(datagram, PORT, hosts[to]);
    }
  await untilArrived(waitMs);
  const roundTripMs: number[] = [];
  for (const bytes of trial.echoes ?? []) roundTripMs.push(await echo(connection, bytes));
  const client = connect(PORT, hosts[0]!);
  const clientMs = await echo(client, 1);
  if (trial.isDeviceRemoved) await runProgram(network.wrap(0, [systemProgram('ip'), 'link', 'delete', 'gameday0']));
  for (const heal of heals) await heal().catch((error: Error) => findings.push({ error: error.message }));
  await untilArrived(trial.faults.some(({ kind }) => kind === 'partition') ? LAST_PACKETS_MS : 10_000);
  for (const socket of [connection, client]) socket.resetAndDestroy();
  return { oneWayMs, isInOrder, roundTripMs, clientMs, findings };
}

const measurements: Record<string, Measurement> = {};
for (const [name, trial] of Object.entries(JSON.parse(process.argv[3]!) as Record<string, Trial>))
  measurements[name] = await perform(name, trial);
await links.close();
await network.close();
process.stdout.write(JSON.stringify(measurements), () => process.exit());
