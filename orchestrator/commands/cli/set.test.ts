import { expect, test } from '@jest/globals';
import { Command } from 'commander';
import type { SystemManifest } from '../../../api/system.ts';
import { elsewhere } from '../../backends/elsewhere/backend.ts';
import { load, manifest, mistakes, VALID } from '../../inputs/scenario/testing/scenario.ts';
import { setWords } from '../../model/parameters.ts';
import type { RunRecord } from '../../model/record.ts';
import { repeatCommand } from '../../model/repetition.ts';
import { setOption } from './flags.ts';

const system = (more: Partial<SystemManifest> = {}) => ({
  manifest: async () => ({ ...manifest, parameters: { sync: 'off', version: '16.4', wait: '0' }, ...more }),
});
const scenario = (parameters: string) => `${VALID}parameters: ${parameters}\n`;

test('the scenario overrides the manifest, and --set overrides both', async () => {
  const loaded = await load(scenario('{ sync: on, version: 15 }'), { set: { version: '17' } }, system());
  expect(loaded.scenario.parameters).toEqual({ sync: 'on', version: '17', wait: '0' });
  expect((await load(VALID)).scenario.parameters).toBeUndefined();
});

test.each(['off', 'False', '16.10', '0', '010', '0x1F', '1e3', 'null', '12345678901234567890'])(
  '%s stays the text that was written',
  async (text) => {
    const loaded = await load(scenario(`{ version: &it ${text}, sync: *it, wait: "${text}" }`), {}, system());
    expect(loaded.scenario.parameters).toEqual({ sync: text, version: text, wait: text });
  },
);

test.each([
  ['{ synch: on }', '16:15: unknown parameter "synch": kv has sync, version, wait — did you mean "sync"?'],
  ['{ sync: [on] }', '`parameters.sync` is ["on"]: expected a string, such as on or 16.4'],
  ['[sync]', 'expected names with their values'],
  ['{ sync: "a\\nb" }', 'parameter "sync" has a control character'],
])('parameters: %s is refused', async (text, message) => {
  expect(await mistakes(scenario(text), {}, system())).toContain(message);
});

test('--set refuses a name that the manifest lacks', async () => {
  await expect(load(VALID, { set: { verison: '1' } }, system())).rejects.toMatchObject({
    code: 'USAGE',
    message: expect.stringMatching(/^--set: unknown parameter "verison".*did you mean "version"/),
  });
  await expect(load(VALID, { set: { sync: 'on' } })).rejects.toThrow('kv has no parameters');
});

test('a parameter that nothing reads keeps its default', async () => {
  const running = system({ start: undefined, elsewhere: { targets: ['a', 'b', 'c'] } });
  expect(await mistakes(VALID, { set: { sync: 'on' }, placeOf: () => elsewhere }, running)).toContain(
    '"sync" would have no effect',
  );
  expect(await mistakes(VALID, { set: { sync: 'off' }, placeOf: () => elsewhere }, running)).not.toContain('no effect');
});

test('a run on nodes elsewhere warns that only `connect` reads a parameter', async () => {
  const connect = () => ({ write: async () => {}, readAll: () => [] });
  const running = system({ start: undefined, elsewhere: { targets: ['a', 'b', 'c'] }, connect });
  const text = VALID.replace(/^faults:[\s\S]*/m, 'criteria: [{ alert: KvNoLeader, expect: silent }]');
  const warningsWith = async (sync: string) =>
    (await load(text, { set: { sync }, placeOf: () => elsewhere }, running)).warnings
      .map(({ message }) => message)
      .join();
  expect(await warningsWith('on')).toContain('"sync" reaches only `connect`');
  expect(await warningsWith('off')).not.toContain('"sync"');
});

test('the programs are checked with the values of the run', async () => {
  const store = system({ programs: ({ version }) => [`conda:store@${version}`] });
  expect(await mistakes(VALID, {}, store)).toBe('no mistake');
  expect(await mistakes(VALID, { set: { version: '' } }, store)).toContain(
    '"conda:store@" is not the name of a program',
  );
  const wrong = system({ programs: () => 'store' as never });
  expect(await mistakes(VALID, {}, wrong)).toContain('expected a list of names');
});

test('--set takes several values, and the command that repeats the run has them', () => {
  const parse = (...words: string[]) =>
    new Command()
      .exitOverride()
      .configureOutput({ writeErr: () => {} })
      .addOption(setOption())
      .parse(words, { from: 'user' })
      .opts();
  const { set } = parse('--set', 'sync=off', '--set', 'options=a=1 b', '--set', 'sync=on');
  const record = { scenarioPath: 'failover', seed: 7, arguments: setWords(set) } as unknown as RunRecord;
  const repeat = "gameday run failover --seed 7 --set sync=on --set 'options=a=1 b'";
  expect(repeatCommand(record)).toBe(repeat);
  expect(repeatCommand({ ...record, repeat: `npx ${repeat}` })).toBe(`npx ${repeat}`);
  expect(() => parse('--set', 'sync')).toThrow('Expected a name and a value');
});
