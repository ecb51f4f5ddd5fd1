import { expect, test } from '@jest/globals';
import { Prng } from '../../../basics/prng.ts';
import { BEGINNING } from './chain.ts';
import { Consensus } from './consensus.ts';
import { authorsOf, ballotBy, reportBy, UNSIGNED, withSignature } from './statements.ts';
import { digest, SIGNATURE } from './testing/content.ts';
import { Network } from './testing/network.ts';
import type { Ballot, Input, Statement } from './types.ts';

/** The core has nodes 0 to 2 of twelve. */
const OTHERS = [3, 4, 5, 6, 7, 8, 9, 10, 11];
const report = (nodes: number[]) => reportBy(nodes, { height: 1, tips: [], loose: [] }, digest);
const ballot = (nodes: number[], kind: Ballot['kind'], checkpoint = '') =>
  withSignature(ballotBy(nodes, { kind, height: 1, view: 0, checkpoint }, digest), SIGNATURE);

/** Starts a core that had signed these. @returns a function that steps it, and tells who states what */
function start(...statements: Statement[]): (...inputs: Input[]) => string[] {
  const config = new Network(4, { repeatTicks: 1000 }, 3).config(0);
  const core = new Consensus(config, digest, new Prng(1), { chain: BEGINNING, vertices: [], statements });
  return (...inputs) =>
    inputs
      .flatMap((input) => core.step(input).statements)
      .map(({ statement: s }) => `${s.type === 'ballot' ? s.ballot.kind : s.type} ${authorsOf(s)}`);
}

const heard = (statement: Statement): Input => ({ type: 'statement', statement });
const ticks = (count: number) => Array<Input>(count).fill({ type: 'tick' });

test('after a start only those nodes report that had not', () => {
  expect(start(report([1]))(...ticks(3))).toEqual(['report 0,2']);
  expect(start(report([1]), report([0, 2]))(...ticks(3))).toEqual([]);
});

test('a node that had skipped a view does not finalize there, and the others do', () => {
  const step = start(report([0, 1, 2]), ballot([1], 'skip'));
  expect(step(heard(ballot(OTHERS, 'notarize', 'c')))).toEqual(['finalize 0,2']);
});

test('a node that had finalized does not skip, and the others do', () => {
  const step = start(report([0, 1, 2]), ballot([0], 'finalize', 'c'));
  expect(step(...ticks(40))).toEqual(['skip 1,2']);
});

test('a node that had notarized one proposal does not notarize another, and the others do', () => {
  const step = start(report([0, 1, 2]), ballot([2], 'notarize', 'another'));
  const content = { height: 1, previous: '', reports: [report(OTHERS).report.id] };
  const checkpoint = { ...content, id: digest.checkpoint(content) };
  // Only the leader's counts.
  const proposals = [0, 1, 2, ...OTHERS].map((leader) =>
    heard({ type: 'proposal', proposal: { id: `of ${leader}`, leader, view: 0, checkpoint, signature: UNSIGNED } }),
  );
  expect(step(...proposals, heard(report(OTHERS))).filter((said) => said.startsWith('notarize'))).toEqual([
    'notarize 0,1',
  ]);
});
