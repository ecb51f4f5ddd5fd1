import { expect, test } from '@jest/globals';
import { type LeaderReadsOptions, readAtLeader } from './leader_reads.ts';

/**
 * Plays one poll after the other, and then the last for ever. A poll has a word for each node: `leader:ab` holds the
 * keys a and b, `leader:!` cannot be read, `silent` does not answer, and `down` is not running. The acknowledged keys
 * are a and b.
 */
async function play(polls: readonly string[], options: Partial<LeaderReadsOptions> = {}) {
  let asked = 0;
  const nodeAt = (index: number) => {
    // Each poll asks for the roles twice.
    const poll = polls[Math.min(Math.max(0, Math.ceil(asked / 2) - 1), polls.length - 1)]!;
    const [role, keys] = poll.split(' ')[index]!.split(':');
    return { role: keys === undefined ? null : role!, keys, isDown: role === 'down' };
  };
  const nodes = polls[0]!.split(' ').map((_, index) => ({
    index,
    url: 'not at the bridge',
    bridgeUrl: String(index),
    state: nodeAt(index).isDown ? ('stopped' as const) : ('running' as const),
    isReady: async () => true,
  }));
  const { states, text } = await readAtLeader({
    nodes,
    checkers: {
      model: 'set',
      async *readAll(url) {
        for (const key of nodeAt(Number(url)).keys!) {
          if (key === '!') throw new Error('LOADING');
          yield { key, value: '1' };
        }
      },
    },
    async roles() {
      asked += 1;
      if (asked > 100) throw new Error('the reads do not end');
      return nodes.map(({ index }) => nodeAt(index).role);
    },
    lacksWrites: ({ entries }) => !entries.has('a') || !entries.has('b'),
    select: (entries) => entries,
    known: 2,
    equalWithinMs: 600_000,
    quietMs: 0,
    pollMs: 0,
    signal: new AbortController().signal,
    ...options,
  });
  return { keys: states.map(({ entries }) => [...entries.keys()].join('')), text, polls: asked / 2 };
}

const TIME_OVER = { equalWithinMs: 0 };

test('nodes that all hold everything are read once, without those that are down', async () => {
  expect(await play(['down leader:ab replica:ab'])).toEqual({
    keys: ['ab'],
    text: 'read at node 1 (the leader); node 0 is down',
    polls: 1,
  });
});

test.each([
  ['lags', 'leader:ab replica:a', 'ab', 'node 1 (a follower) holds different data'],
  ['has what the leader lacks', 'leader:a replica:ab', 'a', 'node 1 (a follower) holds different data'],
  ['resynchronises', 'leader:a replica:!', 'a', 'node 1 could not be read (LOADING)'],
])('the leader decides while a follower %s', async (_, poll, keys, note) => {
  expect(await play([poll])).toMatchObject({ keys: [keys], text: `read at node 0 (the leader); ${note}` });
});

test.each([
  ['an old leader steps down', 'leader:ab leader:a', 'replica:ab leader:a', 'a'],
  ['a leader is elected', 'replica:a replica:a', 'leader:ab replica:a', 'ab'],
  ['a running node answers', 'leader:a silent', 'replica:a leader:ab', 'ab'],
  ['the leader can be read', 'leader:! replica:ab', 'leader:a replica:ab', 'a'],
])('waits until %s', async (_, before, after, keys) => {
  expect((await play([before, before, before, after])).keys).toEqual([keys]);
});

test('a loss counts only once it has lasted', async () => {
  const polls = ['leader:a replica:a', 'leader:a replica:a', 'leader:ab replica:ab'];
  expect((await play(polls, { quietMs: 600_000 })).keys).toEqual(['ab']);
});

test('when the time is over, all leaders decide, or else all nodes', async () => {
  expect(await play(['leader:a leader:b replica:b'], TIME_OVER)).toMatchObject({
    keys: ['a', 'b'],
    text: 'read at nodes 0 and 1; they differ',
  });
  expect(await play(['down replica:a'], TIME_OVER)).toMatchObject({
    keys: ['a'],
    text: 'read at node 1; no node is the leader; node 0 is down',
  });
});

test.each([
  ['down down', 'no node is running'],
  ['silent silent', 'node 0 does not answer; node 1 does not answer'],
  ['leader:! replica:ab', 'node 0 could not be read (LOADING)'],
  ['leader:a leader:!', 'node 1 could not be read (LOADING)'],
  ['silent replica:a', 'node 0 does not answer'],
])('there is no result of "%s"', async (poll, message) => {
  await expect(play([poll], TIME_OVER)).rejects.toThrow(message);
});

test('entries that were read while the role changed do not count', async () => {
  const answers = [['replica'], ['leader']];
  await expect(play(['leader:a'], { ...TIME_OVER, roles: async () => answers.shift()! })).rejects.toThrow(
    'its role changed while it was read',
  );
});
