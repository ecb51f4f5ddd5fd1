/** A scheduler on a fake clock and a fake cluster. */

import type { NodeFaultSet, SystemManifest } from '../../../api/system.ts';
import { Prng } from '../../../basics/prng.ts';
import type { Clock } from '../../context/clock.ts';
import type { ClusterNode } from '../../members/types.ts';
import { ClusterWatch } from '../../members/watch/cluster_watch.ts';
import type { FaultRecord } from '../../model/record.ts';
import type { FaultPlan } from '../../model/scenario.ts';
import { createFaults } from '../injectors.ts';
import { FaultScheduler, type SchedulerOptions } from '../scheduler.ts';
import type { Faults } from '../types.ts';

/** A clock that advances only when all tasks are waiting. */
class FakeClock implements Clock {
  #now = 1000;
  #waiting: { at: number; wake: () => void }[] = [];

  now(): number {
    return this.#now;
  }

  async until(at: number, signal?: AbortSignal): Promise<void> {
    signal?.throwIfAborted();
    if (at <= this.#now) return;
    await new Promise<void>((resolve, reject) => {
      this.#waiting.push({ at, wake: resolve });
      signal?.addEventListener('abort', () => reject(signal.reason), { once: true });
    });
  }

  /** Lets `work` run to its end, moving to the next moment whenever nothing else is left to do. */
  async drive<T>(work: Promise<T>, at: Record<number, () => void> = {}): Promise<T> {
    let done = false;
    const finished = work.finally(() => {
      done = true;
    });
    finished.catch(() => undefined);
    while (!done) {
      await new Promise(setImmediate);
      if (done || this.#waiting.length === 0) continue;
      const events = Object.keys(at)
        .map(Number)
        .filter((time) => time > this.#now);
      const next = Math.min(...this.#waiting.map((waiter) => waiter.at), ...events);
      this.#now = next;
      at[next]?.();
      const due = this.#waiting.filter((waiter) => waiter.at <= next);
      this.#waiting = this.#waiting.filter((waiter) => waiter.at > next);
      for (const waiter of due) waiter.wake();
    }
    return finished;
  }
}

/** A cluster of three in which a majority elects a leader 600 ms after it lost one, and a started node is ready 900 ms later. */
class FakeCluster {
  readonly nodes: FakeNode[];
  leader = 1;
  readonly clock: Clock;
  leaderlessUntil = 0;

  constructor(clock: Clock) {
    this.clock = clock;
    this.nodes = [0, 1, 2].map((index) => new FakeNode(index, this));
  }

  get serving(): boolean {
    return (
      this.clock.now() >= this.leaderlessUntil && this.nodes.filter((node) => node.state === 'running').length >= 2
    );
  }

  lost(index: number): void {
    if (index !== this.leader) return;
    this.leader = (index + 1) % 3;
    this.leaderlessUntil = this.clock.now() + 600;
  }
}

class FakeNode {
  readonly index: number;
  readonly name: string;
  readonly url = 'http://node';
  readonly log: string[] = [];
  readonly group = 'node';
  readonly member = {};
  readonly sidecars = [];
  state: 'stopped' | 'running' | 'paused' = 'running';
  failsToStart = false;
  readyAt = 0;
  readonly #cluster: FakeCluster;

  constructor(index: number, cluster: FakeCluster) {
    this.index = index;
    this.name = `node ${index}`;
    this.#cluster = cluster;
  }

  async start(): Promise<void> {
    if (this.failsToStart) throw new Error('no space left');
    this.#set('running', 'start');
    this.readyAt = this.#cluster.clock.now() + 900;
  }
  async kill(): Promise<void> {
    this.#set('stopped', 'kill');
    this.#cluster.lost(this.index);
  }
  async terminate(): Promise<void> {
    this.#set('stopped', 'terminate');
  }
  async pause(): Promise<void> {
    this.#set('paused', 'pause');
    this.#cluster.lost(this.index);
  }
  resume(): void {
    this.#set('running', 'resume');
  }
  async endsWithin(): Promise<undefined> {
    return undefined;
  }
  async replace(): Promise<void> {}
  async reportedVersion(): Promise<undefined> {}
  async operate(name: string): Promise<void> {
    this.log.push(name);
  }
  async applyFaults(set: NodeFaultSet): Promise<NodeFaultSet> {
    return set;
  }
  async hasRole(role: string): Promise<boolean> {
    return role === 'leader' && this.#cluster.serving && this.#cluster.leader === this.index;
  }
  async isReady(): Promise<boolean> {
    return this.state === 'running' && this.#cluster.clock.now() >= this.readyAt;
  }
  async serves(): Promise<boolean> {
    return this.state === 'running' && this.#cluster.serving;
  }
  #set(state: 'stopped' | 'running' | 'paused', word: string): void {
    this.state = state;
    this.log.push(`${this.#cluster.clock.now()} ${word}`);
  }
}

export const plan = (change: Partial<FaultPlan> = {}): FaultPlan => ({
  name: 'dies',
  kind: 'kill',
  target: 'leader',
  atMs: 5000,
  healAfterMs: 3000,
  parameters: {},
  ...change,
});

export function setUp(
  plans: readonly FaultPlan[],
  change: (faults: Faults, clock: Clock) => Partial<Faults> = () => ({}),
  {
    isRapid,
    ...options
  }: Pick<SchedulerOptions, 'probed' | 'hasShards' | 'load' | 'lastWrite'> & Pick<FaultPlan, 'isRapid'> = {
    probed: true,
  },
) {
  const clock = new FakeClock();
  const cluster = new FakeCluster(clock);
  const changes: FaultRecord[] = [];
  const faults = createFaults({
    manifest: { name: 'kv', faults: ['kill', 'pause', 'restart'] } as unknown as SystemManifest,
    hasFaultEndpoints: false,
    remedy: { links: 'no links', nodes: 'no token' },
  });
  const nodes = cluster.nodes as unknown as ClusterNode[];
  const watch = new ClusterWatch(nodes, ['leader'], clock);
  const scheduler = new FaultScheduler({
    plans: plans.map((each) => ({ ...each, isRapid })),
    nodes,
    watch,
    faults: { ...faults, ...change(faults, clock) },
    clock,
    random: new Prng(7),
    ...options,
    hasLeaders: true,
    onChange: (outcome) => changes.push(outcome),
  });
  const abort = new AbortController();
  const run = ({ loadEndsAt = 50_000, isWatched = plans.some(({ when, calmMs }) => when ?? calmMs) } = {}) => {
    if (isWatched) watch.observe(abort.signal);
    return scheduler.run({ loadStartedAt: clock.now(), loadEndsAt, giveUpAt: 60_000 }, abort.signal);
  };
  return { clock, cluster, watch, scheduler, changes, abort, run };
}

export function errorsOf({ outcomes }: FaultScheduler): string[] {
  return outcomes.flatMap(({ error }) => error ?? []);
}
