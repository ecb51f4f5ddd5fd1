import { beforeEach, expect, test } from '@jest/globals';
import { Prng } from '../../../../basics/prng.ts';
import { Consensus } from '../consensus.ts';
import { authorsOf, idOf, withSignature } from '../statements.ts';
import { digest, lockOn, transaction, vertex } from '../testing/content.ts';
import { Network } from '../testing/network.ts';
import type { Input, NodeIndex } from '../types.ts';
import { Accomplices, type Spoken } from './accomplices.ts';
import type { Attacks } from './misbehave.ts';

/** One core has all nodes, so it counts only what comes back of its own statements. */
const NODES = [0, 1, 2, 3, 4, 5];
let core: Consensus;
let accomplices: Accomplices | null;

function choose(hostile: NodeIndex[], attacks: Attacks, validators = NODES.length): void {
  const parts = { core, nodes: NODES, validators, digest, random: new Prng(1) };
  accomplices = new Accomplices(parts, hostile, attacks, accomplices);
}

/** Steps it as a host does: what is stated comes back signed, unless it is a lie. */
function run(ticks: number): Spoken['statements'] {
  const said: Spoken['statements'][number][] = [];
  const step = (input: Input) => {
    for (const stated of accomplices!.step(input).statements) {
      const { statement, isLie } = stated;
      said.push(stated);
      if (isLie !== true && statement.type !== 'lock')
        step({ type: 'statement', statement: withSignature(statement, new Uint8Array(1)) });
    }
  };
  for (let tick = 0; tick < ticks; tick++) step({ type: 'tick' });
  return said;
}

const inWords = (said: Spoken['statements']) =>
  said.map(({ statement: s }) => `${s.type === 'ballot' ? s.ballot.kind : s.type} ${authorsOf(s)}`);

function votesOn(id: string): [readonly NodeIndex[], number][] {
  const message = { type: 'query', poll: 1, vertices: [id] } as const;
  const { messages } = accomplices!.step({ type: 'message', from: 0, message });
  return messages.flatMap(({ from, message }) => (message.type === 'votes' ? [[from, message.preferred[0]!]] : []));
}

beforeEach(() => {
  core = new Consensus(new Network(1, { checkpointTicks: 1, repeatTicks: 1000 }, 6).config(0), digest, new Prng(1));
  const known = vertex('v', [transaction('a', 'x', 0)]);
  core.step({ type: 'statement', statement: { type: 'vertex', vertex: known } });
  core.step({ type: 'statement', statement: lockOn(known) });
  accomplices = null;
});

test('what a third withholds does not count at its own core either, and is stated after the healing', () => {
  choose([4, 5], { checkpoints: 'withhold' });
  expect(inWords(run(40))).toEqual(['report 0,1,2,3', 'skip 0,1,2,3']);
  expect([core.height, core.view]).toEqual([0, 0]);
  choose([], {});
  expect(inWords(run(1))).toEqual(expect.arrayContaining(['report 4,5', 'skip 4,5', 'finalize 0,1,2,3,4,5']));
  expect(core.height).toBe(1);
});

test('what is withheld stays so for a node that goes on withholding', () => {
  choose([3, 4, 5], { checkpoints: 'withhold' });
  run(5);
  choose([4, 5], { checkpoints: 'withhold' });
  expect(inWords(run(1))).toEqual(['report 3']);
});

test('what was withheld of a height that is over is never stated', () => {
  choose([5], { checkpoints: 'withhold' });
  run(100);
  choose([], {});
  expect([core.height, run(1)]).toEqual([1, []]);
});

test('only the hostile nodes sign two things, and the core hears of one', () => {
  choose([4, 5], { checkpoints: 'equivocate' }, 18);
  const said = run(5);
  const reports = said.filter(({ statement }) => statement.type === 'report');
  const variants = new Map(reports.map(({ statement, isLie }) => [idOf(statement), [authorsOf(statement), !!isLie]]));
  expect([...variants.values()]).toEqual([
    [[0, 1, 2, 3], false],
    [[4, 5], false],
    [[4, 5], true],
  ]);
  const lies = said.filter(({ isLie }) => isLie).flatMap(({ statement }) => authorsOf(statement));
  expect([new Set(lies), core.height]).toEqual([new Set([4, 5]), 1]);
});

test('each hostile node votes alone, and the honest ones say what the core prefers', () => {
  choose([1, 4], { votes: 'random' });
  const votes = votesOn('v');
  expect(votes.map(([from]) => from)).toEqual([[0, 2, 3, 5], [1], [4]]);
  expect(votes[0]![1]).toBe(1);
});

test('hostile nodes lie at once about a vertex that the core waits for, and do not join its later answer', () => {
  choose([1, 4], { votes: 'accept' });
  expect(votesOn('late')).toEqual([[[1, 4], 0xffffffff]]);
  const late = { ...vertex('late', [transaction('b', 'y', 0)]), issuer: 1 };
  accomplices!.step({ type: 'statement', statement: { type: 'vertex', vertex: late } });
  const { messages } = accomplices!.step({ type: 'statement', statement: lockOn(late) });
  expect(messages.filter(({ message }) => message.type === 'votes').map(({ from }) => from)).toEqual([[0, 2, 3, 5]]);
});

test('a Sybil votes twice, and under names of its own that are no validators', () => {
  choose([1], { votes: 'sybil' });
  const [, first, second, madeUp] = votesOn('v').map(([from]) => from);
  expect([first, second]).toEqual([[1], [1]]);
  expect(new Set(madeUp!.filter((name) => name >= NODES.length)).size).toBe(10);
});
