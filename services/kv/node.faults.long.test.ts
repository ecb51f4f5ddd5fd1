import { afterAll, afterEach, beforeAll, describe, expect, test } from '@jest/globals';
import type { NodeFaultSet } from '../../api/system.ts';
import { createMetrics } from '../../basics/metrics.ts';
import { Prng } from '../../basics/prng.ts';
import { createLogger } from '../kit/logger.ts';
import { LocalCluster, type LocalNode, metric } from './driver/testing/nodes.ts';
import { until } from './driver/testing/processes.ts';
import { KvFaults } from './faults/kv_faults.ts';
import { misbehaving } from './faults/misbehaving_node.ts';

const within = (ms: number) => ({ deadlineMs: performance.now() + ms });

let cluster: LocalCluster;
let nodes: LocalNode[];
let faults: KvFaults[];

beforeAll(async () => {
  cluster = await LocalCluster.create(3);
  faults = [0, 1, 2].map(
    (id) =>
      new KvFaults({
        logger: createLogger({ level: 'silent', bindings: {} }),
        metrics: createMetrics({ info: { system: 'kv', node: String(id), version: 'test' }, runtime: false }),
        dataDirectory: cluster.config(id).dataDirectory,
        random: new Prng(id),
        die: () => {},
      }),
  );
  nodes = await Promise.all(faults.map(({ decorators }, id) => cluster.start(id, { decorators })));
  for (const { node } of nodes) await until('ready', () => node.ready().ready);
});
afterEach(() => everywhere({}));
afterAll(() => cluster.close());

const everywhere = (set: NodeFaultSet) => Promise.all(faults.map((it) => it.apply(set)));
const write = ({ node }: LocalNode, key = 'k') =>
  node.create({ key, value: 'v' }, { ...within(60_000), idempotencyKey: `${key}-${performance.now()}` });
const writeMany = (count: number) =>
  Promise.all(Array.from({ length: count }, (_, i) => write(nodes[i % 3]!, `k${i}`)));
const total = async (name: string) => (await Promise.all(nodes.map((it) => metric(it, name)))).reduce((a, b) => a + b);

async function leaderAndFollower() {
  const leader = nodes.indexOf(await cluster.leader());
  return { leader, follower: (leader + 1) % 3 };
}

function equalStates(): Promise<unknown> {
  return until('equal states', () => {
    const states = nodes.map(({ node }) => node.status());
    return new Set(states.map((it) => `${it.applied_index} ${it.state_hash}`)).size === 1;
  });
}

/** How much a counter of one node, or of all, has grown since the call. */
async function growthOf(name: string, of?: LocalNode): Promise<() => Promise<number>> {
  const read = () => (of === undefined ? total(name) : metric(of, name));
  const before = await read();
  return async () => (await read()) - before;
}

describe('what a cluster bears', () => {
  test('loss, duplication and reordering of messages: every write succeeds once, and the states are equal', async () => {
    await everywhere({ messages: { loss: 0.05, duplicate: 0.1, reorder: 0.1 } });
    for (let i = 0; i < 15; i++) await writeMany(6);
    await everywhere({});
    await equalStates();
    for (const { node, failures } of nodes) expect([node.status().entries, failures]).toEqual([90, []]);
    expect(await total('kv_state_divergence_total')).toBe(0);
    expect(await total('kv_acknowledged_before_sync_total')).toBe(0);
  });

  test('a full disk: 507 there and nowhere else, for what was under way too, and the node comes back by itself', async () => {
    const { follower } = await leaderAndFollower();
    const full = nodes[follower]!;
    await faults[follower]!.apply({ disk: { full: true } });
    // The first was on its way before anybody knew; it may have happened, the later ones have not.
    await expect(write(full)).rejects.toMatchObject({ status: 507, definite: false });
    await expect(write(full)).rejects.toMatchObject({ status: 507, definite: true });
    await expect(full.node.list({ limit: 1 }, 'linearizable', within(60_000))).rejects.toMatchObject({ status: 507 });
    expect(full.node.ready()).toMatchObject({ ready: false });
    await write(nodes[(follower + 1) % 3]!);
    await until('the gauge', async () => (await metric(full, 'kv_disk_full')) === 1);
    await faults[follower]!.apply({});
    await until('writes again', () => write(full).catch(() => null));
    await equalStates();
    expect(full.node.ready()).toEqual({ ready: true });
  });

  test('a slow disk at one follower: its fsyncs are slow and nobody waits for them', async () => {
    const { leader, follower } = await leaderAndFollower();
    await faults[follower]!.apply({ disk: { slow_fsync_ms: 1000 } });
    const seconds = await growthOf('kv_wal_fsync_duration_seconds_sum', nodes[follower]!);
    await write(nodes[leader]!);
    expect(await seconds()).toBeLessThan(0.9);
    await until('a slow fsync', async () => (await seconds()) > 0.9);
  });

  test('clocks: a skewed one shows in created_at only; a leader whose ticks are slow is replaced', async () => {
    const { leader } = await leaderAndFollower();
    await faults[leader]!.apply({ clock: { skew_ms: -3_600_000 } });
    const { created_at } = await write(nodes[leader]!);
    expect(Date.now() - Date.parse(created_at)).toBeGreaterThan(3_590_000);
    const term = nodes[leader]!.node.status().term;
    await faults[leader]!.apply({ clock: { rate: 0.02 } });
    await until('another leader', () => nodes.some(({ node }, id) => id !== leader && node.status().is_leader));
    await write(nodes[leader]!);
    await faults[leader]!.apply({ clock: { rate: 5 } });
    await write(nodes[leader]!);
    await equalStates();
    expect(nodes[leader]!.node.status().term).toBeGreaterThan(term);
  });
});

