import { expect, test } from '@jest/globals';
import type { GateContext } from '../context.ts';
import { Clusters } from './clusters.ts';
import type { Running } from './contender.ts';
import type { Loader } from './loader.ts';

type Machines = Record<string, string[]>;

function areApart(...sides: Machines[]): Promise<boolean> {
  const context = { signal: new AbortController().signal } as GateContext;
  const clusters = new Clusters(new Map(), context, {} as Loader, () => undefined);
  clusters.running = sides.map((side) => ({
    run: { journal: { record: { routes: { tested: ['api'] } } } },
    station: {
      crash: async () => undefined,
      ingredients: async () => Object.entries(side).map(([service, machines]) => ({ service, machines })),
    },
  })) as unknown as Running[];
  return clusters.areApart();
}

test('two copies are apart only if their tested pods have other machines', async () => {
  expect(await areApart({ api: ['a', 'b'], db: ['a'] }, { api: ['a', 'b'], db: ['c'] })).toBe(false);
  expect(await areApart({ api: ['a', 'b'] }, { api: ['a', 'c'] })).toBe(true);
});
