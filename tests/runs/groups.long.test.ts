// @needs quiet-machine
/** A system of several groups, and the set-up of its cluster, from the command line. */
import { globSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from '@jest/globals';
import { testWith } from '../../basics/testing/needs.ts';
import { until } from '../../basics/until.ts';
import { namespaceAvailable } from '../../orchestrator/programs/namespaces/availability.ts';
import { Playground, portForUp, root } from '../../orchestrator/testing/cli.ts';

const SYSTEM = ['--system', join(root, 'orchestrator/testing/tiers/system.ts')];

let playground: Playground;
beforeEach(() => {
  playground = new Playground();
});
afterEach(() => playground.remove());

const read = (...path: string[]) => readFileSync(join(...path), 'utf8');

function scenario(faults: string): string {
  const file = join(playground.directory, 'scenario.yaml');
  const load = 'load: { workload: set, rate: 10/s, duration: 8s }\nsettle: 6s';
  writeFileSync(file, `version: 2\nid: tiers-own\ntitle: Own\nsystem: tiers\n${load}\n${faults}\n`);
  return file;
}

describe('a run', () => {
  test('starts each group, scrapes it, and strikes the members that faults name', async () => {
    const { code, stdout, stderr } = await playground.runScenario('faults', ...SYSTEM);
    expect({ code, said: stdout + stderr }).toMatchObject({ code: 0 });
    const { faults, members, jobs } = playground.record();
    expect(members!.map(({ name }) => name)).toEqual([
      'node 0',
      'node 1',
      'controller 0',
      'controller 1',
      'controller 2',
    ]);
    expect(faults).toMatchObject([
      { servers: [{ position: 3, name: 'controller 1' }] },
      { node: 1 },
      { servers: [{ position: 4, name: 'controller 2' }] },
    ]);
    expect(members![3]!.states).toContainEqual(expect.objectContaining({ role: 'leader' }));
    expect(members![3]!.states).toContainEqual(expect.objectContaining({ state: 'stopped' }));
    expect(jobs).toEqual(['tiers', 'tiers-controller']);
    const targets = JSON.parse(read(playground.runDirectory, 'prometheus/targets/run.json'));
    expect(targets.filter(({ labels }: { labels: { job: string } }) => labels.job === 'tiers-controller')).toHaveLength(
      3,
    );
    expect(readdirSync(join(playground.runDirectory, 'logs'))).toContain('controller_0.agent.log');
    expect(read(playground.runDirectory, 'nodes/node_0/set-ups')).toBe('set up\n');
  });

  testWith('namespaces', namespaceAvailable('network') === true)('cuts one group off from the others', async () => {
    const cut = 'faults: [{ name: cut, at: 2s, partition: [[router], [primary, controller]], heal_after: 2s }]';
    const { stdout, stderr } = await playground.runScenario(scenario(cut), ...SYSTEM);
    expect(stdout + stderr).toContain('(router 0, router 1 | primary, controller 0, controller 1, controller 2)');
    expect(playground.record().faults).toMatchObject([{ effect: expect.any(String) }]);
  });
});

describe('the set-up of a cluster', () => {
  const up = (setUp: string, port = portForUp()) =>
    playground.start('up', ...SYSTEM, '--set', `set_up=${setUp}`, '--port', String(port));
  const found = (name: string) => globSync(`homes/*/up/tiers/${name}`, { cwd: playground.directory });
  const content = (name: string) => found(name).map((path) => read(playground.directory, path));
  const setUps = () => ['node_0', 'controller_2'].flatMap((member) => content(`nodes/${member}/set-ups`));
  const untilWaiting = () => until(() => content('logs/set-up.log')[0]?.includes('waiting'), { withinMs: 120_000 });

  test('runs once, and not again on the data that it has set up', async () => {
    const port = portForUp();
    expect(await up('driver', port).ended).toMatchObject({ code: 0, stdout: expect.stringContaining('controller 2') });
    expect((await playground.run('status', ...SYSTEM)).stdout).toMatch(/controller 2 .*ready/);
    await playground.run('down', ...SYSTEM);
    expect(await up('driver', port).ended).toMatchObject({ code: 0 });
    expect(setUps()).toEqual(['set up\n', 'set up\n']);
  });

  test.each([
    ['command-fails', /the set-up of the cluster failed: \S+ exited with code 3: error: no slots/],
    ['driver-fails', /the set-up of the cluster failed: primary 0 is not set up/],
    ['async-commands', /`setUpCluster` returned a promise of commands: remove `async`/],
  ])('%s: says why, and leaves nothing running', async (setUp, message) => {
    expect(await up(setUp).ended).toMatchObject({ code: 4, stderr: expect.stringMatching(message) });
    expect(playground.processes()).toEqual([]);
  });

  test.each(['command-hangs', 'driver-hangs'])('%s: is ended after its time', async (setUp) => {
    playground.environment.TIERS_SET_UP_SECONDS = '15';
    const { code, stderr } = await up(setUp).ended;
    expect(stderr).toMatch(
      /the set-up of the cluster failed: \S+ did not finish within 15 s.*raise `setUpWithinSeconds`/s,
    );
    expect(code).toBe(4);
    expect(playground.processes()).toEqual([]);
  });

  test.each(['command-hangs', 'driver-hangs'])(
    '%s: Ctrl-C ends it, and the next start begins afresh',
    async (setUp) => {
      const starting = up(setUp);
      await untilWaiting();
      starting.signal('SIGINT');
      expect((await starting.ended).code).toBe(130);
      expect(playground.processes()).toEqual([]);
      expect(await up('command').ended).toMatchObject({ code: 0 });
      expect(setUps()).toEqual(['set up\n', 'set up\n']);
    },
  );
});
