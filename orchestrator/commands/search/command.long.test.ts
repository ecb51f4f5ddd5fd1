import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { temporaryFolder } from '../../../basics/testing/folders.ts';
import { Systems } from '../../inputs/manifest/systems.ts';
import { scenarioLoader } from '../../inputs/project.ts';
import { ScenarioCatalogue } from '../../inputs/scenario/catalogue.ts';
import { TRIAL_FAULTS } from '../../model/fault_kinds.ts';
import { Capabilities } from '../../search/capabilities.ts';
import { scenarioText } from '../../search/design.ts';
import { Generator } from '../../search/generator.ts';
import { scriptLoads } from '../../search/script_loads.ts';
import { learntCapabilities, METHODS } from '../../search/testing/fake_search.ts';
import { commandLine, root } from '../testing/command_line.ts';

const folder = temporaryFolder();

/** @param fields of a manifest, in TypeScript */
function manifestWith(name: string, fields: string): string {
  const file = join(folder, name, 'system.ts');
  mkdirSync(join(folder, name));
  writeFileSync(file, `export default { version: 1, name: '${name}', ports: ['client'], ${fields} };\n`);
  return file;
}

const STARTS = "start: () => ['false'],";
const CONNECTS = `${STARTS} connect: () => ({}),`;

describe('a search is refused', () => {
  const refusal = async (...words: string[]) => {
    const { code, stderr } = await commandLine(['search', ...words], { base: join(folder, 'data') });
    expect(code).toBe(2);
    return stderr;
  };

  test.each([
    [[], /name a system with --system: .*kv/],
    [['--system', 'kw'], /kv/],
    [['--system', 'kv', '--minutes', '0'], /Expected a number above 0/],
    [['--system', 'kv', '--minutes', 'ten'], /Expected a number above 0/],
    [['--system', 'kv', '--shrink-minutes', '-1'], /Expected a number from 0/],
    [['--system', 'kv', '--faults', 'kil'], /did you mean "kill"/],
    [['--system', 'kv', '--faults', 'silence'], /Expected some of kill/],
    [['--system', 'kv', '--workloads', 'set'], /--workloads needs `connect`/],
    [['--system', 'kv', '--set', 'sync=on'], /kv has no parameters/],
    [['--system', 'kv', '--nodes', '9'], /^9 nodes: kv can have 1 to 7/],
    [['--system', 'counter', '--faults', 'clock_skew'], /"clock_skew" needs .*nodeFaults.kinds/],
  ])('with the words %j', async (words, message) => {
    expect(await refusal(...words)).toMatch(message);
  });

  test.each([
    ['unchecked', STARTS, /has no checker, so nothing could object/],
    ['unloaded', `${STARTS} checkers: { model: 'set', async *readAll() {} }`, /has no load to search with/],
    [
      'remote',
      "elsewhere: { targets: ['http://127.0.0.1:9'] }, connect: () => ({})",
      /Gameday does not start these nodes/,
    ],
    ['unclaimed', `${CONNECTS} search: { workloads: ['list-append'] }`, /no workload can run: .*claims.isolation/],
  ])('for the system %s', async (name, fields, message) => {
    expect(await refusal('--system', manifestWith(name, fields))).toMatch(message);
  });
});

describe('what the generator draws passes the checks of scenarios', () => {
  async function check(systems: Systems, system: string, capabilities: Capabilities, count: number): Promise<void> {
    const loader = scenarioLoader(root, systems);
    const generator = new Generator(1);
    const file = join(folder, 'drawn.yaml');
    for (let drawn = 0; drawn < count; drawn += 1) {
      writeFileSync(file, scenarioText(generator.next(capabilities.space())!, { id: 'drawn', title: 'Drawn', system }));
      expect((await loader.load(file, { ci: false, timeScale: 1 })).warnings).toEqual([]);
    }
  }

  test.each(['kv', 'counter', 'graph', 'avalanche'])('for %s', async (system) => {
    const systems = await Systems.project(root);
    const scripts = scriptLoads(new ScenarioCatalogue(root), root, system);
    expect(scripts[0]!.script).toMatch(/storm|steady|transactions/);
    expect(scripts.map(({ script }) => script).join()).not.toMatch(/careless/);
    await check(systems, system, new Capabilities(await systems.manifest(system), {}, scripts), 20);
  });

  test('for a system with every method, under every fault', async () => {
    const fields = `${CONNECTS} parameters: { sync: 'on', release: '1.10' }, claims: { isolation: 'serializable' },
      search: { faults: ${JSON.stringify(TRIAL_FAULTS)} }`;
    const systems = await Systems.file(manifestWith('rich', fields), folder);
    const methods = {
      ...METHODS,
      calls: [...METHODS.calls, 'transaction', 'append', 'readLog', 'take', 'openAccount', 'transfer', 'readBalances'],
    };
    await check(systems, 'rich', learntCapabilities(await systems.manifest('rich'), {}, methods), 80);
  });
});
