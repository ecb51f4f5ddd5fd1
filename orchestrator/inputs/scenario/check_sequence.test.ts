import { expect, test } from '@jest/globals';
import { load, manifest, mistakes } from './testing/scenario.ts';

const system = {
  manifest: async () => ({ ...manifest, links: { port: 'peer' }, operations: { promote: async () => {} } }),
};

function scenario(faults: readonly string[], more = ''): string {
  return `version: 1
id: x
title: X
system: kv
load: { script: kv/steady.ts, rate: 10/s, duration: 60s }
criteria: [{ alert: KvNoLeader, expect: silent, outside: faults }]
faults:
${faults.map((fault) => `  - { ${fault} }\n`).join('')}${more}`;
}

const CUT = 'name: cut, at: 2s, partition: leader, heal_after: never';
const DIES = 'name: dies, after: cut, wait: 4s, kill: same, heal_after: never';
const PROMOTE = 'name: promote, after: dies, operate: any, as: promote';
const ROUNDS = 'name: stall, at: 2s, disk_stall: any, heal_after: 500ms, every: 1500ms, count: 20';
const BLOW = 'name: blow, after: stall, wait: 100ms, kill: same, heal_after: 300ms';

test('a fault follows each injection of a repeated one, also through another', async () => {
  const cut = 'name: cut, after: blow, partition: same, heal_after: 2s';
  const { faults } = (await load(scenario([cut, ROUNDS, BLOW]), {}, system)).scenario;
  const repeat = { everyMs: 1500, count: 20 };
  expect(faults).toMatchObject([
    { atMs: 2100, repeat, after: { isEachTime: true } },
    { atMs: 2000, repeat },
    { atMs: 2100, repeat, after: { isEachTime: true } },
  ]);
});

test.each(['pause', 'disk_stall'].flatMap((first) => ['kill', 'power_failure'].map((second) => [first, second])))(
  '%s may end in %s',
  async (first, second) => {
    const faults = [ROUNDS.replace('disk_stall', first), BLOW.replace('kill', second)];
    expect(await mistakes(scenario(faults), {}, system)).toBe('no mistake');
  },
);

test('faults follow each other in any order of the file, and a permanent one lasts as long as the load', async () => {
  const loaded = await load(scenario([PROMOTE, DIES, CUT]), { timeScale: 0.5 }, system);
  expect(loaded.scenario.faults).toMatchObject([
    { atMs: 3000, after: { fault: 'dies', waitMs: 0 }, healAfterMs: 0 },
    { atMs: 3000, after: { fault: 'cut', waitMs: 2000 }, healAfterMs: 27_000, isPermanent: true },
    { atMs: 1000, healAfterMs: 29_000, isPermanent: true },
  ]);
  expect(loaded.warnings).toEqual([]);
});

test('the operations of a connection are known only in the run', async () => {
  const connect = () => ({ write: async () => {}, readAll: () => [] });
  const connected = { manifest: async () => ({ ...manifest, links: { port: 'peer' }, connect }) };
  expect(await mistakes(scenario([CUT, DIES, PROMOTE]), {}, connected)).toBe('no mistake');
  expect(await mistakes(scenario([CUT, DIES, `${PROMOTE}d`]), {}, system)).toContain('did you mean "promote"');
});

test('`ci` shortens a wait, and moves the faults that follow', async () => {
  const text = scenario([CUT, DIES, PROMOTE], 'ci: { faults: [{ name: cut, at: 1s }, { name: dies, wait: 2s }] }');
  const { faults } = (await load(text, { ci: true }, system)).scenario;
  expect(faults.map(({ atMs }) => atMs)).toEqual([1000, 3000, 3000]);
});

