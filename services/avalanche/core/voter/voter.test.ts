import { expect, test } from '@jest/globals';
import { lockOn, report, transaction, vertex } from '../testing/content.ts';
import { advance, certify, startVoter } from '../testing/voter.ts';
import type { Statement, Vertex } from '../types.ts';
import type { Voter } from './voter.ts';

/** T is a rival of both R and U. */
const [R, T, U] = [transaction('R', 'x', 0), transaction('T', 'x', 0, 1), transaction('U', 'x', 1)];
const free = (id: string) => transaction(id, id, 0);
const [ofR, ofT, ofU] = [vertex('r', [R]), vertex('t', [T]), vertex('u', [U])];

/** Offers a vertex and stores what the voter writes. @returns its votes */
function vote(voter: Voter, offered: Vertex, disk: Statement[] = []): number {
  voter.offer(offered);
  for (const write of voter.takeWrites()) {
    disk.push(write);
    if (write.type === 'lock') voter.stored(write.lock);
  }
  return voter.votesOn(offered.id);
}

const reportOf = (voter: Voter) => voter.report().find((write) => write.type === 'report')?.report;

test('a yes waits until its lock is durable, and the lock is written once', () => {
  const voter = startVoter();
  voter.offer(ofR);
  voter.offer(ofR);
  expect(voter.takeWrites()).toMatchObject([lockOn(ofR)]);
  expect([voter.votesOn('r'), voter.isStoring('r')]).toEqual([0, true]);
  voter.stored(lockOn(ofR).lock);
  expect([voter.votesOn('r'), voter.isStoring('r')]).toEqual([1, false]);
  voter.stored(lockOn(ofT).lock);
  expect([voter.votesOn('t'), voter.isStoring('t')]).toEqual([0, false]);
});

test('the first transaction gets an input, and a rival that is refused locks none of its own', () => {
  const voter = startVoter();
  expect([vote(voter, ofR), vote(voter, vertex('t', [T, free('a')])), vote(voter, ofU)]).toEqual([1, 0b10, 1]);
});

test('a later vertex prolongs a lock, also across a start from a snapshot that has lost the first one', () => {
  const disk: Statement[] = [];
  vote(startVoter({ chain: { height: 5 }, statements: [lockOn(ofR)] }), vertex('again', [R], [], 5), disk);
  const votesForRival = (height: number) =>
    vote(startVoter({ chain: { height }, statements: disk }), vertex('t', [T], [], height));
  expect([votesForRival(11), votesForRival(12)]).toEqual([0, 1]);
});

test('a vertex gets votes for four checkpoints, and reports show its lock until it is void', () => {
  const voter = startVoter();
  for (let height = 0; height <= 7; height++) {
    expect(vote(voter, ofR)).toBe(height < 4 ? 1 : 0);
    const loose = height >= 4 && height < 7 ? [{ vertex: 'r', index: 0 }] : [];
    expect(reportOf(voter)).toMatchObject({ height: height + 1, tips: height < 4 ? ['r'] : [], loose });
    advance(voter);
  }
});

test('a rejected transaction frees its other inputs, and a decided one gets no vote', () => {
  const voter = startVoter();
  expect([vote(voter, ofT), vote(voter, ofU)]).toEqual([1, 0]);
  advance(voter, ofR);
  expect([vote(voter, ofT), vote(voter, ofU), voter.offer(ofR)]).toEqual([0, 1, false]);
  expect(voter.tips()).toEqual(['t', 'u']);
});

test('on a contested input only a transaction that was locked before gets votes', () => {
  const voter = startVoter();
  vote(voter, ofR);
  advance(voter, ofR, ofT);
  expect([vote(voter, vertex('again', [R], [], 1)), vote(voter, ofU)]).toEqual([1, 0]);
});

test('what has to wait for a later checkpoint is not locked', () => {
  const voter = startVoter();
  expect(voter.offer(vertex('ahead', [R], [], 1))).toBe(false);
  expect(vote(voter, vertex('far', [transaction('far', 'x', 64)]))).toBe(0);
  expect(reportOf(voter)).toMatchObject({ tips: [], loose: [] });
});

test('a tip has nothing below it that is unknown or not locked', () => {
  const voter = startVoter();
  advance(voter, vertex('settled', [free('s')]));
  for (const each of [
    ofR,
    vertex('good', [free('a')], ['r', 'settled']),
    vertex('mixed', [T, free('b')]),
    vertex('above', [free('a'), free('c')], ['r', 'mixed']),
    vertex('stray', [free('d')], ['unknown']),
    ofR,
  ])
    voter.offer(each);
  expect(reportOf(voter)).toMatchObject({
    tips: ['good'],
    loose: [
      { vertex: 'mixed', index: 1 },
      { vertex: 'above', index: 1 },
      { vertex: 'stray', index: 0 },
    ],
  });
});

