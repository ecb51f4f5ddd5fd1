import type { PlantedBug } from '../planted.ts';
import type { CounterVariation } from './types.ts';

export const plantedCounterBugs: readonly PlantedBug<CounterVariation>[] = [
  {
    name: 'no-compare-and-set',
    mistake: 'the server accepts a message without checking the previous one on the subject',
    caughtBy: ['durability', 'exactly-once', 'operations'],
    seedsMax: 150,
    variation: { compares: false },
  },
  {
    name: 'keys-forgotten',
    mistake: 'idempotency keys are forgotten while clients still retry their requests',
    caughtBy: ['exactly-once'],
    seedsMax: 50,
    variation: { keysMax: 64 },
  },
  {
    name: 'journal-counted-twice',
    mistake: 'a restarted node publishes its whole journal, without checking what was already counted',
    caughtBy: ['exactly-once'],
    seedsMax: 50,
    variation: { knowsJournal: false },
  },
  {
    name: 'acknowledged-before-stored',
    mistake: 'an operation is acknowledged as soon as it is sent',
    caughtBy: ['durability'],
    seedsMax: 50,
    variation: { acknowledges: 'published' },
  },
  {
    name: 'order-ignored',
    mistake: 'messages are applied as they come, not in the order of the stream',
    caughtBy: ['equal-states', 'exactly-once', 'durability'],
    seedsMax: 50,
    variation: { sorts: false },
  },
];
