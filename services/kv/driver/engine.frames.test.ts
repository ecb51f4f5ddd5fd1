import { expect, test } from '@jest/globals';
import { Prng } from '../../../basics/prng.ts';
import { Raft } from '../core/raft/raft.ts';
import type { NodeId, Persist } from '../core/raft/types.ts';
import { Engine, type EngineOutputs } from './engine.ts';

const IDS = [1, 2, 3];
const CONFIG = {
  incarnation: 1,
  electionTicks: 10,
  heartbeatTicks: 5,
  appendBytesMax: 1000,
  appendsInflightMax: 4,
  uncommittedBytesMax: 1000,
  snapshotChunkBytes: 32,
  preVote: true,
  checkQuorum: true,
  entriesKeptAfterSnapshot: 0,
  membership: { voters: IDS, votersOutgoing: [], learners: [], retired: [], addresses: {} },
};

/** Three engines, of which node 1 leads, without faults. Turns come before frames, and frames before disks. */
class Cluster {
  readonly applied = new Map<NodeId, number>();
  readonly confirmed: string[] = [];
  readonly #turns: (() => void)[] = [];
  readonly #arrivals: (() => void)[] = [];
  readonly #syncs: (() => void)[] = [];
  readonly #frames: string[] = [];
  readonly #engines = new Map(IDS.map((id) => [id, this.#start(id)]));

  constructor() {
    while (this.node(1).status().role !== 'leader') this.tick(1);
    for (const id of IDS) this.tick(id);
  }

  node(id: NodeId): Engine {
    return this.#engines.get(id)!;
  }

  propose(id: NodeId, text: string): void {
    this.node(id).propose({ id: text, data: new Uint8Array(1) });
    this.#run([this.#turns]);
  }

  read(id: NodeId, text: string): void {
    this.node(id).read(text);
    this.#run([this.#turns]);
  }

  tick(id: NodeId): string[] {
    this.node(id).tick();
    return this.settle();
  }

  /** Goes on until only disks are left. @returns the frames since the last call */
  deliver(): string[] {
    this.#run([this.#turns, this.#arrivals]);
    return this.#frames.splice(0);
  }

  settle(): string[] {
    this.#run([this.#turns, this.#arrivals, this.#syncs]);
    return this.#frames.splice(0);
  }

  #run(queues: readonly (() => void)[][]): void {
    const next = () => queues.find((queue) => queue.length > 0)?.shift();
    for (let step = next(); step !== undefined; step = next()) step();
  }

  #synced(id: NodeId, { number, thenSend }: Persist): void {
    this.node(id).send(thenSend);
    this.node(id).input({ type: 'persisted', number });
  }

  #start(id: NodeId): Engine {
    const nothing = () => {};
    const outputs: EngineOutputs = {
      send: (to, messages) => {
        this.#frames.push(`${id}→${to} ${messages.map(({ type }) => type).join(' ')}`);
        this.#arrivals.push(() => {
          for (const message of messages) this.node(to).input({ type: 'message', message });
        });
        return [];
      },
      persist: (records) => void this.#syncs.push(...records.map((record) => () => this.#synced(id, record))),
      commit: (entries) => void this.applied.set(id, entries.at(-1)!.index),
      readConfirmed: (read) => void this.confirmed.push(read),
      failed: (error) => {
        throw error;
      },
      rested: () => 0,
      restore: nothing,
      accepted: nothing,
      placed: nothing,
      refused: nothing,
      snapshotRead: nothing,
      event: nothing,
      readsTaken: nothing,
      turned: nothing,
    };
    return new Engine(new Raft({ ...CONFIG, id }, null, new Prng(id)), outputs, (turn) => this.#turns.push(turn));
  }
}

const REPLICATED = ['1→2 append', '1→3 append', '2→1 appended', '3→1 appended'];

test('a write at the leader takes four frames; the followers apply it after the next tick', () => {
  const cluster = new Cluster();
  cluster.propose(1, 'a');
  expect(cluster.settle()).toEqual(REPLICATED);
  expect([...cluster.applied.values()]).toEqual([2, 1, 1]);
  expect(cluster.node(1).ticksUntilDue()).toBe(1);
  cluster.tick(1);
  expect([...cluster.applied.values()]).toEqual([2, 2, 2]);
});

test('a write at a follower takes six, and needs no tick', () => {
  const cluster = new Cluster();
  cluster.propose(3, 'a');
  expect(cluster.settle()).toEqual(['3→1 forwardProposals', ...REPLICATED, '1→3 heartbeat']);
  expect(cluster.applied.get(3)).toBe(2);
});

test('writes that come while a follower syncs leave with its answer', () => {
  const cluster = new Cluster();
  cluster.propose(1, 'a');
  cluster.deliver();
  for (const text of ['b', 'c']) cluster.propose(2, text);
  expect(cluster.deliver()).toEqual([]);
  expect(cluster.settle()[0]).toBe('2→1 appended forwardProposals');
  expect(cluster.applied.get(2)).toBe(4);
});

test('a read at a follower tells it what it must apply, in two frames', () => {
  const cluster = new Cluster();
  cluster.propose(1, 'a');
  cluster.settle();
  cluster.read(2, 'r');
  expect(cluster.settle()).toEqual(['2→1 forwardReads', '1→2 readsConfirmed heartbeat']);
  expect([cluster.confirmed, cluster.applied.get(2)]).toEqual([['r'], 2]);
});

test('reads that come while one is under way leave together', () => {
  const cluster = new Cluster();
  for (const text of ['a', 'b', 'c', 'd']) cluster.read(2, text);
  expect(cluster.settle()).toHaveLength(4);
  expect(cluster.confirmed).toEqual(['a', 'b', 'c', 'd']);
});
