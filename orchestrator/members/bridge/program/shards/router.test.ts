import { describe, expect, test } from '@jest/globals';
import type { ProbeNames } from '../probe_names.ts';
import { Holdings } from './holdings.ts';
import { ShardProbes } from './probes.ts';
import { type Client, ShardKeys, type ShardNode, ShardRouter } from './router.ts';

/** A key of the load names its shard by its first letter. The probes' keys alternate between a and b. */
const shardOf = (key: string) => (key.startsWith('gameday') ? 'ab'[Number(key.at(-1)) % 2] : key[0]);

class FakeNode implements ShardNode {
  readonly holdings = new Holdings();
  readonly hasRole = true;
  knownMethods = { calls: ['write'], role: true, state: false, operations: [] };
  said: string | null = null;
  takesWrites = true;

  /** @param roles such as `a:leader b:follower` */
  say(roles: string): this {
    this.said = this.holdings.note(
      Object.fromEntries(
        roles
          .split(' ')
          .filter(Boolean)
          .map((each) => each.split(':')),
      ),
    );
    return this;
  }

  role = async () => this.said;
  lastRole = () => this.said;

  async trial(_timeoutMs: number, _names?: readonly string[], own?: ProbeNames): Promise<void> {
    if (!this.takesWrites || this.holdings.roleIn(shardOf(own!.key())!) !== 'leader') throw new Error('READONLY');
  }
}

function cluster(roles: readonly string[], routes = false) {
  const nodes = roles.map((each) => new FakeNode().say(each));
  const mistakes: string[] = [];
  const options = {
    nodes,
    keys: new ShardKeys(shardOf),
    routes,
    onMistake: (message: string) => mistakes.push(message),
  };
  const router = new ShardRouter(options);
  const probes = new ShardProbes(options, router);
  const route = (asked: number, keys: string, client: Client = { toLeader: true }) => {
    const call = { name: 'write', keys: keys.split(' ') };
    return router.route(nodes[asked]!, call, [...new Set(router.shardsOf(call.keys))], client);
  };
  const serves = () =>
    Promise.any(nodes.map((node) => probes.trial(node, 10_000, []))).then(
      () => true,
      ({ errors }: AggregateError) => errors[0].message,
    );
  return { nodes, mistakes, router, route, serves };
}

const PAIRS = ['a:leader', 'a:follower', 'b:follower', 'b:leader'];

describe('a call', () => {
  test('goes to the leader of its shard, and stays with it while it says that it leads', async () => {
    const { nodes, route } = cluster(PAIRS);
    expect((await route(0, 'b1')).index).toBe(3);
    nodes[2]!.say('b:leader');
    expect((await route(2, 'b2')).index).toBe(3);
    expect((await route(2, 'b2', { toLeader: true, isReader: true })).index).toBe(2);
    nodes[3]!.said = null;
    expect((await route(0, 'b3')).index).toBe(2);
    nodes[2]!.say('b:follower');
    await expect(route(0, 'b4')).rejects.toMatchObject({ outcome: 'unsent' });
  });

  test('to any node stays at a holder, and otherwise goes to one that answers', async () => {
    const { nodes, route } = cluster(PAIRS);
    nodes[2]!.said = null;
    const chosen = await Promise.all([0, 1, 2].map((asked) => route(asked, 'b1', { toLeader: false })));
    expect(chosen.map(({ index }) => index)).toEqual([3, 3, 2]);
  });

  test('follows a shard that moves, and waits while no node holds it', async () => {
    const { nodes, route, router, mistakes } = cluster(['a:leader b:leader', '']);
    nodes[0]!.say('a:leader');
    await expect(route(0, 'b1')).rejects.toMatchObject({ outcome: 'unsent' });
    nodes[1]!.say('b:leader');
    expect([(await route(0, 'b1')).index, mistakes]).toEqual([1, []]);
    expect(router.lastMap().nodes[0]!.held).toEqual({
      a: { from: expect.any(Number) },
      b: { from: expect.any(Number), to: expect.any(Number) },
    });
  });

  test('names no node where the driver routes, and goes to one that takes the load', async () => {
    const { nodes, route } = cluster(['a:leader', ''], true);
    nodes[0]!.knownMethods.calls = ['readAll'];
    expect(await route(0, 'a1 b1')).toEqual({ node: nodes[1], index: -1 });
  });

  test.each([
    ['z1', 'no node owns the key "z1": `shardOf` gives the shard "z", and the nodes\' `shards()` name shards a and b'],
    ['a1 b1', 'does not stay within one shard'],
  ])('on %s is a mistake of the manifest', async (keys, message) => {
    const { route, mistakes } = cluster(PAIRS);
    await expect(route(0, keys)).rejects.toThrow(message);
    expect(mistakes).toHaveLength(1);
  });
});

describe('a probe', () => {
  test('needs every shard, and during the load those that it uses', async () => {
    const { nodes, route, serves } = cluster(PAIRS);
    expect(await serves()).toBe(true);
    nodes[3]!.takesWrites = false;
    expect(await serves()).toBe('shard b: READONLY');
    await route(0, 'a1');
    expect(await serves()).toBe(true);
  });

  test('finds a shard without a node before the load', async () => {
    expect(await cluster(['a:leader']).serves()).toMatch(/^no node owns the key "gameday-probe-\d+"/);
  });
});

describe('shardOf', () => {
  test.each([
    [() => undefined, 'returned undefined: expected the name or the number of a shard'],
    [() => Number.NaN, 'returned NaN'],
    [async () => 'a', 'not a promise'],
    [() => JSON.parse('{'), '`shardOf` threw for the key "k"'],
  ])('is a mistake: %#', (wrong, message) => {
    expect(() => new ShardKeys(wrong).of('k')).toThrow(message);
  });

  test('may not change its mind', () => {
    let shard = 0;
    const keys = new ShardKeys(() => shard++);
    expect(keys.of('k')).toBe('0');
    expect(() => keys.of('k')).toThrow('gave the shard "0" for the key "k", and then "1"');
  });
});

test.each([[['a']], ['leader'], [{ a: true }], [null]])('shards() may not return %j', (answer) => {
  expect(() => new Holdings().note(answer)).toThrow('expected the role of the node by shard');
});
