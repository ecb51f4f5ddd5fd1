/** Searches that must not end with exit code 0, or lose their finding, although most of their trials go well. */
import { existsSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../basics/testing/folders.ts';
import { Capabilities } from './capabilities.ts';
import type { Design } from './design.ts';
import { type Behaviour, type FakeOptions, fakeManifest, fakeSearch, LOST } from './testing/fake_search.ts';

const parent = temporaryFolder();

const DIED = { nodeLosses: ['node 0 stopped unexpectedly'], problem: 'node 0 stopped unexpectedly' };
const UNREAD = { judged: ['linearizability'], undecided: { durability: 'no node is ready' } };

const has = (design: Design, kind: string) => design.faults.some((fault) => fault.kind === kind);

test.each<[string, Behaviour, RegExp, FakeOptions?]>([
  [
    'no node comes back from one kind of fault',
    (design) => has(design, 'power_failure') && DIED,
    /^none of the \d+ trials with power_failure could be judged: node 0 stopped unexpectedly$/,
  ],
  [
    'one cluster does not come back, with an excuse',
    (_, __, number) => number === 3 && { ...DIED, isLeftBroken: true },
    /^the cluster did not come back in 1 trial \(node 0 stopped unexpectedly\); read the logs/,
  ],
  [
    'one workload always breaks off',
    ({ load }) => load.workload === 'register' && { problem: 'k6 ended' },
    /^none of the \d+ trials with register could be judged/,
  ],
  [
    'a checker has a result only without faults',
    ({ faults }) => faults.length > 0 && UNREAD,
    /^the checker durability never had a result under a fault: no node is ready$/,
  ],
  [
    'a checker is asked in one trial, and has no result',
    (_, __, number) => number === 3 && { undecided: { sessions: 'its time was over' } },
    /^the checker sessions never had a result: its time was over; it ran in only 1 trial, so raise --minutes$/,
  ],
  [
    'none of the named faults can be tried',
    () => false,
    /^none of the named faults can be tried/,
    { restrictions: { faults: ['partition'], nodes: 1 }, searchMs: 60_000 },
  ],
])('a search is inconclusive if %s', async (_, behaviour, reason, options = {}) => {
  const { result } = await fakeSearch(parent, behaviour, options);
  expect(result).toMatchObject({ exitCode: 3, reason: expect.stringMatching(reason) });
});

test('a finding stays the result if a later trial cannot run', async () => {
  const { result } = await fakeSearch(parent, (_, __, number) => {
    if (number > 3) throw new Error('no space left');
    return number > 1 && { objections: [LOST] };
  });
  expect(result).toMatchObject({ exitCode: 1, finding: { trial: 2, hasRepeated: true } });
  expect(existsSync(result.finding!.scenario)).toBe(true);
});

test("packets are lost on the machine's own loopback only if that fault is named", () => {
  const links = { port: 'client' };
  const losesPackets = (...given: ConstructorParameters<typeof Capabilities>) =>
    new Capabilities(...given)
      .space()
      .choices({})
      .faults.some(({ kind }) => kind === 'packet_loss');
  expect(losesPackets(fakeManifest({ links }), {}, [])).toBe(false);
  expect(losesPackets(fakeManifest({ links }), { faults: ['packet_loss'] }, [])).toBe(true);
  expect(losesPackets(fakeManifest({ links, network: 'isolated' }), {}, [])).toBe(true);
});

test('on Compose, latency is tried only if it is named', () => {
  const containers = { members: [], refusals: new Map(), networks: new Map() };
  const manifest = { ...fakeManifest(), containers };
  const kinds = (faults?: ['latency']) =>
    new Capabilities(manifest, { faults }, [])
      .space()
      .choices({})
      .faults.map(({ kind }) => kind);
  expect(kinds()).not.toContain('latency');
  expect(kinds(['latency'])).toContain('latency');
});
