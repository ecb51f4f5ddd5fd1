import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { keepPart } from './test_tree.ts';
import { turnOf } from './turns.ts';

const someFiles = fc.array(
  fc.record({
    seconds: fc.option(fc.integer({ min: 1, max: 2000 }), { nil: undefined }),
    tests: fc.integer({ min: 1, max: 12 }),
  }),
);

test('one round runs every file, ten run every test, and no turn has more than 200 s of them', async () => {
  const property = fc.property(someFiles, (drawn) => {
    const files = drawn.map((file, index) => ({ ...file, path: `file ${index}` }));
    const namesOf = ({ path, tests }: (typeof files)[number]) =>
      Array.from({ length: tests }, (_, index) => `${path}, test ${index}`);
    const stored = Object.fromEntries(files.flatMap(({ path, seconds }) => (seconds ? [[path, seconds]] : [])));
    const run = new Set();
    const { turns } = turnOf(files, stored, 0);
    const all = Array.from({ length: 10 * turns }, (_, number) => turnOf(files, stored, number).files);
    const ofOneRound = all.slice(0, turns).flatMap((turn) => turn.map(({ path }) => path));
    expect(ofOneRound.sort()).toEqual(files.map(({ path }) => path).sort());
    for (const turn of all) {
      const seconds = turn.reduce((sum, file) => sum + (file.seconds ?? 200) / (file.slice?.count ?? 1), 0);
      expect(seconds).toBeLessThanOrEqual(200.001);
      for (const file of turn) {
        const root = { children: namesOf(file).map((name) => ({ type: 'test', name })) };
        keepPart(root as never, file);
        expect(root.children).not.toEqual([]);
        for (const { name } of root.children) run.add(name);
      }
    }
    expect([...run].sort()).toEqual(files.flatMap(namesOf).sort());
  });
  await fc.assert(property, { seed: 1 });
});

test('short files share a turn', () => {
  const files = ['a', 'b', 'c'].map((path) => ({ path }));
  expect(turnOf(files, { a: 100, b: 200, c: 100 }, 1)).toEqual({ files: [{ path: 'a' }, { path: 'c' }], turns: 2 });
});

test('a long file that is one piece has a turn to itself', () => {
  const files = [{ path: 'a', isOnePiece: true } as const, { path: 'b' }];
  expect(turnOf(files, { a: 900, b: 10 }, 0)).toEqual({ files: [files[0]], turns: 2 });
});
