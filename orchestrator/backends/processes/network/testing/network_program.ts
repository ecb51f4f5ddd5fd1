/**
 * Sends packets between three network namespaces under faults, and prints what arrived. It must be started with `inOwn`.
 * Its argument is JSON: `Experiment`s by name. It prints their `Outcome`s by name.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import type { Socket as Datagrams } from 'node:dgram';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { networkFaults } from '../../../../faults/network/faults.ts';
import type { Effect } from '../../../../faults/types.ts';
import type { LinkKind } from '../../../../members/network.ts';
import type { ClusterNode } from '../../../../members/types.ts';
import type { FaultParameters } from '../../../../model/scenario.ts';
import { GATEWAY, NodeNetwork } from '../../../../programs/namespaces/node_network.ts';
import { runProgram, systemProgram } from '../../../../programs/namespaces/system_programs.ts';
import { NamespaceNetwork } from '../namespaces.ts';

export interface Experiment {
  readonly faults: readonly {
    readonly kind: LinkKind;
    readonly targets?: readonly number[];
    readonly groups?: readonly (readonly number[])[];
    readonly parameters?: FaultParameters;
  }[];
  /** The datagrams of 1000 bytes that each member sends to each other. */
  readonly packets: number;
  readonly isBroadcast?: boolean;
  /** Each member writes on a TCP connection to each later one, which was opened before the faults. */
  readonly usesTcp?: boolean;
  /** Something else removes the rules of member 1. */
  readonly isFlushed?: boolean;
}

export interface Outcome {
  /** By sender, then by receiver. */
  readonly arrived: readonly (readonly number[])[];
  /** For 0 to 1, 0 to 2 and 1 to 2: `echo`, `silent` until the heal, or the code of the error. */
  readonly tcp: readonly string[];
  readonly tcpAfterHeal: readonly string[];
  readonly clientsReached: number;
  /** The codes of the errors that senders of datagrams got. */
  readonly sendErrors: readonly string[];
  readonly findings: readonly (Effect & { readonly error?: string })[];
}

export interface NetworkResult {
  readonly outcomes: Readonly<Record<string, Outcome>>;
  readonly hosts: readonly string[];
  /** The source address of each member, as the bridge's side sees it. */
  readonly seenAs: readonly string[];
  /** The devices and the number of routes that are left at the end. */
  readonly left: { readonly devices: readonly string[]; readonly routes: number };
}

const PORT = 7000;
const SILENT_MS = 1000;
const POSITIONS = [0, 1, 2];
const PAIRS = [
  [0, 1],
  [0, 2],
  [1, 2],
] as const;
/** Echoes TCP, and hands its sockets over: they stay in its namespace. */
const MEMBER = `
const net = require('node:net');
const udp = require('node:dgram').createSocket({ type: 'udp4', recvBufferSize: 1 << 20 });
net.createServer((socket) => socket.on('error', () => {}).pipe(socket))
  .listen(${PORT}, () => udp.bind(${PORT}, () => process.send('udp', udp, () => udp.close())));
process.on('message', (to) => { const socket = net.connect(to, () => process.send('tcp', socket)); });
process.on('disconnect', () => process.exit());
`;

const network = await NodeNetwork.create(POSITIONS.length);
const hosts = POSITIONS.map((position) => network.host(position));
const members = POSITIONS.map((position) => {
  const [command, ...words] = network.wrap(position, [process.execPath, '--input-type=commonjs', '--eval', MEMBER]);
  return spawn(command!, words, { stdio: ['ignore', 'inherit', 'inherit', 'ipc'] });
});
const sockets = await Promise.all(members.map(receiveHandle<Datagrams>));
for (const socket of sockets) socket.setBroadcast(true);

async function receiveHandle<T>(member: ChildProcess): Promise<T> {
  return (await once(member, 'message'))[1] as T;
}

function dial(from: number, host: string): Promise<Socket> {
  members[from]!.send({ host, port: PORT });
  return receiveHandle(members[from]!);
}

async function tryEcho(socket: Socket): Promise<string> {
  socket.write('echo');
  const answer = await once(socket, 'data').then(String, (error: NodeJS.ErrnoException) => error.code!);
  socket.resetAndDestroy();
  return answer;
}

