import { writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { WebSocket } from 'ws';
import { until } from '../../basics/until.ts';
import type { NodeProcess } from '../kit/testing/node_process.ts';
import { everywhere, type GraphClient, type Properties } from './client.ts';
import { type GraphProcess, settled, TestCluster } from './testing/cluster.ts';

const cluster = new TestCluster();
let relay: NodeProcess;
let processes: GraphProcess[];
let nodes: GraphClient[];

beforeAll(async () => {
  relay = await cluster.relay().start().ready();
  processes = ['a', 'b', 'c'].map((name) => cluster.node(name, relay).start());
  await Promise.all(processes.map((node) => node.ready()));
  nodes = processes.map(({ client }) => client);
});
afterAll(() => cluster.close());

test('what is written at one node is soon everywhere, whatever the id looks like', async () => {
  const ids = ['plain', '🙂'.repeat(256), 'a#b', '>', '~user', '{"#":"soul"}', 'ä/ö?&', '__proto__', '...'];
  for (const id of ids)
    await nodes[0]!.createNode({ id, type: 'agent', properties: { name: id, link: '{"#":"plain"}' } });
  for (const id of ids)
    await everywhere(nodes, async (node) => (await node.node(id))?.properties.name === id, { what: `node ${id}` });
  expect((await nodes[2]!.nodes({ type: 'agent' })).map(({ id }) => id)).toEqual(ids.toSorted());
  expect(await processes[1]!.metric('graph_sync_duration_seconds_count')).toBeGreaterThanOrEqual(ids.length);
});

test.each<[string, object, number, RegExp]>([
  [
    'a property of a kind that there is not',
    { p: { x: 1 } },
    400,
    /properties.p is an object: requires a string, a number/,
  ],
  ['a link as GUN has them', { p: { '#': 'soul' } }, 400, /properties.p is an object/],
  ['a list with something else in it', { p: [1, null] }, 400, /properties.p is a list with an unsupported element/],
  [
    'a property that is too large',
    { p: 'x'.repeat(70_000) },
    413,
    /requires at most 256 properties.* and 65536 characters/,
  ],
  ['a body that is too large', { p: 'x'.repeat(2_000_000) }, 413, /the body is too large/],
  ['too many properties', Object.fromEntries(Array.from({ length: 257 }, (_, i) => [`p${i}`, i])), 400, /256/],
])('%s is refused, and nothing is made', async (_, properties, status, message) => {
  const refused = nodes[0]!.createNode({ id: 'refused', type: 't', properties: properties as Properties });
  await expect(refused).rejects.toThrow(message);
  await expect(refused).rejects.toMatchObject({ status, definite: true });
  expect(await nodes[0]!.node('refused')).toBeNull();
});

test('an edge shows which end has not arrived yet, and may close a circle', async () => {
  const [one, two, three] = nodes as [GraphClient, GraphClient, GraphClient];
  expect(await one.createEdge({ id: 'there', from: 'x', to: 'y', type: 'knows' })).toMatchObject({
    missing: ['from', 'to'],
  });
  await two.createNode({ id: 'x', type: 'agent' });
  await three.createNode({ id: 'y', type: 'agent' });
  await one.createEdge({ id: 'back', from: 'y', to: 'x', type: 'knows' });
  await one.createEdge({ id: 'self', from: 'x', to: 'x', type: 'knows' });
  await everywhere(nodes, async (node) => {
    const edges = await node.edges({ type: 'knows' });
    return edges.length === 3 && edges.every(({ missing }) => missing === undefined);
  });
  expect((await two.edges({ from: 'x' })).map(({ id }) => id)).toEqual(['self', 'there']);
  expect((await two.edges({ from: 'x', to: 'y' })).map(({ id }) => id)).toEqual(['there']);
  await three.removeNode('y');
  await everywhere(nodes, async (node) => (await node.edge('there'))?.missing?.join() === 'to');
});

test('the same request again makes nothing new, also at another node; other content under the same id is refused', async () => {
  const key = { 'idempotency-key': 'one request' };
  const first = await nodes[0]!.createNode({ type: 'event', properties: { n: 1 } }, key);
  const again = await nodes[1]!.createNode({ type: 'event', properties: { n: 1 } }, key);
  expect(again.id).toBe(first.id);
  await everywhere(nodes, async (node) => (await node.nodes({ type: 'event' })).length === 1);
  const other = nodes[1]!.createNode({ id: first.id, type: 'event', properties: { n: 2 } });
  await expect(other).rejects.toThrow(/already exists with different content: use PATCH/);
  await expect(other).rejects.toMatchObject({ status: 409, definite: true });
});

test('attempts that arrive late undo nothing, and their refusal says which time would do', async () => {
  const [serving, late] = nodes as [GraphClient, GraphClient];
  const start = Date.now() * 1000;
  const sent = (step: number) => ({ 'graph-sent': String(start + step) });
  const item = { id: 'late', type: 't' };
  await serving.createNode(item, sent(1));
  await serving.changeNode('late', { n: 2 }, sent(2));
  await serving.changeNode('late', { n: 3 }, sent(3));
  await expect(serving.changeNode('late', { n: 2 }, sent(2))).rejects.toMatchObject({ status: 409, definite: true });
  await serving.removeNode('late', sent(4));
  await settled(nodes);
  const create = (time: number | string) =>
    fetch(`${late.url}/nodes`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', 'graph-sent': String(time) },
      body: JSON.stringify(item),
    });
  const refused = await create(start + 1);
  expect(refused.status).toBe(409);
  expect(await late.node('late')).toBeNull();
  for (const wrong of ['soon', '', -1, 1.5, start * 2]) expect((await create(wrong)).status).toBe(400);
  expect((await create(Number(refused.headers.get('graph-time')) + 1)).status).toBe(201);

  const key = { 'idempotency-key': 'removed since' };
  await serving.removeNode((await serving.createNode({ type: 't' }, key)).id);
  await expect(serving.createNode({ type: 't' }, key)).rejects.toThrow(/has since been removed: use a new key/);
});

