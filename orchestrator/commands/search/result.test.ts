import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../../basics/testing/folders.ts';
import { interruption } from '../../model/error.ts';
import { printPage } from '../../print/page/page.ts';
import { screenOf } from '../../report/testing/printed.ts';
import type { SearchResult } from '../../search/index.ts';
import { type Behaviour, type FakeOptions, fakeSearch, LOST } from '../../search/testing/fake_search.ts';
import { searchDocument } from './result.ts';

const parent = temporaryFolder();

async function summaryAfter(behaviour: Behaviour, options?: FakeOptions): Promise<string> {
  const { result } = await fakeSearch(parent, behaviour, options);
  return screenOf(documentOf(result), Number.POSITIVE_INFINITY);
}

function documentOf(result: SearchResult) {
  const words = {
    path: (path: string) => path,
    run: (file: string) => `run ${file}`,
    bundle: (path: string) => `gameday report ${path} --bundle finding.zip`,
    repeat: 'search',
  };
  return searchDocument(result, words, { startedAt: 0, seconds: 1, host: 'linux' });
}

const DIED = { nodeLosses: ['node 1 exited with code 2'], problem: 'node 1 exited with code 2' };
const losesUnderFaults: Behaviour = ({ faults }) => faults.length > 0 && { objections: [LOST] };

test.each<[RegExp, Behaviour, FakeOptions]>([
  [/left out +latency, corrupt_file, operate: neither `search.faults` nor --faults names them/, () => false, {}],
  [/✔ NO FINDING {2}fake: no violation found in \d+ trials/, () => false, {}],
  [/✘ FINDING {2}fake: .*\n {2}found +after/, losesUnderFaults, {}],
  [/none can be tried, so only the load was searched/, () => false, { restrictions: { faults: [] } }],
  [/node lost +trial 5: node 1 exited with code 2 \(.*trial-5.yaml\)/, (_, __, number) => number === 5 && DIED, {}],
  [/INCONCLUSIVE {2}fake: no trial could be judged/, () => ({ problem: 'no start', judged: [] }), {}],
  [/0 of 6: it did not repeat/, (_, __, number) => number === 3 && { objections: [LOST] }, {}],
  [/more --shrink-minutes/, losesUnderFaults, { shrinkMs: 40_000 }],
  [/no ordinary run reproduced the finding/, losesUnderFaults, { shows: () => false }],
])('the summary says %s', async (text, behaviour, options) => {
  expect(await summaryAfter(behaviour, options)).toMatch(text);
});

test.each([1, 2])('each of %i findings has a link to the report of its run, and a test case', async (count) => {
  const { result } = await fakeSearch(parent, losesUnderFaults);
  const ids = ['a', 'b'].slice(0, count);
  const findings = ids.map((id) => ({ ...result.finding!, report: `/data/runs/${id}/report.html` }));
  const document = documentOf({ ...result, directory: '/data/searches/one', findings });
  const links = printPage(document, { script: '', style: '' }).match(/(?<=href=")\.[^"]+/g);
  expect(links).toEqual(ids.map((id) => `../../runs/${id}/report.html`));
  expect(document.tests!.cases.map(({ result }) => result)).toEqual(ids.map(() => 'fail'));
  expect(screenOf(document).match(/^run it /gm)).toHaveLength(count);
});

test('the summary of an interrupted search names its finding', async () => {
  const controller = new AbortController();
  const behaviour: Behaviour = (_, __, number) => {
    if (number > 1) controller.abort(interruption('SIGINT'));
    return { objections: [LOST] };
  };
  const summary = await summaryAfter(behaviour, { signal: controller.signal });
  expect(summary).toMatch(/interrupted by SIGINT.*scenario +\S+finding\.yaml/s);
});
