import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../basics/testing/folders.ts';
import { type Behaviour, fakeSearch, LOST } from '../../orchestrator/search/testing/fake_search.ts';
import { schemaProblems } from './testing/schema.ts';

const parent = temporaryFolder();

test.each<[string, Behaviour]>([
  ['with a finding', () => ({ objections: [LOST] })],
  ['with a lost node', (_, __, number) => (number === 2 ? { nodeLosses: ['gone'] } : { undecided: { reads: 'none' } })],
  ['that is inconclusive', () => ({ problem: 'no start' })],
])('the document search is the result of a search %s', async (_, behaviour) => {
  const { result } = await fakeSearch(parent, behaviour, { searchMs: 60_000 });
  expect(schemaProblems('search', JSON.parse(JSON.stringify(result)))).toEqual([]);
});