test('changes of different properties at different nodes all stay; of one id, created twice, one is everywhere', async () => {
  await nodes[0]!.createNode({ id: 'shared', type: 'agent' });
  await everywhere(nodes, async (node) => (await node.node('shared')) !== null);
  await relay.kill();
  await Promise.all(nodes.map((node, place) => node.changeNode('shared', { [`p${place}`]: place, last: place })));
  await Promise.all(nodes.map((node, place) => node.createNode({ id: 'twice', type: `t${place}` })));
  expect(new Set(await Promise.all(nodes.map(async (node) => (await node.node('twice'))!.type))).size).toBe(3);
  await relay.start().ready();
  await settled(nodes);
  expect((await nodes[0]!.node('shared'))!.properties).toMatchObject({ p0: 0, p1: 1, p2: 2 });
});

test('a node that is killed while it is written to has all that it confirmed, and gets what it has missed', async () => {
  const [victim] = processes as [GraphProcess];
  const confirmed: string[] = [];
  const write = async (node: GraphClient, name: string) => {
    for (let i = 0; ; i++) {
      const created = await node.createNode({ id: `${name}${i}`, type: 'load' }).catch(() => null);
      if (created === null) return;
      confirmed.push(created.id);
    }
  };
  const writing = Array.from({ length: 8 }, (_, client) => write(victim.client, `w${client}-`));
  await until(() => confirmed.length > 300, { what: 'writes' });
  await victim.kill();
  await Promise.all(writing);
  await nodes[1]!.createNode({ id: 'meanwhile', type: 'load' });
  await victim.start().ready();
  await settled(nodes);
  for (const node of nodes) {
    expect((await node.node('meanwhile'))?.id).toBe('meanwhile');
    const there = new Set((await pagesOf(node)).map(({ id }) => id));
    expect(confirmed.filter((id) => !there.has(id))).toEqual([]);
  }
});

test('what a node brings back that the others have replaced meanwhile is not taken for a late change', async () => {
  const [one, two, away] = processes as [GraphProcess, GraphProcess, GraphProcess];
  await one.client.createNode({ id: 'replaced', type: 't', properties: { x: 1 } });
  await one.client.changeNode('replaced', { x: 2 });
  await settled(nodes);
  await away.kill('SIGTERM');
  await one.client.changeNode('replaced', { x: 3 });
  await settled([one.client, two.client]);
  const superseded = () => two.metric('graph_operations_heard_total{outcome="superseded"}');
  const before = { superseded: await superseded(), synced: await two.metric('graph_sync_duration_seconds_count') };
  await away.start().ready();
  await settled(nodes);
  expect(await superseded()).toBeGreaterThan(before.superseded);
  expect(await two.metric('graph_sync_duration_seconds_count')).toBe(before.synced);
});

async function pagesOf(node: GraphClient) {
  const all: { id: string }[] = [];
  for (;;) {
    const last = all.at(-1)?.id;
    const page = await node.nodes({ type: 'load', ...(last === undefined ? {} : { after: last }) });
    if (page.length === 0) return all;
    all.push(...page);
  }
}

