import { expect, test } from '@jest/globals';
import { Electorate } from '../agreement.ts';
import { BEGINNING } from '../chain.ts';
import { LIMITS } from '../limits.ts';
import { consensusRules as rules } from '../rules.ts';
import { authorsOf, ballotBy, heightOf, UNSIGNED } from '../statements.ts';
import { digest, report, SIGNATURE } from '../testing/content.ts';
import type { Ballot, Checkpoint, Statement } from '../types.ts';
import { Ballots, type Cast } from './ballots.ts';

const OWN = [0, 1];
/** They are a quorum. */
const OTHERS = [2, 3, 4, 5, 6];
/** Node 0 leads view 0, and so on. */
const electorate = new Electorate([1, 1, 1, 1, 1, 1, 1], rules);
electorate.leaderOf = (_, view) => view;

const start = (...stored: Statement[]) =>
  new Ballots({ config: { index: 0, nodes: OWN, limits: LIMITS }, digest, electorate, rules }, BEGINNING, stored);
const reportsFor = (height: number) => OTHERS.map((node) => report(node, [], [], height));
const votersOf = (cast: Cast | null) => cast && authorsOf(cast.statement);

function checkpoint(id: string, height = 1, previous = ''): Checkpoint {
  return { id, height, previous, reports: reportsFor(height).map((each) => each.id) };
}

const [A, B] = [checkpoint('a'), checkpoint('b')];

function ballot(kind: Ballot['kind'], view: number, { id, height } = A, nodes = OTHERS): Ballot {
  const content = { kind, height, view, checkpoint: kind === 'skip' ? '' : id };
  return { ...ballotBy(nodes, content, digest).ballot, signature: SIGNATURE };
}

const stored = (...content: Parameters<typeof ballot>): Statement => ({ type: 'ballot', ballot: ballot(...content) });
const certificate = (of: Checkpoint, nodes = OTHERS) => ({
  checkpoint: of,
  ballots: [ballot('finalize', 0, of, nodes)],
});

function notarize(voter: Ballots, view: number, proposed: Checkpoint, leader = view): Cast | null {
  const proposal = { id: 'proposal', leader, view, checkpoint: proposed, signature: SIGNATURE };
  return voter.notarize(proposal, reportsFor(proposed.height));
}

test('a node notarizes one checkpoint in a view', () => {
  const voter = start();
  const expected = ballotBy(OWN, { kind: 'notarize', height: 1, view: 0, checkpoint: 'a' }, digest);
  expect([notarize(voter, 0, A), notarize(voter, 0, B)]).toEqual([{ statement: expected }, null]);
});

test.each([
  ['of another node than the leader', A, 1],
  ['for another height', checkpoint('a', 2), 0],
  ['on another chain', checkpoint('a', 1, 'other'), 0],
  ['with too few reports', { ...A, reports: A.reports.slice(0, -1) }, 0],
])('a proposal %s is refused, and does not use up the ballot', (_, proposed, leader) => {
  const voter = start();
  expect([notarize(voter, 0, proposed, leader), notarize(voter, 0, A)].map(votersOf)).toEqual([null, OWN]);
});

test('a later view needs a quorum of each view since the checkpoint was notarized', () => {
  const voter = start();
  voter.count(ballot('skip', 1), 0);
  expect(notarize(voter, 2, A)).toBeNull();
  voter.count(ballot('notarize', 0), 0);
  expect([notarize(voter, 2, B), notarize(voter, 2, A)].map(votersOf)).toEqual([null, OWN]);
});

test.each([-1, 0.5, Number.NaN])('there is no view %d', (view) => {
  expect([notarize(start(), view, A), start().skip(view)]).toEqual([null, null]);
});

test('only the leader proposes, once, and what it may notarize', () => {
  const voter = start();
  expect(voter.propose(1, A)).toBeNull();
  for (const view of [0, 1]) voter.count(ballot('skip', view), 0);
  const { statement } = voter.propose(1, A)!;
  expect(statement).toMatchObject({ type: 'proposal', proposal: { leader: 1, view: 1, checkpoint: A } });
  expect([voter.propose(1, B), voter.propose(2, A)]).toEqual([null, null]);
  expect(start(start().propose(0, A)!.statement).propose(0, B)).toBeNull();
});

test('a node finalizes what a quorum has notarized, with that quorum as its basis, and then does not skip', () => {
  const voter = start();
  voter.count(ballot('notarize', 0), 0);
  notarize(voter, 0, B);
  expect(voter.agreement.notarized(0)).toBe('a');
  expect(voter.finalize(0)).toMatchObject({
    statement: { ballot: { kind: 'finalize', checkpoint: 'a' } },
    basis: [ballot('notarize', 0)],
  });
  expect([voter.finalize(0), voter.skip(0), voter.viewAt(0).hasSkipped]).toEqual([null, null, false]);
});

test.each([
  ['too few nodes', ballot('notarize', 0, A, OTHERS.slice(1))],
  ['another view', ballot('notarize', 1)],
  ['another height', ballot('notarize', 0, checkpoint('a', 2))],
  ['nodes that have not signed', { ...ballot('notarize', 0), signature: UNSIGNED }],
])('the ballots of %s let no node finalize', (_, heard) => {
  const voter = start();
  voter.count(heard, 0);
  expect(voter.finalize(0)).toBeNull();
});

test('a node may skip after it has notarized, and then does not finalize', () => {
  const voter = start();
  notarize(voter, 0, A);
  expect(voter.skip(0)).toMatchObject({ statement: { ballot: { kind: 'skip', checkpoint: '' } } });
  voter.count(ballot('notarize', 0), 0);
  expect([voter.skip(0), voter.finalize(0), voter.viewAt(0).hasSkipped]).toEqual([null, null, true]);
});

test('a stored ballot binds the nodes that signed it', () => {
  const voter = start(stored('notarize', 0, B, [0]), stored('skip', 0, A, [1]), stored('finalize', 1, A, [0]));
  voter.count(ballot('notarize', 0), 0);
  expect([notarize(voter, 0, A), voter.finalize(0), voter.skip(1)].map(votersOf)).toEqual([[1], [0], [1]]);
});

test('after a start from an older checkpoint, the ballots of each later height bind when it is reached', () => {
  const [second, third] = [checkpoint('second', 2, 'a'), checkpoint('third', 3, 'second')];
  const voter = start(stored('notarize', 0, third, [0]), stored('notarize', 0, second, [1]));
  const voters = [A, second, third].map((each) => {
    const cast = notarize(voter, 0, each);
    voter.advance(certificate(each));
    return votersOf(cast);
  });
  expect(voters).toEqual([OWN, [0], [1]]);
});

test('only a certificate of its height makes it forget', () => {
  const voter = start();
  voter.skip(0);
  voter.advance(certificate(A, OTHERS.slice(1)));
  voter.advance(certificate(checkpoint('later', 2)));
  expect(voter.skip(0)).toBeNull();
  voter.advance(certificate(A));
  expect(heightOf(voter.skip(0)!.statement)).toBe(2);
  voter.advance(certificate(A));
  expect(voter.skip(0)).toBeNull();
});

test('a quorum that it has counted itself stands for the ballots of a certificate', () => {
  const voter = start();
  voter.count(ballot('finalize', 0), 0);
  for (const each of [B, A]) voter.advance({ checkpoint: each, ballots: [] });
  expect(votersOf(notarize(voter, 0, checkpoint('next', 2, 'a')))).toEqual(OWN);
});
