import { expect, test } from '@jest/globals';
import type { Space } from '../space.ts';
import { InvariantError } from '../types.ts';
import { explore } from './explore.ts';

/** Two counters, of which each move raises one, up to 3. */
function counters(forbidden: string): Space<{ counts: Map<string, number> }, string> {
  return {
    name: 'counters',
    bounds: 'up to 3',
    cacheFields: [],
    start: () => ({ counts: new Map(Object.entries({ a: 0, b: 0 })) }),
    moves: ({ counts }) => [...counts.keys()].filter((name) => counts.get(name)! < 3),
    apply({ counts }, name) {
      counts.set(name, counts.get(name)! + 1);
      if (counts.get(forbidden) === 2) throw new InvariantError('safety', 'small', `${forbidden} is 2`);
      return true;
    },
    describe: (name) => `raise ${name}`,
  };
}

test('each state is visited once, however many orders lead to it', () => {
  expect(explore(counters('none'), () => {})).toMatchObject({ states: 16, moves: 24, isComplete: true });
});

test('a counterexample has only the moves that it needs', () => {
  expect(explore(counters('b'), () => {})).toMatchObject({
    isComplete: false,
    counterexample: { invariant: 'small', message: 'b is 2', moves: ['raise b', 'raise b'] },
  });
});
