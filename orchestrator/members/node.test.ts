import { expect, test } from '@jest/globals';
import { assemble } from './cluster.ts';
import type { EndListener, Member } from './member.ts';

const STATUS = { code: 2, signal: null };

function fakeMember(name: string, sidecars: readonly Member[] = []) {
  let report: EndListener;
  const member = {
    name,
    group: name,
    sidecars,
    state: 'running',
    ends: {
      status: () => (member.state === 'stopped' ? STATUS : undefined),
      listen(listener: EndListener) {
        report = listener;
      },
    },
    start: async () => void Object.assign(member, { state: 'running' }),
    crash() {
      member.state = 'stopped';
      report(STATUS);
    },
  };
  return member as unknown as Member & { crash(): void };
}

function watched(member: Member) {
  const ended: string[] = [];
  const { all } = assemble([member], { manifest: {} as never, onUnexpectedExit: ({ name }) => ended.push(name) });
  return { node: all[0]!, ended };
}

test('a fault that expects an end excuses only that of the present start', async () => {
  const member = fakeMember('db');
  const { node, ended } = watched(member);
  const end = node.endsWithin(60_000, new AbortController().signal);
  member.crash();
  expect([await end, ended]).toEqual(['exit code 2', []]);
  await node.start();
  member.crash();
  expect(ended).toEqual(['db']);
});

test('an end after the fault has stopped waiting is reported', async () => {
  const member = fakeMember('db');
  const { node, ended } = watched(member);
  expect(await node.endsWithin(60_000, AbortSignal.abort())).toBeUndefined();
  member.crash();
  expect(ended).toEqual(['db']);
});

test('the end of a sidecar is reported, unless its member leaves, and makes that member unready', async () => {
  const sidecar = fakeMember('agent');
  const { node, ended } = watched(fakeMember('db', [sidecar]));
  node.allowExit(() => false);
  sidecar.crash();
  node.allowExit(undefined);
  sidecar.crash();
  expect([ended, await node.readiness()]).toEqual([['agent'], 'its sidecar agent exited with code 2']);
});