/** Returns the codes of the errors. */
async function sendAll({ packets, isBroadcast }: Experiment): Promise<string[]> {
  const errors: string[] = [];
  const send = (from: number, host: string) =>
    new Promise<void>((sent) =>
      sockets[from]!.send(Buffer.alloc(1000), PORT, host, (error: NodeJS.ErrnoException | null) => {
        if (error !== null) errors.push(error.code!);
        sent();
      }),
    );
  for (let packet = 0; packet < packets; packet += 1) {
    for (const from of POSITIONS)
      for (const host of isBroadcast ? ['255.255.255.255'] : hosts.filter((_, to) => to !== from))
        await send(from, host);
    // Lets the receivers empty their buffers.
    await new Promise(setImmediate);
  }
  return errors;
}

async function perform(experiment: Experiment): Promise<Outcome> {
  const arrived = POSITIONS.map(() => POSITIONS.map(() => 0));
  for (const [to, socket] of sockets.entries())
    socket.removeAllListeners('message').on('message', (_, { address }) => {
      if (address !== hosts[to]) arrived[hosts.indexOf(address)]![to]! += 1;
    });
  const connections: Socket[] = [];
  for (const [from, to] of experiment.usesTcp ? PAIRS : []) connections.push(await dial(from, hosts[to]!));
  const findings: Outcome['findings'][number][] = [];
  const heals = [];
  const faults = networkFaults(new NamespaceNetwork(network), network.count);
  for (const [place, { kind, targets = POSITIONS, groups, parameters = {} }] of experiment.faults.entries()) {
    const nodes = targets.map((index) => ({ index }) as ClusterNode);
    const strike = { name: `fault-${place}`, nodes, groups, parameters, seed: 0, signal: new AbortController().signal };
    heals.push(await faults[kind].inject({ ...strike, struck() {}, note: (it) => findings.push(it) }));
  }
  const sendErrors = await sendAll(experiment);
  const echoes = connections.map(tryEcho);
  const tcp = await Promise.all(echoes.map((echo) => Promise.race([echo, delay(SILENT_MS, 'silent')])));
  const ask = (host: string) => Promise.race([tryEcho(connect(PORT, host)), delay(3 * SILENT_MS, 'silent')]);
  const answers = await Promise.all(hosts.map(ask));
  if (experiment.isFlushed) await runProgram(network.wrap(1, [systemProgram('nft'), 'flush', 'ruleset']));
  for (const heal of heals) await heal().catch((error: Error) => findings.push({ error: error.message }));
  const tcpAfterHeal = await Promise.all(echoes);
  // Each packet has arrived or was counted. If not, the test shows which are missing.
  const dropped = findings.map(({ effect = '' }) => Number(/(\d+) packets? \w+ dropped/.exec(effect)?.[1] ?? 0));
  const isComplete = () => [...arrived.flat(), ...dropped].reduce((a, b) => a + b) >= 6 * experiment.packets;
  for (const deadline = performance.now() + 10_000; !isComplete() && performance.now() < deadline;) await delay(10);
  const clientsReached = answers.filter((answer) => answer === 'echo').length;
  return { arrived, tcp, tcpAfterHeal, findings, clientsReached, sendErrors };
}

async function sourceAddresses(): Promise<string[]> {
  const server = createServer();
  await once(server.listen(PORT, GATEWAY), 'listening');
  const seen: string[] = [];
  for (const position of POSITIONS) {
    const [[socket]] = await Promise.all([once(server, 'connection'), dial(position, GATEWAY)]);
    seen.push((socket as Socket).remoteAddress!);
  }
  return seen;
}

const outcomes: Record<string, Outcome> = {};
for (const [name, experiment] of Object.entries(JSON.parse(process.argv[2]!) as Record<string, Experiment>))
  outcomes[name] = await perform(experiment);
const seenAs = await sourceAddresses();
await network.close();
const rows = (table: string) => readFileSync(`/proc/self/net/${table}`, 'utf8').trim().split('\n');
const devices = rows('dev').flatMap((row) => /^\s*(\w+):/.exec(row)?.[1] ?? []);
const result: NetworkResult = { outcomes, hosts, seenAs, left: { devices, routes: rows('route').length - 1 } };
process.stdout.write(JSON.stringify(result), () => process.exit());
