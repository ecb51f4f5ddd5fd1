import { expect, test } from '@jest/globals';
import { load, manifest, mistakes } from './testing/scenario.ts';

const system = { manifest: async () => ({ ...manifest, links: { port: 'peer' } }) };

function scenario(...faults: readonly string[]): string {
  return `version: 1
id: x
title: X
system: kv
load: { script: kv/steady.ts, rate: 10/s, duration: 60s }
criteria: [{ alert: KvNoLeader, expect: silent, outside: faults }]
faults:
  - { name: first, at: 2s, kill: any, heal_after: 1s }
${faults.map((fault) => `  - { ${fault}, heal_after: 1s }\n`).join('')}`;
}

test('`wait` counts from the event, and `same` may be a node that the fault before has stopped', async () => {
  const text = scenario(
    'name: second, after: first, when: ready, wait: 50ms, within: 4s, kill: same',
    'name: third, after: second, pause: other',
    'name: fourth, at: 9s, when: { log: snap.* }, partition: [[same, any:0], [rest]], direction: out',
  );
  expect((await load(text, {}, system)).scenario.faults.slice(1)).toMatchObject([
    { atMs: 2000, after: { waitMs: 0 }, when: { event: { type: 'ready' }, waitMs: 50 }, withinMs: 4000 },
    { atMs: 2050 },
    { when: { event: { pattern: 'snap.*' } }, groups: [{ picks: ['same', 'any:0'] }, { picks: ['rest'] }] },
  ]);
});

test.each([
  ['when: elected, kill: same', 'expected ready, role_change, { role: leader } or { log: REGEX }'],
  ['when: { role: leeder }, kill: same', 'unknown role "leeder": expected leader, follower'],
  ['when: { log: "a(" }, kill: same', '`log` is not a valid regular expression (Unterminated group)'],
  ['when: ready, within: 0s, kill: same', '`within` is 0s'],
  ['until: 9s, kill: any', '`until` needs `calm`: it limits how long the fault waits for its turn'],
  ['calm: 2s, until: 7s, kill: any', '`until` leaves no time for `calm` after `at`'],
  ['when: ready, wait: 55s, kill: same', 'ends at 1m1s'],
  ['kill: other', 'the target `other` needs `after` or `when`'],
  ['partition: [[same], [rest]]', 'the target `same` needs `after` or `when`'],
  ['partition: [[leader], [any:0]]', '1 of 3 nodes are in no group: add `rest` to one'],
  ['partition: [[leader, any:0], [any:1, any:2]]', 'the groups name more nodes than the cluster has'],
  ['partition: [[leader, rest], [rest]]', 'nothing is cut'],
  ['partition: [[leeder], [rest]]', 'unknown member "leeder"'],
])('%s is refused', async (fault, expected) => {
  expect(await mistakes(scenario(`name: second, at: 5s, ${fault}`), {}, system)).toContain(expected);
});
