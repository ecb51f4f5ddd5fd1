import { expect, test } from '@jest/globals';
import { idOf, UNSIGNED, withSignature } from '../statements.ts';
import { digest } from '../testing/content.ts';
import type { Input } from '../types.ts';
import { Equivocator, NOTHING } from './checkpoints.ts';

test('each half of the nodes sees the proposal of the other only after its own is stored and sent', () => {
  const checkpoint = { id: 'c', height: 1, previous: '', reports: ['a', 'b'] };
  const proposal = {
    type: 'proposal',
    proposal: { id: 'p', leader: 0, view: 0, checkpoint, signature: UNSIGNED },
  } as const;
  const leader = {
    step: ({ type }: Input) => ({ ...NOTHING, statements: type === 'tick' ? [{ statement: proposal }] : [] }),
  };
  const equivocator = new Equivocator(leader, 0, 4, digest);
  const sentAfter = (input: Input) =>
    equivocator.step(input).statements.map(({ statement, to }) => `${idOf(statement) === 'p' ? 'true' : 'lie'} ${to}`);
  const stored = { type: 'statement', statement: withSignature(proposal, new Uint8Array(1)) } as const;

  expect(sentAfter({ type: 'tick' })).toEqual(['true 2', 'lie 1,3']);
  expect(sentAfter(stored)).toEqual(['true 1,3', 'lie 2']);
  expect(sentAfter(stored)).toEqual([]);
});
