import { expect, test } from '@jest/globals';
import { Prng } from '../../../basics/prng.ts';
import { Consensus } from './consensus.ts';
import { reportBy, UNSIGNED } from './statements.ts';
import { digest } from './testing/content.ts';
import { Network } from './testing/network.ts';
import type { Input } from './types.ts';

const report = reportBy([1], { height: 1, tips: [], loose: [] }, digest);
const content = { height: 1, previous: '', reports: [report.report.id] };
const checkpoint = { ...content, id: digest.checkpoint(content) };
/** Only the leader's counts. */
const proposals = [0, 1, 2, 3].map(
  (leader): Input => ({
    type: 'statement',
    statement: { type: 'proposal', proposal: { id: `of ${leader}`, leader, view: 0, checkpoint, signature: UNSIGNED } },
  }),
);
const TICK: Input = { type: 'tick' };

/** @returns a function that steps a new core, and tells what it asks for */
function start(spreadTicks: number) {
  const core = new Consensus(new Network(4, { repeatTicks: 1000, spreadTicks }).config(0), digest, new Prng(1));
  return (...inputs: Input[]) => inputs.flatMap((input) => core.step(input).wanted).flatMap(({ ids }) => ids);
}

test('among few processes a report that a proposal names is asked for at once', () => {
  expect(start(0)(...proposals)).toEqual(content.reports);
});

test('among many it is asked for only when it has had the time to come', () => {
  const late = start(3);
  const timely = start(3);
  expect(late(...proposals, TICK, TICK)).toEqual([]);
  expect(late(TICK)).toEqual(content.reports);
  expect(timely(...proposals, TICK, { type: 'statement', statement: report }, TICK, TICK, TICK)).toEqual([]);
});

test('the regular requests for what is missing wait for that time too', () => {
  const step = start(200);
  expect(step(...proposals, ...Array(199).fill(TICK))).toEqual([]);
  expect(step(TICK)).toEqual(content.reports);
});
