import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../basics/testing/folders.ts';
import type { TrialResult } from '../model/trial.ts';
import type { Design } from './design.ts';
import { outcomeText } from './outcome.ts';
import { type Behaviour, fakeSearch } from './testing/fake_search.ts';

const parent = temporaryFolder();

test('the end of a trial names only what struck', () => {
  const faults = ['a', 'b', 'c', 'd'].map((name) => ({
    name,
    kind: 'kill',
    settings: name < 'c' ? { before_call: 'rename' } : {},
  }));
  const injections = faults.map(({ name }) => ({ name, kind: 'kill', hasStruck: name !== 'a' }));
  const result = { objections: [], judged: ['durability'], operations: 9, faults: { kill: 3 }, injections };
  expect(outcomeText(result as unknown as TrialResult, { faults } as unknown as Design)).toBe(
    'ok: 9 operations, 3 faults: 2 kill, 1 at a crash point; 1 did not strike',
  );
});

test('a kind that is planned often and never strikes is a blind spot', async () => {
  const behaviour: Behaviour = ({ faults }) => ({
    faults: { kill: faults.filter(({ kind }) => kind === 'kill').length },
    injections: faults.map(({ name, kind }) => ({ name, kind, hasStruck: kind === 'kill', nodes: [], roles: [] })),
    loadSeconds: 1,
  });
  const { result } = await fakeSearch(parent, behaviour, { restrictions: { faults: ['kill', 'pause'] } });
  expect(result).toMatchObject({
    exitCode: 3,
    reason: expect.stringMatching(/^pause was planned \d+ times and never/),
  });
  expect(result.loadShare).toBeCloseTo(result.trials / result.seconds, 1);
});
