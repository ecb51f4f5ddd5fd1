import { expect, test } from '@jest/globals';
import { upgradedValues } from '../../model/upgrades.ts';
import type { ScenarioOptions } from './resolve.ts';
import { load, manifest, mistakes } from './testing/scenario.ts';

const users = {
  manifest: async () => ({
    ...manifest,
    previousRelease: undefined,
    faults: ['kill', 'restart'] as const,
    parameters: { version: '16.9', sync: 'on' },
    programs: ({ version }: Record<string, string>) => [`conda:store@${version}`],
  }),
};

function text(faults: readonly string[], more = ''): string {
  const lines = faults.map((fault, index) => `  - { name: f${index}, ${fault} }\n`).join('');
  const loadLine = 'load: { script: kv/steady.ts, profile: steady, rate: 10/s, duration: 30s }';
  return `version: 2\nid: x\ntitle: X\nsystem: kv\n${loadLine}\nfaults:\n${lines}${more}`;
}

const UP = 'at: 5s, upgrade: all, to: { version: 16.10 }';
const scenarioOf = async (faults: readonly string[], options: Partial<ScenarioOptions> = {}) =>
  (await load(text(faults), options, users)).scenario;

test('`to` keeps a version as it is written, and rolls over the nodes unless told otherwise', async () => {
  const [rolling] = (await scenarioOf([UP])).faults;
  expect(rolling).toMatchObject({ parameters: { to: { version: '16.10' } }, roll: { isOneByOne: true, count: 3 } });
  const [together] = (await scenarioOf([`${UP}, one_at_a_time: false`])).faults;
  expect(together!.roll).toMatchObject({ isOneByOne: false, count: 1 });
});

test('`to: start` means the values of --set, and `after` counts from the end of the roll', async () => {
  const { faults } = await scenarioOf([`${UP}, every: 4s`, 'after: f0, upgrade: all, to: start'], {
    set: { version: '15' },
  });
  expect(faults[1]).toMatchObject({ atMs: 14_000, parameters: { to: { version: '15' } } });
  expect(faults[1]!.parameters.to).not.toHaveProperty('sync');
});

test('the values of two upgrades add up, also for a node that only the second one meets', async () => {
  const scenario = await scenarioOf(['at: 20s, upgrade: all, to: { sync: off }', UP.replace('all', 'leader')]);
  expect(upgradedValues(scenario)).toEqual([
    { version: '16.10', sync: 'on' },
    { version: '16.9', sync: 'off' },
    { version: '16.10', sync: 'off' },
  ]);
});

test.each([
  [['at: 5s, upgrade: all'], '`upgrade` needs `to`, the new values of parameters: add `to: { version: NEW }`'],
  [['at: 5s, upgrade: all, to: { verison: 17 }'], 'unknown parameter "verison": kv has version, sync — did you mean'],
  [['at: 5s, upgrade: all, to: 17'], 'parameters with their values, such as { version: 2.15.2 }, or start'],
  [['at: 5s, upgrade: all, to: {}'], 'parameters with their values'],
  [['at: 5s, upgrade: all, to: { version: 16.9 }'], 'the nodes already have version=16.9'],
  [['at: 5s, upgrade: all, to: start'], 'the nodes already have their initial values'],
  [['at: 5s, upgrade: all, to: { version: "a b" }'], '`programs` of kv, with version=a b'],
  [['at: 5s, kill: any, heal_after: 1s, to: { version: 17 }'], 'kill has no `to`'],
  [[`${UP}, every: 3s, count: 2`], 'an upgrade moves each node once'],
  [[`${UP}, every: 3s, heal_after: 3s`], 'expected more than `heal_after`'],
  [[`${UP}, every: 15s`], 'starts at 35s, but the load lasts only 30s'],
  [[`${UP}, heal_after: never`], 'upgrade must be healed'],
  [
    ['at: 1s, every: 5s, count: 2, kill: any, heal_after: 1s', UP.replace('at: 5s', 'after: f0')],
    'an upgrade happens once',
  ],
])('%j is refused', async (faults, message) => {
  expect(await mistakes(text(faults), {}, users)).toContain(message);
});

test('--set that names the version of `to` leaves nothing to upgrade', async () => {
  expect(await mistakes(text([UP]), { set: { version: '16.10' } }, users)).toContain(
    'the upgrade would change nothing',
  );
});

test('only a system whose manifest can obtain the previous release starts from it', async () => {
  const previous = text(['at: 5s, upgrade: node:0, heal_after: 1s'], 'start_from: previous\n');
  expect(await mistakes(previous, {}, users)).toContain('`start_from` needs `previousRelease` in the manifest');
  const withRelease = async () => ({ ...(await users.manifest()), previousRelease: manifest.previousRelease });
  expect(await mistakes(previous, {}, { manifest: withRelease })).toBe('no mistake');
});
