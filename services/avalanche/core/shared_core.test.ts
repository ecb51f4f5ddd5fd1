import { expect, test } from '@jest/globals';
import { Prng } from '../../../basics/prng.ts';
import { Consensus } from './consensus.ts';
import { authorsOf } from './statements.ts';
import { digest, transaction } from './testing/content.ts';
import { Network } from './testing/network.ts';
import type { NodeIndex, Output, Statement } from './types.ts';

const RUNS = 25;

/** The content of a statement, without its signers. Vertices are left out: their parents and timing are random. */
function contentOf(statement: Statement, node: NodeIndex): unknown[] {
  if (statement.type === 'lock') return [statement.lock];
  if (statement.type === 'vertex' || !authorsOf(statement).includes(node)) return [];
  if (statement.type === 'proposal') return [statement.proposal];
  if (statement.type === 'report') return [[statement.report.height, statement.report.tips, statement.report.loose]];
  const { kind, height, view, checkpoint } = statement.ballot;
  return [[kind, height, view, checkpoint]];
}

/** The part of an output that belongs to one node. */
function partOf(node: NodeIndex, { statements, messages, events, certificates, evidence }: Output): string {
  const polls = messages.filter(({ message }) => message.type === 'query' || message.type === 'votes');
  const stated = statements.flatMap(({ statement }) => contentOf(statement, node));
  return JSON.stringify({ stated, polls, events, certificates, evidence });
}

/**
 * Four cores of three nodes, with rivals, losses and delays. Single nodes get every input of the first core.
 * @param issues whether the first core issues vertices, too
 * @returns the kinds of what the first core has put out
 */
function compare(seed: number, nodes: readonly NodeIndex[], issues: boolean): string[] {
  const random = new Prng(seed);
  const network = new Network(4, { checkpointTicks: 10, viewTicks: 12 }, 3);
  const singles = nodes.map(
    (index) => new Consensus({ ...network.config(0), index, nodes: [index] }, digest, new Prng(0)),
  );
  const kinds: string[] = [];
  network.latency = () => random.integer(1, 5);
  network.hears = () => random.integer(0, 20) > 0;
  network.onStep = (core, input, output) => {
    if (core !== 0) return output;
    for (const [place, node] of nodes.entries()) {
      const alone = partOf(node, singles[place]!.step(input));
      const shared = partOf(node, output);
      if (alone !== shared) expect({ seed, node, said: alone }).toEqual({ seed, node, said: shared });
    }
    kinds.push(...output.events.map(({ type }) => type), ...output.messages.map(({ message }) => message.type));
    kinds.push(...output.statements.map(({ statement: s }) => (s.type === 'ballot' ? s.ballot.kind : s.type)));
    return {
      ...output,
      statements: output.statements.filter(({ statement }) => issues || statement.type !== 'vertex'),
    };
  };
  for (let number = 0; number < 20; number++) {
    const sequence = random.integer(0, 6);
    const sequences = random.integer(0, 3) === 0 ? [sequence, sequence + 1] : [sequence];
    network.submit(random.integer(issues ? 0 : 1, 4), transaction(`t${number}`, random.pick(['x', 'y']), ...sequences));
    network.run(random.pick([0, 0, 1, 20]));
  }
  network.run(60);
  for (const single of singles) expect(single.snapshot()).toEqual(network.nodes[0]!.snapshot());
  return kinds;
}

// An issuer polls its vertex at once, and other nodes a moment later: so with own vertices only the issuer is the same.
test.each([
  { nodes: [0, 1, 2], issues: false },
  { nodes: [0], issues: true },
])('a shared core says what each of the nodes $nodes would say alone (it issues: $issues)', ({ nodes, issues }) => {
  const kinds = new Set(Array.from({ length: RUNS }, (_, seed) => compare(seed, nodes, issues)).flat());
  const expected = ['query', 'votes', 'lock', 'report', 'proposal', 'notarize', 'skip', 'finalize'];
  expect([...kinds]).toEqual(expect.arrayContaining([...expected, 'accepted', 'final', 'rejected']));
});
