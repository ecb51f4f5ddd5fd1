import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { afterEach, expect, test } from '@jest/globals';
import { historyOf } from '../../checkers/history/history.ts';
import { transaction as t } from '../../checkers/transactions/testing/notation.ts';
import { entriesAtBridge } from '../programs/bridge_api.ts';
import { readLists } from './list_reads.ts';
import { convergenceTerms } from './replicas/terms.ts';

interface FakeNode {
  readonly role: string;
  readonly lists: Readonly<Record<string, readonly string[]>> | 'aborted';
}

let bridge: Server;
afterEach(() => void bridge.close());

/** Reads the nodes after a load that has appended 1 and 2 to x, and perhaps 3 to y. */
async function read(...nodes: FakeNode[]) {
  bridge = createServer(async (request, response) => {
    response.setHeader('connection', 'close');
    if (request.url!.endsWith('/roles')) return response.end(JSON.stringify(nodes.map(({ role }) => role)));
    const { lists } = nodes[Number(request.url!.split('/')[1])]!;
    const [steps] = (await json(request)) as [{ key: string }[]];
    return response.end(JSON.stringify(lists === 'aborted' ? lists : steps.map(({ key }) => lists[key] ?? [])));
  }).listen(0, '127.0.0.1');
  await once(bridge, 'listening');
  const url = `http://127.0.0.1:${(bridge.address() as AddressInfo).port}`;
  const places = nodes.map((_, index) => ({ index, url, bridgeUrl: `${url}/${index}`, isReady: async () => true }));
  return readLists({
    history: historyOf([t('x+1 x+2 z='), t('y+3', { outcome: 'unknown', end: null })]),
    checkers: { model: 'list-append', readAll: entriesAtBridge },
    nodes: places,
    terms: convergenceTerms({ nodes: places, claims: {}, equalWithinMs: 1 }),
    equalWithinMs: 0,
    signal: new AbortController().signal,
  });
}

/** `node: key=elements` */
async function finalReads(...nodes: FakeNode[]): Promise<string[]> {
  const { operations } = await read(...nodes);
  return [...operations].flatMap(({ node, steps }) => steps!.map(([, key, list]) => `${node}: ${key}=${list}`));
}

const leader = (...x: string[]): FakeNode => ({ role: 'leader', lists: { x } });

test("the leader's lists count, also those of unknown appends", async () => {
  expect(await finalReads({ ...leader('1', '2'), role: 'follower' }, leader('1'))).toEqual(['1: x=1', '1: y=']);
});

test.each([
  [['1', '2'], 'met'],
  [['1'], 'stuck'],
])('with a follower that keeps %j, the replicas are %s', async (held, outcome) => {
  const { watch } = await read(leader('1', '2'), { ...leader(...held), role: 'follower' });
  expect(await watch?.settle()).toMatchObject({ outcome });
});

test('of leaders that all lack appends, the one that lacks least counts', async () => {
  expect(await finalReads(leader(), leader('1'))).toEqual(['1: x=1', '1: y=']);
});

test('there is no result if one leader has all appends and another does not', async () => {
  await expect(finalReads(leader('1', '2'), leader('1'))).rejects.toThrow('it is unknown whose data will survive');
});

test('there is no result if the reads always abort', async () => {
  await expect(finalReads({ role: 'leader', lists: 'aborted' })).rejects.toThrow('aborted 5 times');
});