test.each(['same', 'minority', 'majority'])("the manifest's own `%s` takes precedence", async (name) => {
  const text = scenario([`name: a, at: 1s, kill: ${name}, heal_after: 1s`], 'nodes: 2');
  const roles = { [name]: async () => true };
  const loaded = await load(text, {}, { manifest: async () => ({ ...manifest, roles }) });
  expect(loaded.scenario.faults).toMatchObject([{ target: name, isOwnTarget: true }]);
});

test.each([CUT.replace('partition', 'disk_full'), CUT.replace('partition', 'disk_stall').replace('never', '4s')])(
  'a node can be killed after { %s }',
  async (first) => {
    expect(await mistakes(scenario([first, DIES]), {}, system)).toBe('no mistake');
  },
);

const MISTAKES: readonly [string[], string, string?][] = [
  [[CUT, DIES.replace('cut', 'cat')], 'the scenario has no fault "cat" — did you mean "cut"?'],
  [[CUT.replace('at: 2s', 'after: dies'), DIES], 'wait for each other (cut after dies after cut)'],
  [['name: a, after: a, kill: any, heal_after: 1s'], '(a after a)'],
  [[CUT, `${DIES}, at: 3s`], 'either `at` or `after`'],
  [[`${CUT}, wait: 3s`], '`wait` needs `after`'],
  [['name: a, kill: any, heal_after: 1s'], 'has no field "at", which is required'],
  [['name: a, at: 1s, kill: any'], 'has no field "heal_after", which is required'],
  [[CUT.replace('never', 'nevr')], 'such as 500ms, 30s or 1m30s, or never'],
  [[CUT.replace('never', '1s, every: 5s, count: 2'), DIES], 'follows each injection of "cut", so it must be healed'],
  [[ROUNDS, `${BLOW}, every: 2s, count: 2`], 'follows it each time: leave out `every` and `count`'],
  [[ROUNDS.replace('count: 20', 'count: 39'), BLOW.replace('300ms', '1s')], 'injection of fault "blow" ends at 1m'],
  [[ROUNDS, BLOW.replace('kill', 'pause')], 'the nodes of "stall" are blocked on their disks at that time'],
  [[ROUNDS.replace('disk_stall', 'kill'), BLOW], 'the nodes of "stall" are not running at that time'],
  [[CUT.replace('leader', 'same')], 'the target `same` needs `after`'],
  [[CUT.replace('leader', '[[node:0], [node:1, node:2]]'), DIES], '"cut" has no nodes as its target'],
  [[CUT.replace('partition', 'pause'), DIES], 'the nodes of "cut" are not running at that time'],
  [[CUT.replace('partition', 'disk_stall'), DIES], 'are blocked on their disks at that time'],
  [[CUT.replace('partition', 'disk_full'), DIES.replace('kill', 'power_failure')], 'a disk can have only one fault'],
  [[CUT, DIES.replace('4s', '58s')], 'starts at 1m, but the load lasts only 1m'],
  [[`${CUT}, every: 5s, count: 2`], 'never healed cannot repeat'],
  [['name: a, at: 1s, kill: all, heal_after: never'], 'no node would be left'],
  [[CUT.replace('leader', '[[node:0, node:1], [node:1, node:2]]')], 'the groups overlap'],
  [['name: a, at: 1s, silence: load, heal_after: never'], 'silence must be healed'],
  [[CUT, DIES, `${PROMOTE}, heal_after: never`], 'an operation has nothing to heal'],
  [['name: a, at: 1s, kill: minority, heal_after: 1s'], 'a cluster of 2 has no minority', 'nodes: 2'],
  [[CUT, DIES], '"dies" has no `at`: change its `wait`', 'ci: { faults: [{ name: dies, at: 1s }] }'],
  [[CUT], 'is never healed, in CI too', 'ci: { faults: [{ name: cut, heal_after: 1s }] }'],
];

test.each(MISTAKES.map(([faults, message, more]) => ({ faults, message, more })))(
  'refuses: $message',
  async ({ faults, message, more }) => {
    expect(await mistakes(scenario(faults, more), {}, system)).toContain(message);
  },
);