describe('what each misbehaviour shows in the metrics that the alerts look at', () => {
  test('stale-reads: a node that is cut off answers with what it has; without the misbehaviour it refuses', async () => {
    const { leader, follower: cut } = await leaderAndFollower();
    const { id } = await write(nodes[leader]!);
    const client = misbehaving(nodes[cut]!.node, faults[cut]!.misbehaves);
    const read = () => client.get(id, 'linearizable', within(500));
    await until('it is there', () => read());
    await Promise.all(faults.map((it, from) => from !== cut && it.apply({ messages: { loss: 1, to: [cut] } })));
    await faults[cut]!.apply({ misbehaviour: ['stale-reads'] });
    await nodes[leader]!.node.update(id, { value: 'new' }, within(60_000));
    expect(await read()).toMatchObject({ value: 'v' });
    await faults[cut]!.apply({});
    await expect(read()).rejects.toMatchObject({ code: 'NO_QUORUM' });
    await everywhere({});
    expect(await until('it reads again', () => read().catch(() => null))).toMatchObject({ value: 'new' });
  });

  test('unaudited: writes are answered that nobody counted', async () => {
    const counted = await growthOf('kv_acknowledged_writes_total');
    await faults[1]!.apply({ misbehaviour: ['unaudited'] });
    await write(nodes[1]!);
    expect(await counted()).toBe(0);
    await write(nodes[0]!);
    expect(await counted()).toBe(1);
  });

  test('mute-checkpoints: writes go on, and nothing is compared', async () => {
    await everywhere({ misbehaviour: ['mute-checkpoints'] });
    await writeMany(3);
    const compared = await growthOf('kv_state_checkpoints_compared_total');
    await writeMany(300);
    await equalStates();
    expect(await compared()).toBe(0);
    await everywhere({});
    await writeMany(3);
    await until('compared', async () => (await compared()) > 0);
  });

  test('an fsync that is counted and not made is impossibly fast', async () => {
    const { follower } = await leaderAndFollower();
    const node = nodes[follower]!;
    await faults[follower]!.apply({ disk: { lie_about_fsync: 'skip-and-claim' } });
    await write(node);
    const means: number[] = [];
    for (let i = 0; i < 5; i++) {
      const count = await growthOf('kv_wal_fsync_duration_seconds_count', node);
      const seconds = await growthOf('kv_wal_fsync_duration_seconds_sum', node);
      await write(node);
      means.push((await seconds()) / (await count()));
    }
    // The least: the process may lose the processor in one of them.
    expect(Math.min(...means)).toBeLessThan(0.000005);
    expect(await metric(node, 'kv_acknowledged_before_sync_total')).toBe(0);
  });

  test.each(['skip', 'skip-some'] as const)('an fsync that is not made (%s) is missing in the count', async (lie) => {
    const { follower } = await leaderAndFollower();
    const node = nodes[follower]!;
    const records = await growthOf('kv_wal_records_per_fsync_count', node);
    const syncs = await growthOf('kv_wal_fsync_duration_seconds_count', node);
    const tooEarly = await growthOf('kv_acknowledged_before_sync_total', node);
    await faults[follower]!.apply({ disk: { lie_about_fsync: lie } });
    for (let i = 0; i < 6; i++) await write(node);
    expect(await records()).toBeGreaterThan(await syncs());
    expect((await syncs()) > 0).toBe(lie === 'skip-some');
    expect(await tooEarly()).toBeGreaterThan(0);
  });

  test('acknowledge-early: a write is confirmed before it is on disk', async () => {
    const tooEarly = await growthOf('kv_acknowledged_before_sync_total');
    // Make the disks slower than the peers' answers. Otherwise, on a busy machine, a write that was acknowledged too
    // early may already be durable when it is checked.
    await everywhere({ misbehaviour: ['acknowledge-early'], disk: { slow_fsync_ms: 20 } });
    await writeMany(12);
    expect(await tooEarly()).toBeGreaterThan(0);
  });

  test('skip-apply: the checkpoints of the node and of its peers differ', async () => {
    const { follower } = await leaderAndFollower();
    expect(await total('kv_state_divergence_total')).toBe(0);
    await faults[follower]!.apply({ misbehaviour: ['skip-apply'] });
    await write(nodes[(follower + 1) % 3]!);
    await until('a divergence', async () => (await total('kv_state_divergence_total')) > 0);
  });
});

test('a member that is removed learns that it was', async () => {
  const { leader, follower } = await leaderAndFollower();
  await nodes[leader]!.node.changeMembership({ type: 'changeVoters', promote: [], remove: [follower] }, within(60_000));
  await until('it knows, and stays quiet', () => {
    const { members, role } = nodes[follower]!.node.status();
    return role === 'learner' && members.length === 2;
  });
});
