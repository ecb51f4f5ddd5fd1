import { expect, test } from '@jest/globals';
import { Systems } from '../inputs/manifest/systems.ts';
import { PROJECT_ROOT, scenarioLoader } from '../inputs/project.ts';
import type { RunRecord } from '../model/record.ts';
import { repeatCommand } from '../model/repetition.ts';
import type { Host } from '../run/backend.ts';
import { BackendChoice } from './choice.ts';

const host = { root: PROJECT_ROOT, workingDirectory: '/here', environment: {} } as Host;
const SMOKE = 'scenarios/kv/smoke.yaml';
const SIMULATED = 'scenarios/avalanche/scale/CT-004.yaml';

async function chosen(flags: object, file = SMOKE) {
  const choice = new BackendChoice(flags, host);
  const systems = choice.systems(await Systems.project(PROJECT_ROOT));
  const loaded = await scenarioLoader(PROJECT_ROOT, systems).load(
    file,
    choice.scenarioOptions({ ci: true, timeScale: 1 }),
  );
  return { choice, loaded, name: choice.backendFor(loaded).name, refusal: await choice.refusal(loaded) };
}

const targets = ['http://me:my s3cret@a:1', 'http://b:1', 'http://c:1'];

test.each([
  [{}, SMOKE, 'processes'],
  [{}, SIMULATED, 'simulator'],
  [{ targets }, SMOKE, 'elsewhere'],
  [{ backend: 'processes', targets }, SMOKE, 'elsewhere'],
  [{ prometheus: 'http://h' }, SMOKE, 'prometheus'],
  [{ backend: 'kubernetes' }, SIMULATED, 'kubernetes'],
])('%j runs %s on %s', async (flags, file, name) => {
  expect(await chosen(flags, file)).toMatchObject({ name, refusal: undefined });
});

test.each([
  [{ backend: 'processes', mode: 'exact' }, '--mode cannot be used with --backend processes'],
  [{ prometheus: 'http://h', targets }, '--prometheus cannot be used with --targets'],
  [{ since: 1 }, '--since needs --prometheus'],
  [{ namespace: 'prod' }, '--namespace needs --context'],
])('%j is refused', (flags: object, message) => {
  expect(() => new BackendChoice(flags, host)).toThrow(expect.objectContaining({ code: 'USAGE', message }));
});

test('--backend processes does not run the simulator', async () => {
  expect((await chosen({ backend: 'processes' }, SIMULATED)).refusal).toMatch(/only the simulator has virtual time/);
});

test('the command that repeats a run has all its flags, and no password', async () => {
  const { choice, loaded } = await chosen({ targets });
  const plan = await choice.plan(loaded, ['--ci']);
  const record = { scenarioPath: SMOKE, seed: 7, scenario: loaded.scenario } as RunRecord;
  expect(repeatCommand({ ...record, arguments: plan.arguments })).toMatch(
    /^gameday run \S+ --seed 7 --targets \S*a:1,http:\/\/b:1,\S+ --ci$/,
  );
  expect(plan.arguments.join(' ')).not.toContain('s3cret');
  const older = { ...record, scenario: { ...loaded.scenario, overlay: 'ci' as const, nodes: 5, timeScale: 0.5 } };
  expect(repeatCommand(older)).toBe(`gameday run ${SMOKE} --seed 7 --ci --nodes 5 --time-scale 0.5`);
});
