/** The counters' core in memory: increments, merges, three replicas that agree, and what its bytes cost. */
import { PnCounter } from '../../../services/counter/core/pn_counter.ts';
import { Replica } from '../../../services/counter/core/replica.ts';
import { decodeSnapshot, encodeSnapshot } from '../../../services/counter/core/snapshot.ts';
import { median } from '../../bench.ts';

const MEASURE_MS = 1000;
const ACTORS = 1000;
const BATCH = 100;

/** How often a second, measured for about a second after a warm-up. */
function rate(step: () => void, times = 100): number {
  for (let i = 0; i < 10 * times; i++) step();
  const begin = performance.now();
  let done = 0;
  while (performance.now() - begin < MEASURE_MS) {
    for (let i = 0; i < times; i++) step();
    done += times;
  }
  return (done * 1000) / (performance.now() - begin);
}

export function incrementsPerSecond(): number {
  const counter = new PnCounter();
  return rate(() => counter.increment(1, 1), 100_000);
}

/** As the crate's measurement: one state of 1,000 actors is merged into another one, whose copies are made beside the clock. */
export function mergesPerSecond(): number {
  const state = (from: number) => {
    const counter = new PnCounter();
    for (let actor = 0; actor < ACTORS; actor++) counter.increment(actor, 1 + ((actor + from) % 3));
    return counter;
  };
  const one = state(0);
  const other = state(1);
  let merges = 0;
  let spentMs = 0;
  while (spentMs < MEASURE_MS) {
    const copies = Array.from({ length: BATCH }, () => {
      const copy = new PnCounter();
      copy.merge(one);
      return copy;
    });
    const begin = performance.now();
    for (const copy of copies) copy.merge(other);
    spentMs += performance.now() - begin;
    merges += BATCH;
  }
  return (merges * 1000) / spentMs;
}

/** 100 + 200 + 300 at three replicas, which then exchange what the others lack: seconds until all have 600. Median of many. */
export function syncSeconds(): number {
  const once = () => {
    const replicas = [new PnCounter(), new PnCounter(), new PnCounter()];
    const begin = performance.now();
    for (const [actor, replica] of replicas.entries())
      for (let i = 0; i < 100 * (actor + 1); i++) replica.increment(actor, 1);
    for (const from of replicas) for (const to of replicas) for (const part of from.partsBeyond(to)) to.join(part);
    if (replicas.some((replica) => replica.value() !== 600n)) throw new Error('three replicas do not agree on 600');
    return (performance.now() - begin) / 1000;
  };
  return median(Array.from({ length: 1001 }, once));
}

/** Seconds to write a counter of so many actors as bytes and to read it back, and how many bytes those are. */
export function serialise(actors: number): { readonly seconds: number; readonly bytes: number } {
  const replica = new Replica();
  for (let node = 0; node < actors; node++) {
    replica.apply(2 * node + 1, { kind: 'join', node, life: '' });
    const changes = [{ name: 'c', added: { high: 0, low: 1000 + node }, subtracted: { high: 0, low: 1 } }];
    replica.apply(2 * node + 2, {
      kind: 'delta',
      node,
      actor: 2 * node + 1,
      batch: 1,
      journal: null,
      changes,
      keyed: [],
    });
  }
  const times = Array.from({ length: 21 }, () => {
    const begin = performance.now();
    const again = decodeSnapshot(encodeSnapshot(replica));
    if (again.hash() !== replica.hash()) throw new Error('a state differs after it was read back');
    return (performance.now() - begin) / 1000;
  });
  return { seconds: median(times), bytes: encodeSnapshot(replica).length };
}
