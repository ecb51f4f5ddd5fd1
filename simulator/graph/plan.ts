import type { Prng } from '../../basics/prng.ts';
import { CORE_LIMITS, type CoreLimits } from '../../services/graph/core/limits.ts';
import { drawLimits, type SmallLimits } from '../limits.ts';
import { generateStarPlan, START_US } from '../star/plan.ts';
import type { Fault, Micros, Target } from '../types.ts';
import { SHARED_IDS } from './requests.ts';
import type { GraphOperation, GraphPlan, GraphSetup } from './types.ts';

const MS = 1000;
const SPAN_US = 8_000 * MS;
const HOUR_US = 3_600_000 * MS;
const OPERATIONS = 240;
const SESSIONS = 6;
const EXTRAS = ['list', 'list', 'unset', 'unset', 'created-once', 'created-once', 'many', 'long'] as const;
const SMALL_LIMITS: SmallLimits<CoreLimits> = {
  listedHashes: [1, 2],
  messageCharacters: [1, 500],
  sentCharacters: [1, 500],
  wantedOperations: [1, 2, 8],
  requestTimeoutMs: [200, 500],
  goneMs: [1500, 2500],
  latestOperations: [1, 2],
  bucketIds: [1, 2],
  pageCharacters: [1, 100],
};

export function generateGraphPlan(seed: number): GraphPlan {
  return generateStarPlan(seed, {
    name: 'graph',
    spanUs: SPAN_US,
    faultsMax: 8,
    setup: generateSetup,
    operations: generateOperations,
    fault: generateFault,
  });
}

function generateSetup(random: Prng): GraphSetup {
  return {
    limits: drawLimits(random.fork('limits'), CORE_LIMITS, SMALL_LIMITS),
    skewUs: random.pick([0, 0, 500 * MS, HOUR_US]),
    helloUs: random.pick([100 * MS, 1000 * MS]),
    attemptUs: random.pick([300 * MS, 1000 * MS]),
    answerLoss: random.pick([0, 0.02, 0.1]),
    sendsTime: random.pick([false, true]),
    refusedWrites: random.pick([0, 0, 0.2]),
    noise: random.pick([0, 0, 0.2]),
    hasPast: random.pick([false, false, true]),
  };
}

function generateOperations(random: Prng): GraphOperation[] {
  const isBurst = random.integer(0, 3) === 0;
  const times = Array.from(
    { length: OPERATIONS },
    () => START_US + (isBurst ? 500 * MS * random.integer(0, 16) : random.integer(0, SPAN_US)),
  ).sort((a, b) => a - b);
  const made = new Set<number>();
  return times.map((atUs, value): GraphOperation => {
    const node: Target = { role: 'follower', nth: random.integer(0, 60) };
    if (random.integer(0, 2) === 0) {
      const session = random.integer(0, SESSIONS);
      // The first thing that a client does with its element is to make it.
      const type = made.has(session) ? random.pick(['change', 'change', 'change', 'read'] as const) : 'put';
      made.add(session);
      return { atUs, type, element: 'node', id: `own${session}`, value, session, node };
    }
    const type = random.pick(['put', 'put', 'change', 'change', 'remove', 'read'] as const);
    const element = random.pick(['node', 'node', 'edge'] as const);
    const extra = random.integer(0, 4) === 0 ? random.pick(EXTRAS) : undefined;
    return { atUs, type, element, id: random.pick(SHARED_IDS), value, extra, session: null, node };
  });
}

function generateFault(random: Prng, atUs: Micros): Fault<never> {
  const forUs: Micros = random.pick([random.integer(5, 500), random.integer(500, 6000)]) * MS;
  const node: Target = { role: 'follower', nth: random.integer(0, 60) };
  const target = random.pick<Target>([{ role: 'leader', nth: 0 }, node, node]);
  const about = { atUs, forUs, target };
  switch (random.integer(0, 9)) {
    case 0:
    case 1:
      return { kind: 'crash', ...about };
    case 2:
      return { kind: 'pause', ...about };
    case 3:
    case 4:
      return { kind: 'isolate', ...about, direction: random.pick(['both', 'both', 'in', 'out'] as const) };
    case 5:
      return { kind: 'flap', ...about, everyUs: 100 * MS, count: 8 };
    case 6:
      return { kind: 'storm', atUs, forUs, loss: random.pick([0.1, 0.5]), duplication: 0.2, reordering: 0.2 };
    case 7:
      return { kind: 'skewClock', ...about, target: node, rate: 1, jumpUs: random.pick([-2000, 2000, 60_000]) * MS };
    default:
      return { kind: 'blackout', atUs, forUs };
  }
}
