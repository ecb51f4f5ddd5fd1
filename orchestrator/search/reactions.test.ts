import { expect, test } from '@jest/globals';
import { Reactions } from './reactions.ts';

test.each([
  ['another node leads a shard, and the old leader comes back as a follower', 'leader', 'follower', 15_000],
  ['the old leader still leads', 'leader', 'leader', undefined],
  ['the old leader stays down', 'leader', 'down', undefined],
  ['no other node leads', 'follower', 'follower', undefined],
])('the election when no other node changes its role: %s', (_, otherRole, roleAfter, electionMs) => {
  const reactions = new Reactions();
  reactions.probed({
    injections: [
      { name: 'p', kind: 'pause', hasStruck: true, writesBefore: 1, nodes: [0], atMs: 1000, healedAtMs: 16_000 },
    ],
    roleChanges: [
      { atMs: 0, node: 0, role: 'leader' },
      { atMs: 0, node: 1, role: otherRole },
      { atMs: 1002, node: 0, role: 'down' },
      { atMs: 16_200, node: 0, role: roleAfter },
    ],
  });
  expect(reactions.electionMs).toBe(electionMs);
});
