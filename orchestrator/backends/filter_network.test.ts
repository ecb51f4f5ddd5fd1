import { expect, test } from '@jest/globals';
import { CLIENTS } from '../members/network.ts';
import { FilterNetwork } from './filter_network.ts';

const FILTER = ['sh', '-c', `while read -r rules; do echo '{"cut":1}'; done`];

/** Cuts the link from `from` to member 0, which then starts again. */
async function cutAcrossRestart(from: number) {
  const starts = ['first', 'first'];
  const network = new FilterNetwork(async () =>
    starts.map((start, index) => ({ name: `node ${index}`, addresses: [], start, command: FILTER })),
  );
  try {
    await network.update();
    const { signal } = new AbortController();
    const links = [{ from, to: 0 }];
    const lift = await network.set({
      name: 'cut',
      kind: 'partition',
      parameters: {},
      links,
      cutOff: [],
      seed: 0,
      signal,
    });
    starts[0] = 'second';
    network.follow(0, true);
    await network.update();
    return await lift();
  } finally {
    await network.close();
  }
}

test('the other end of a link keeps a partition in force during a start', async () => {
  expect(await cutAcrossRestart(1)).toEqual({ packets: 3, gaps: [] });
});

test('a partition that a starting member has escaped is no evidence', async () => {
  await expect(cutAcrossRestart(CLIENTS)).rejects.toThrow('node 0 restarted and was briefly not cut off');
});
