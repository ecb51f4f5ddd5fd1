import { expect, test } from '@jest/globals';
import type { AskedNode } from '../../model/asked.ts';
import type { RunRecord } from '../../model/record.ts';
import type { FaultPlan } from '../../model/scenario.ts';
import { askedFindings } from './asked.ts';

const NONE = { answered: 0, failed: 0, unanswered: 0, unsent: 0 };
const nodeOf = (coveredMs: number, neededMs = 6000, node = 2): AskedNode => ({
  node,
  reads: { ...NONE, answered: coveredMs / 200 },
  writes: NONE,
  reading: { neededMs, coveredMs },
});

function findingsOf(injections: readonly (readonly AskedNode[])[], isRapid?: true) {
  const faults = injections.map((asked, place) => ({ name: 'cut', injection: place + 1, asked }));
  return askedFindings(
    { name: 'cut', isRapid } as FaultPlan,
    { scenario: { load: {} }, faults } as unknown as RunRecord,
  );
}

test('a node that was read throughout is evidence', () => {
  expect(findingsOf([[nodeOf(6000)], [nodeOf(4000)]])).toEqual([
    { result: 'pass', text: 'during 2 injections of cut, node 2 answered 50 reads and no write' },
  ]);
});

test('one node that was hardly read in one injection takes the pass away', () => {
  const [finding] = findingsOf([[nodeOf(6000)], [nodeOf(6000, 6000, 1), nodeOf(1200)]]);
  expect(finding).toEqual({
    result: 'inconclusive',
    text: expect.stringMatching(/"cut-2", .* only 1\.2 s of 6 s, .*: node 2 answered 6 reads .*bridge\.log/),
  });
});

test('the injections of a rapid fault count together', () => {
  const resultOf = (...covered: number[]) =>
    findingsOf(
      covered.map((ms) => [nodeOf(ms)]),
      true,
    )[0]!.result;
  expect([resultOf(6000, 1200), resultOf(1200, 1200)]).toEqual(['pass', 'inconclusive']);
});

test('that a dead node answered nothing is a detail', () => {
  expect(findingsOf([[{ node: 0, reads: NONE, writes: { ...NONE, unsent: 3 } }]])).toEqual([
    { result: 'pass', isDetail: true, text: 'during cut, node 0 answered nothing (3 writes found no connection)' },
  ]);
});
