/** Large histories of the shapes that are hardest for the checker. Each takes the number of transactions. */
import { Prng } from '../../../basics/prng.ts';
import type { ListStep, Transaction } from '../../types/transactions.ts';
import { type Simulation, simulate } from './simulated_database.ts';

const USUAL = { clients: 10, keys: 8, appendsMax: 32, stepsMax: 5, aborted: 0.02, unknown: 0.01 };

function simulated(engine: Simulation['engine'], changes: Partial<Simulation> = {}) {
  return (transactions: number) => simulate(new Prng(1), { ...USUAL, engine, transactions, ...changes });
}

/** Transactions that all run at the same time. */
function concurrent(count: number, stepsOf: (index: number) => ListStep[]): Transaction[] {
  return Array.from({ length: count }, (_, process) => ({
    process,
    outcome: 'ok',
    start: 0,
    end: 1,
    steps: stepsOf(process),
  }));
}

export const SHAPES = {
  serializable: simulated('serial'),
  'snapshot isolation': simulated('snapshot'),
  'full of cycles': simulated('stale'),
  'no isolation': simulated('none', { clients: 50 }),
  'one cycle through all': (count: number) =>
    concurrent(count, (index) => [
      ['read', index, []],
      ['append', (index + 1) % count, 1],
    ]),
  'all miss all on one list': (count: number) =>
    concurrent(count, (index) => {
      const read: ListStep = ['read', 0, []];
      const append: ListStep = ['append', 0, index];
      return [[read], [append], [read, append]][index % 3]!;
    }),
} as const;
