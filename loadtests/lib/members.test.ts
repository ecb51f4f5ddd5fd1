import { expect, test } from '@jest/globals';
import { MEMBERS_FRESH_MS, Members } from './members.ts';
import { Operations } from './operation.ts';
import { Random } from './random.ts';
import { runBlocking, waitFor } from './steps.ts';

test('a client asks again only when its list is old, and keeps the list if the run does not answer', () => {
  const answers = [null, [0, 2], null];
  let now = 0;
  const members = new Members(
    () => answers.shift() as number[] | null,
    () => now,
  );
  const seen = [0, MEMBERS_FRESH_MS - 1, MEMBERS_FRESH_MS, 2 * MEMBERS_FRESH_MS].map((time) => {
    now = time;
    return members.has(1);
  });
  expect([seen, answers]).toEqual([[true, true, false, false], []]);
});

test('no attempt goes to a node that is no member, whoever chooses it', () => {
  const asked = new Set<number>();
  let now = 0;
  const operations = new Operations({
    nodes: 4,
    isMember: (node) => node === 1 || node === 3,
    deadlineSeconds: 1,
    attemptTimeoutSeconds: 1,
    now: () => now,
    sleep: (seconds) => {
      now += seconds;
    },
    random: new Random(1, 1),
    onAttempt: (node) => asked.add(node),
  });
  const refuse = () => ({ status: 0, errorCode: 1212, seconds: 0 });
  operations.run(refuse, 0);
  runBlocking(
    operations.steps(
      () => waitFor(refuse()),
      () => 2,
    ),
  );
  expect([...asked].sort()).toEqual([1, 3]);
});
