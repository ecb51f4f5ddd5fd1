import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { Prng } from '../../../basics/prng.ts';
import { temporaryFolder } from '../../../basics/testing/folders.ts';
import { Systems } from '../../inputs/manifest/systems.ts';
import { scenarioLoader } from '../../inputs/project.ts';
import { ScenarioCatalogue } from '../../inputs/scenario/catalogue.ts';
import { TRIAL_FAULTS } from '../../model/fault_kinds.ts';
import { Capabilities } from '../../search/capabilities.ts';
import { type Design, scenarioText } from '../../search/design.ts';
import { pointsIn, replayDesign, replaysOf } from '../../search/list/crash_points.ts';
import { eventDesign, eventReplaysOf, eventsIn } from '../../search/list/events.ts';
import { designOf } from '../../search/list/experiment.ts';
import { listExperiments } from '../../search/list/experiments.ts';
import { boardOf } from '../../search/list/moves.ts';
import { drawRace, drawRandom, drawSlowed } from '../../search/list/races.ts';
import { scriptLoads } from '../../search/script_loads.ts';
import type { Space } from '../../search/space.ts';
import { doubled, stepsFrom } from '../../search/steps.ts';
import { cleanResult, learntCapabilities, METHODS } from '../../search/testing/fake_search.ts';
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
    [['--system', 'kv', '--shard', '0/8'], /from 1\/8 to 8\/8/],
    [['--system', 'kv', '--shard', '3/2'], /Expected a part and the number of parts/],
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
    ['unchecked', STARTS, /has no checker, so a search could not find anything/],
    ['unloaded', `${STARTS} checkers: { model: 'set', async *readAll() {} }`, /has no load for a search/],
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

describe('the trials of a search pass the checks of scenarios', () => {
  /** Takes all single faults, and a sample of the rest with their replays, their repeats and their smaller forms. */
  function designsOf(space: Space): Design[] {
    const random = new Prng(1);
    const list = listExperiments(space, true);
    const some = Array.from({ length: 150 }, () => random.pick(list));
    const replays = some.slice(0, 40).flatMap((experiment) => {
      const board = boardOf(space, experiment.setup, true);
      const design = designOf(experiment, 4000);
      const result = cleanResult(design);
      const times = [0, ...result.injections!.flatMap(({ atMs, healedAtMs }) => [atMs!, healedAtMs!])];
      const nodeCalls = times.map(
        (fromMs) => ({ call: 'fsync', file: `${fromMs}`, count: 1, node: random.integer(0, 3), fromMs }) as const,
      );
      return pointsIn(experiment, design, { ...result, nodeCalls }, board).flatMap((point) => {
        const all = replaysOf(point, experiment, board);
        return all.length === 0 ? [] : replayDesign(random.pick(all), 4000, false);
      });
    });
    const events = some.slice(40, 80).flatMap((experiment) => {
      const design = designOf(experiment, 4000);
      const result = cleanResult(design);
      const times = result.injections!.flatMap(({ atMs, healedAtMs }) => [atMs!, healedAtMs!]);
      const logged = times.map((fromMs) => ({ pattern: 'caught up', node: random.integer(0, 3), fromMs }));
      const board = boardOf(space, experiment.setup, true);
      return eventsIn(experiment, design, { ...result, logged, ...(!board.hasLeader && { roleChanges: [] }) })
        .flatMap((event) => eventReplaysOf(event, experiment, board))
        .filter(() => random.float() < 0.25)
        .map((replay) => eventDesign(replay, 4000));
    });
    const slowed = [0, 1, 2, 3].flatMap(
      (number) => drawSlowed(space, { number, electionMs: 1000, avoid: [], random })?.design ?? [],
    );
    const listed = [...list.filter(({ stage }) => stage === 'singles'), ...some].map((each) => designOf(each, 4000));
    const races = [0, 1, 21]
      .map((number) => drawRace(space, number, 1000, random).design)
      .concat(drawRandom(space, random).design);
    const found = [
      ...listed.slice(-8),
      ...replays.slice(0, 4),
      ...events.slice(0, 4),
      ...slowed.slice(0, 1),
      ...races.slice(2),
    ];
    const smaller = found.flatMap((design) => stepsFrom(design, space, { firstAtMs: 9000 }).map((step) => step.design));
    return [...listed, ...replays, ...events, ...slowed, ...races, ...found.map(doubled), ...smaller];
  }

  async function check(systems: Systems, system: string, capabilities: Capabilities): Promise<void> {
    const loader = scenarioLoader(root, systems);
    const file = join(folder, 'trial.yaml');
    const problems: string[] = [];
    for (const design of designsOf(capabilities.space())) {
      const text = scenarioText(design, { id: 'trial', title: 'A trial', system });
      writeFileSync(file, text);
      const loading = loader.load(file, { ci: false, timeScale: 1 });
      const messages = await loading.then(
        ({ warnings }) => warnings.map(String),
        (error: Error) => [error.message],
      );
      problems.push(...messages.map((message) => `${message}\n${text}`));
    }
    expect(problems).toEqual([]);
  }

  test.each(['kv', 'counter', 'graph', 'avalanche'])('for %s', async (system) => {
    const systems = await Systems.project(root);
    const scripts = scriptLoads(new ScenarioCatalogue(root), root, system);
    expect(scripts[0]!.script).toMatch(/storm|steady|transactions/);
    expect(scripts.map(({ script }) => script).join()).not.toMatch(/careless/);
    await check(systems, system, new Capabilities(await systems.manifest(system), {}, scripts));
  });

  test('for a system with every method, under every fault', async () => {
    const fields = `${CONNECTS} parameters: { sync: 'on', release: '1.10' }, claims: { isolation: 'serializable' },
      membership: { isMember: async () => true, join: async () => {}, leave: async () => {} },
      search: { faults: ${JSON.stringify(TRIAL_FAULTS)}, upgrades: [{ from: { release: '1.9' }, reversible: true }] }`;
    const systems = await Systems.file(manifestWith('rich', fields), folder);
    const methods = {
      ...METHODS,
      calls: [...METHODS.calls, 'transaction', 'append', 'readLog', 'take', 'openAccount', 'transfer', 'readBalances'],
    };
    await check(systems, 'rich', learntCapabilities(await systems.manifest('rich'), {}, methods));
  });
});
