import { Prng } from '../../basics/prng.ts';
import { DELTA_LIMITS } from '../../services/counter/core/author.ts';
import { UNHASHED_MAX } from '../../services/counter/core/replica.ts';
import { drawLimits } from '../limits.ts';
import { generateStarPlan, START_US } from '../star/plan.ts';
import type { Fault, Micros, Target } from '../types.ts';
import { TOP_DIGIT } from './reference.ts';
import type { CounterAction, CounterOperation, CounterPlan, CounterSetup } from './types.ts';

const MS = 1000;
const SPAN_US = 6_000 * MS;
const COUNTERS_MAX = 12;
/** Operations with the top digit, in the seeds that have any. Two of them take a total beyond 2^53. */
const LARGE_ADDS = 16;
const REUSES = 8;
const RETIREMENTS = 16;
/** What a NATS server takes by default, and the least that holds any one operation. */
const MESSAGE_BYTES = { usual: 1024 * 1024, least: 210 };

export function generateCounterPlan(seed: number): CounterPlan {
  const plan: CounterPlan = generateStarPlan(seed, {
    name: 'counter',
    spanUs: SPAN_US,
    faultsMax: 7,
    setup: generateSetup,
    operations: generateOperations,
    fault: generateFault,
  });
  const random = new Prng(seed).fork('churn');
  return plan.setup.durability === 'stream' && random.integer(0, 4) === 0 ? withChurn(plan, random) : plan;
}

/** Nodes are retired again and again, while copies of their messages come later than the server remembers their ids. */
function withChurn(plan: CounterPlan, random: Prng): CounterPlan {
  const retirements = Array.from({ length: RETIREMENTS }, (): Fault<CounterAction> => {
    const node: Target = { role: 'follower', nth: random.integer(0, 60) };
    return {
      kind: 'act',
      atUs: START_US + random.integer(0, SPAN_US),
      forUs: 5 * MS,
      action: { type: 'retire', node },
    };
  });
  return {
    ...plan,
    setup: { ...plan.setup, snapshotMessages: 1, duplicateWindowUs: 100 * MS, resendUs: 50 * MS, straggling: 0.5 },
    faults: [...plan.faults, ...retirements].sort((a, b) => a.atUs - b.atUs),
  };
}

function generateSetup(random: Prng): CounterSetup {
  const limits = random.fork('limits');
  const setup: CounterSetup = {
    durability: random.pick(['stream', 'stream', 'journal'] as const),
    // A table that forgets the key of a request which is still repeated counts it twice. So it holds all keys of a run.
    keysMax: 512,
    isTableFull: random.fork('table').integer(0, 4) === 0,
    delta: drawLimits(limits, DELTA_LIMITS, { operations: [1, 2], counters: [1, 2] }),
    unhashedMax: UNHASHED_MAX,
    messageBytes: [MESSAGE_BYTES.usual],
    snapshotMessages: random.pick([5, 20, 100]),
    duplicateWindowUs: random.pick([100 * MS, 120_000 * MS]),
    resendUs: random.pick([50 * MS, 200 * MS]),
    attemptUs: random.pick([300 * MS, 1000 * MS]),
    answerLoss: random.pick([0, 0.02, 0.1]),
    unreadable: random.pick([0, 0, 0.01, 0.1]),
    rejected: random.pick([0, 0, 0.05]),
    straggling: random.pick([0, 0, 0.02, 0.5]),
  };
  const { usual, least } = MESSAGE_BYTES;
  return drawLimits(limits, setup, {
    unhashedMax: [1, 2],
    snapshotMessages: [1, 2],
    // Servers of one cluster may have different limits.
    messageBytes: [[least], [usual, usual, least]],
  });
}

function generateOperations(random: Prng): CounterOperation[] {
  const counters = random.integer(1, COUNTERS_MAX + 1);
  const isBurst = random.integer(0, 3) === 0;
  const at = () => START_US + (isBurst ? 500 * MS * random.integer(0, 12) : random.integer(0, SPAN_US));
  const node = (): Target => ({ role: 'follower', nth: random.integer(0, 60) });
  const adds = Array.from({ length: counters * TOP_DIGIT }, (_, place): CounterOperation => {
    const counter = place % counters;
    const digit = Math.floor(place / counters);
    return { atUs: at(), type: 'add', counter, digit, node: node(), idempotent: random.integer(0, 4) > 0 };
  });
  const reads = adds.map(
    ({ counter }): CounterOperation => ({
      atUs: at(),
      type: 'read',
      counter,
      digit: 0,
      node: node(),
      idempotent: true,
    }),
  );
  const more = (type: 'add' | 'reuse', count: number) =>
    Array.from({ length: random.pick([0, count]) }, (_, place): CounterOperation => {
      const counter = place % Math.min(2, counters);
      return { atUs: at(), type, counter, digit: TOP_DIGIT, node: node(), idempotent: true };
    });
  return [...adds, ...reads, ...more('add', LARGE_ADDS), ...more('reuse', REUSES)].sort((a, b) => a.atUs - b.atUs);
}

function generateFault(random: Prng, atUs: Micros): Fault<CounterAction> {
  const forUs: Micros = random.integer(5, 1500) * MS;
  const server: Target = { role: 'leader', nth: 0 };
  const node: Target = { role: 'follower', nth: random.integer(0, 60) };
  const target = random.pick([server, node, node]);
  const about = { atUs, forUs, target };
  switch (random.integer(0, 9)) {
    case 0:
    case 1:
      return { kind: 'crash', ...about };
    case 2:
      return { kind: 'pause', ...about };
    case 3:
      return { kind: 'isolate', ...about, direction: random.pick(['both', 'in', 'out'] as const) };
    case 4:
      return { kind: 'flap', ...about, everyUs: 100 * MS, count: 8 };
    case 5:
      return { kind: 'storm', atUs, forUs, loss: random.pick([0.1, 0.5]), duplication: 0.2, reordering: 0.2 };
    case 6:
      return { kind: 'act', atUs, forUs, action: { type: 'retire', node } };
    case 7:
      return { kind: 'act', atUs, forUs, action: { type: random.pick(['leave', 'twin'] as const), node } };
    default:
      return { kind: 'blackout', atUs, forUs };
  }
}