test('a report follows its locks to the disk, and shows them after a start without any vertex', () => {
  const voter = startVoter();
  voter.offer(ofR);
  const writes = voter.report();
  expect(writes.map(({ type }) => type)).toEqual(['lock', 'report']);
  expect(reportOf(startVoter({ statements: writes.slice(0, 1) }))!.loose).toEqual([{ vertex: 'r', index: 0 }]);
  expect([voter.report(), startVoter({ statements: writes }).report()]).toEqual([[], []]);
});

test('after a start only the nodes report that have not done so for this checkpoint', () => {
  const reports = [report(0, [], [], 2), report(1, [], [], 1)];
  const statements = reports.map((each): Statement => ({ type: 'report', report: each }));
  expect(reportOf(startVoter({ chain: { height: 1 }, statements }))).toMatchObject({ reporter: 1, height: 2 });
});

test.each<Statement>([lockOn(ofU, 2), { type: 'report', report: report(0, [], [], 2) }])(
  'a voter that starts before the checkpoint of its last $type is silent until it is there again',
  (last) => {
    const voter = startVoter({ statements: [lockOn(ofR), last] });
    voter.offer(vertex('new', [free('a')]));
    expect([voter.votesOn('r'), voter.report()]).toEqual([0, []]);
    advance(voter);
    expect([voter.votesOn('r'), reportOf(voter)?.height]).toEqual([1, 2]);
  },
);

test('a stored proposal for a later checkpoint, which any node can send, does not silence the voter', () => {
  const checkpoint = { id: 'later', height: 2, previous: '', reports: [] };
  const proposal = { id: 'early', leader: 3, view: 0, checkpoint, signature: ofR.signature };
  expect(vote(startVoter({ statements: [{ type: 'proposal', proposal }] }), ofR)).toBe(1);
});

test('a full record says no, and forgets nothing', () => {
  const voter = startVoter({ limits: { record: 8 } });
  const pair = vertex('pair', [free('a'), free('b')]);
  expect([vote(voter, ofR), vote(voter, pair), voter.offer(ofU)]).toEqual([1, 0b01, false]);
  advance(voter);
  expect(vote(voter, pair)).toBe(0b01);
  advance(voter, ofR);
  expect(vote(voter, pair)).toBe(0b11);
  const restored = startVoter({ limits: { record: 1, verticesVoted: 1 }, statements: [lockOn(ofR), lockOn(pair)] });
  expect([restored.votesOn('r'), restored.votesOn('pair')]).toEqual([1, 0b11]);
});

test('a process that fills the record leaves the others their share', () => {
  const voter = startVoter({ limits: { record: 8 } });
  const votes = [0, 1, 1, 2, 3].map((issuer, i) => vote(voter, { ...vertex(`${i}`, [free(`${i}`)]), issuer }));
  expect(votes).toEqual([1, 1, 0, 1, 0]);
});

test('one issuer cannot fill the record, and its further vertices get no vote even for what is locked', () => {
  const voter = startVoter({ limits: { verticesVoted: 1 } });
  expect([vote(voter, ofR), vote(voter, vertex('guest', [R])), vote(voter, { ...ofU, issuer: 1 })]).toEqual([1, 0, 1]);
  expect(voter.offer(vertex('guest', [R]), true)).toBe(true);
});

test('rivals that are both in the record get no vote', () => {
  const voter = startVoter({ statements: [lockOn(ofR), lockOn(ofT)] });
  expect([vote(voter, ofR), vote(voter, ofT), vote(voter, ofU)]).toEqual([0, 0, 0]);
});

test('only the next checkpoint, certified and complete, releases a lock', () => {
  const voter = startVoter({ statements: [lockOn(ofR)] });
  const reports = [report(1, ['t'])];
  const { checkpoint, ballots } = certify(voter, reports);
  const stray = { ...checkpoint, previous: 'other' };
  expect(() => voter.advance({ checkpoint, ballots: ballots.slice(1) }, reports, () => ofT)).toThrow('not certified');
  expect(() => voter.advance({ checkpoint: stray, ballots }, reports, () => ofT)).toThrow('does not follow');
  expect(() => voter.advance({ checkpoint, ballots }, [report(2, ['t'])], () => ofT)).toThrow('other reports');
  expect(() => voter.advance({ checkpoint, ballots }, reports, () => undefined)).toThrow('missing');
  expect(() => voter.advance({ checkpoint, ballots }, reports, () => ofT.height)).toThrow('missing');
  expect([voter.chain.height, voter.votesOn('r')]).toEqual([0, 1]);
  expect(voter.advance({ checkpoint, ballots }, reports, () => ofT).final).toEqual([T]);
  expect(voter.isLocked('R')).toBe(false);
});

test('void and settled vertices count for nothing in a checkpoint, whether or not the caller still has them', () => {
  const voter = startVoter({ chain: { height: 7, settled: [['settled', 7]] } });
  const reports = [
    report(
      1,
      [],
      ['r', 'gone', 'settled'].map((id) => ({ vertex: id, index: 0 })),
    ),
  ];
  const known = new Map<string, Vertex | number>().set('r', ofR).set('gone', 0);
  expect(voter.advance(certify(voter, reports), reports, (id) => known.get(id)).final).toEqual([]);
});
