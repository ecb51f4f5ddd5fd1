import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../basics/testing/folders.ts';
import type { TrialResult } from '../model/trial.ts';
import { outcomeText } from './outcome.ts';
import { type Behaviour, fakeSearch } from './testing/fake_search.ts';

const parent = temporaryFolder();

test('the end of a trial names only what struck', () => {
  const injections = [true, true, true, false].map((hasStruck) => ({ hasStruck }));
  const result = { objections: [], judged: ['durability'], operations: 9, faults: { pause: 1, kill: 2 }, injections };
  expect(outcomeText(result as unknown as TrialResult)).toBe(
    'ok: 9 operations, 3 faults: 2 kill, 1 pause; 1 had no effect',
  );
});

test('a kind that is planned often and never strikes is a blind spot', async () => {
  const behaviour: Behaviour = ({ faults }) => ({
    faults: { kill: faults.filter(({ kind }) => kind === 'kill').length },
    injections: faults.map(({ name, kind }) => ({
      name,
      kind,
      hasStruck: kind === 'kill',
      nodes: [],
      writesBefore: 1,
    })),
    loadSeconds: 1,
  });
  const { result } = await fakeSearch(parent, behaviour, { restrictions: { faults: ['kill', 'pause'] } });
  expect(result).toMatchObject({
    exitCode: 3,
    reason: expect.stringMatching(/^pause was planned \d+ times and never/),
  });
  expect(result.loadShare).toBeCloseTo(result.trials / result.seconds, 1);
});
