import { expect, test } from '@jest/globals';
import type { SystemManifest } from '../../api/system.ts';
import { forWorkloads } from '../inputs/manifest/connected.ts';
import { load } from '../inputs/scenario/testing/scenario.ts';
import { type Design, scenarioText } from './design.ts';
import { Generator } from './generator.ts';
import { doubled, stepsFrom } from './steps.ts';
import { fakeManifest, learntCapabilities } from './testing/fake_search.ts';
import { HEALTHY } from './testing/healthy_trial.ts';

const manifest: SystemManifest = forWorkloads(
  fakeManifest({
    parameters: { version: '2' },
    search: { upgrades: [{ from: { version: '1' }, reversible: true }] },
    membership: { isMember: async () => true, join: async () => {}, leave: async () => {} },
  }),
);
const space = learntCapabilities(manifest).space();
const generator = new Generator(1);
generator.learn(generator.plain(space), { ...HEALTHY, seconds: 16 });
const designs = Array.from({ length: 16 }, () => generator.next(space)!);

async function refusals(some: readonly Design[]): Promise<string[]> {
  const messages: string[] = [];
  for (const design of some) {
    const text = scenarioText(design, { id: 'fake-trial', title: 'A trial', system: 'fake' });
    const surroundings = { systemNames: () => ['fake'], manifest: async () => manifest, alerts: async () => [] };
    await load(text, {}, surroundings).catch((error: Error) => messages.push(error.message));
  }
  return messages;
}

test('each trial that is drawn is a valid scenario', async () => {
  expect(await refusals(designs)).toEqual([]);
  const kinds = designs.flatMap(({ faults }) => faults.map(({ kind }) => kind));
  expect(kinds).toEqual(expect.arrayContaining(['upgrade', 'add', 'remove', 'io_error']));
});

test('a trial stays valid when it is shrunk or repeated', async () => {
  const steps = designs
    .filter(({ parameters }) => parameters.version === '2')
    .slice(0, 2)
    .flatMap((design) => stepsFrom(design, space, { firstAtMs: 9000 }));
  expect(await refusals([...steps.map(({ design }) => design), ...designs.slice(0, 5).map(doubled)])).toEqual([]);
});

test('each single fault can be removed, and one that followed it keeps its time and its nodes', () => {
  const first = { name: 'cut', kind: 'partition', target: 'leader', settings: {}, atMs: 1000, lastsMs: 2000 } as const;
  const second = {
    ...first,
    name: 'dies',
    kind: 'kill',
    target: 'same',
    follows: true,
    waitMs: 500,
    atMs: 1500,
  } as const;
  const steps = stepsFrom({ ...designs[0]!, nodes: 3, faults: [first, second] }, space);
  const without = (name: string) => steps.find((step) => step.name === `without ${name}`)!.design.faults;
  expect(without('dies')).toEqual([first]);
  expect(without('cut')).toEqual([{ ...first, name: 'dies', kind: 'kill', atMs: 1500 }]);
});