test('what a process writes whose clock is an hour ahead arrives at once, and later changes elsewhere count', async () => {
  const ahead = join(cluster.directory, 'ahead.mjs');
  writeFileSync(
    ahead,
    `const now = Date.now; const Real = Date; const ms = 3_600_000;
     globalThis.Date = class extends Real { constructor(...a) { super(...(a.length === 0 ? [now() + ms] : a)); } static now() { return now() + ms; } };`,
  );
  const early = await cluster
    .node('early', relay, {}, { NODE_OPTIONS: `--import=${ahead}` })
    .start()
    .ready();
  expect(await early.client.createNode({ id: 'future', type: 't', properties: { by: 'early' } })).toMatchObject({
    updatedAt:
      new Date(Date.now() + 3_600_000).toISOString().replace(/:\d\d\.\d+Z/, expect.any(String) as never) &&
      expect.any(String),
  });
  await everywhere(nodes, async (node) => (await node.node('future')) !== null);
  await nodes[1]!.changeNode('future', { by: 'b' });
  await everywhere([...nodes, early.client], async (node) => (await node.node('future'))?.properties.by === 'b');
  expect(await processes[0]!.metric('graph_clock_ahead_seconds')).toBeGreaterThan(3500);
  await early.kill();
});

test('a relay with a token takes nobody else, and passes on nothing but texts under their own hash', async () => {
  const token = 'a token of the relay';
  const guarded = await cluster.relay({}, { GUN_TOKEN: token }).start().ready();
  const stranger = await cluster.node('stranger', guarded).start().ready();
  await until(async () => /no relay: .*401/.test((await stranger.readiness())?.reason ?? ''));
  const friends = ['f1', 'f2'].map((name) => cluster.node(name, guarded, {}, { GUN_TOKEN: token }).start());
  await Promise.all(friends.map((node) => node.ready()));
  await friends[0]!.client.createNode({ id: 'secret', type: 't' });
  await everywhere([friends[1]!.client], async (node) => (await node.node('secret')) !== null);
  expect(await stranger.client.nodes()).toEqual([]);

  // Whoever is refused may be gone before he is told.
  for (let attempt = 0; attempt < 20; attempt++) {
    const socket = connect(Number(new URL(guarded.url).port), '127.0.0.1');
    await new Promise((resolve) => socket.on('connect', resolve));
    socket.write('GET /gun HTTP/1.1\r\nHost: a\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n');
    socket.resetAndDestroy();
  }
  const page = new WebSocket(`${guarded.url.replace('http', 'ws')}/gun`, {
    origin: 'https://example.com',
    headers: { authorization: `Bearer ${token}` },
  });
  expect(await new Promise((resolve) => page.on('error', ({ message }) => resolve(message)))).toContain('403');
  expect(await guarded.metric('graph_relay_refused_total', 'origin')).toBe(1);

  // As GUN's own clients write under any key.
  const url = `${relay.url.replace('http', 'ws')}/gun`;
  const open = async () => {
    const socket = new WebSocket(url);
    await new Promise((resolve) => socket.on('open', resolve));
    return socket;
  };
  const wild = await open();
  wild.send('{"#":"1","put":{"anything":{"_":{"#":"anything",">":{"text":1}},"text":"anything"}}}');
  await until(async () => (await relay.metric('graph_relay_refused_total', 'message')) > 0, {
    what: 'a refused message',
  });
  expect(await processes[0]!.metric('graph_messages_refused_total')).toBe(0);

  wild.terminate();
  const large = await open();
  const closed = new Promise((resolve) => large.on('close', resolve));
  large.send('x'.repeat(2_000_000));
  expect(await closed).toBe(1009);
});

test('a damaged store keeps a node from starting, and it says what to do', async () => {
  const directory = join(cluster.directory, 'damaged');
  const node = await cluster.node('damaged', relay, { 'data-dir': directory }).start().ready();
  await node.kill('SIGTERM');
  writeFileSync(join(directory, 'operations.db'), 'x'.repeat(5000));
  expect(await node.start().exit()).toBe(4);
  expect(node.stderr).toMatch(/^graph_node: .*operations.db is damaged .*empty --data-dir/);
});

test('two nodes with one name notice it', async () => {
  const twin = await cluster.node('c', relay).start();
  await until(async () => /another node has the name c/.test((await twin.readiness())?.reason ?? ''), {
    what: 'a node that noticed its twin',
  });
  await twin.kill();
});
