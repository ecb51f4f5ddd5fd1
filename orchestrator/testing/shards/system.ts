/**
 * A store with two shards on four nodes, for tests; with `layout=ring`, each node leads one shard and follows another.
 * `SHARDS_WAY` chooses how the manifest describes it.
 */
import { crc32 } from 'node:zlib';
import type { Connection, NodePlace, Plan, System } from '../../../api/system.ts';

const urlOf = ({ host, ports }: NodePlace) => `http://${host}:${ports.http}`;

/** The nodes of each shard, its leader first. */
const LAYOUTS: Record<string, Record<string, number[]>> = {
  pairs: { a: [0, 1], b: [2, 3] },
  ring: { a: [0, 1], b: [1, 2], c: [2, 3], d: [3, 0] },
};
const layoutOf = ({ parameters }: Plan) => LAYOUTS[parameters.layout!]!;
const storesOf = ({ groups, nodes }: Plan) => groups.store ?? nodes;
const heldBy = ({ index }: NodePlace, plan: Plan) =>
  Object.entries(layoutOf(plan)).filter(([, nodes]) => nodes.includes(index));

/** With `keys=a`, all keys fall into that shard, as they may where shards are ranges. */
function trueShardOf(key: string, plan: Plan): string {
  const names = Object.keys(layoutOf(plan));
  // Only the high bits of a CRC differ much between similar keys.
  return plan.parameters.keys || names[(Math.imul(crc32(key), 0x9e3779b1) >>> 16) % names.length]!;
}

let asked = 0;
function shardOf(key: string, plan: Plan): string {
  const { mistake } = plan.parameters;
  const isOfLoad = !key.startsWith('gameday-probe');
  if (mistake === 'throws') throw new Error('no table of slots');
  if (mistake === 'unowned' || (mistake === 'unowned-later' && isOfLoad)) return 'z';
  if (mistake === 'moves' && isOfLoad) return asked++ < 40 ? 'a' : 'b';
  if (mistake === 'swapped') return trueShardOf(key, plan) === 'a' ? 'b' : 'a';
  return trueShardOf(key, plan);
}

async function ask<T>(node: NodePlace, ...path: string[]): Promise<T> {
  const response = await fetch(`${urlOf(node)}/${path.join('/')}`);
  if (!response.ok) throw new Error(await response.text());
  return response.json() as Promise<T>;
}

async function entriesOf(nodes: readonly NodePlace[]): Promise<Record<string, string>> {
  const all = await Promise.all(nodes.map((node) => ask<Record<string, string[]>>(node, 'all')));
  return Object.fromEntries(
    all.flatMap(Object.entries).flatMap(([key, list]) => (list.length > 0 ? [[key, list.at(-1)]] : [])),
  );
}

/** @param nodeOf chooses the node for a shard */
function calls(plan: Plan, nodeOf: (shard: string) => NodePlace) {
  const at = <T>(action: string, key: string, value = '') =>
    ask<T>(nodeOf(trueShardOf(key, plan)), action, trueShardOf(key, plan), key, value);
  return {
    write: (key: string, value: string) => at('add', key, value),
    read: async (key: string) => (await at<string[]>('list', key)).at(-1),
    append: (name: string, message: string) => at('add', name, message),
    readLog: (name: string) => at<string[]>('list', name),
    take: (name: string) => at<string | null>('take', name),
  };
}

const leadersOf = (plan: Plan) => Object.values(layoutOf(plan)).map(([leader]) => storesOf(plan)[leader!]!);
const routed = (plan: Plan) => calls(plan, (shard) => storesOf(plan)[layoutOf(plan)[shard]![0]!]!);
const whole = (plan: Plan): Connection => ({ ...routed(plan), readAll: () => entriesOf(leadersOf(plan)) });

function own(node: NodePlace, plan: Plan) {
  const roles = heldBy(node, plan).map(
    ([shard, [leader]]) => [shard, leader === node.index ? 'leader' : 'follower'] as const,
  );
  return {
    readAll: () => entriesOf([node]),
    readLog: calls(plan, () => node).readLog,
    shards: () => ask(node, 'ping').then(() => Object.fromEntries(roles)),
  };
}

const store = {
  nodes: 4,
  ports: ['http'],
  start(node: NodePlace, plan: Plan) {
    const leaders = heldBy(node, plan).map(([shard, [leader]]) => [
      shard,
      leader === node.index ? null : urlOf(storesOf(plan)[leader!]!),
    ]);
    const place = [node.host, node.ports.http, node.dataDirectory];
    return [
      process.execPath,
      'server.ts',
      ...place,
      plan.parameters.defect,
      JSON.stringify(Object.fromEntries(leaders)),
    ];
  },
};

const WAYS: Record<string, Partial<System>> = {
  direct: { ...store, shardOf, connect: (node, plan) => ({ ...calls(plan, () => node), ...own(node, plan) }) },
  driver: { ...store, shardOf, routes: true, connect: (node, plan) => ({ ...routed(plan), ...own(node, plan) }) },
  blind: { ...store, routes: true, connect: (_, plan) => whole(plan) },
  'blind-own': {
    ...store,
    routes: true,
    connect(node, plan) {
      const { shards, ...reads } = own(node, plan);
      return { ...routed(plan), ...reads, role: async () => Object.values(await shards())[0]! };
    },
  },
  routers: {
    shardOf,
    routes: true,
    groups: {
      store: { ...store, connect: own },
      router: {
        nodes: 2,
        ports: ['http'],
        start: ({ host, ports, dataDirectory }) => [
          process.execPath,
          'server.ts',
          host,
          ports.http,
          dataDirectory,
          'none',
          '{}',
        ],
        connect: (node, plan) => ({ ...whole(plan), role: () => ask(node, 'ping').then(() => 'router') }),
      },
    },
  },
  undeclared: {
    ...store,
    connect: (node, plan) => ({ ...routed(plan), readAll: own(node, plan).readAll, readLog: own(node, plan).readLog }),
  },
};

export default {
  version: 1,
  name: 'shards',
  parameters: { layout: 'pairs', defect: 'none', keys: '', mistake: '' },
  readyWithinSeconds: Number(process.env.SHARDS_READY_SECONDS ?? 60),
  claims: ({ defect }) => ({ convergesWithinSeconds: defect!.startsWith('stuck') ? 3 : 30 }),
  ...WAYS[process.env.SHARDS_WAY ?? 'direct'],
} satisfies System;
