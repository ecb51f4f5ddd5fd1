// @needs quiet-machine

/**
 * A team's repository from `init` to a verdict, on real containers, while the team's own project runs. It needs a Docker
 * daemon with Compose on Linux. No registry is asked: the image is empty, and the containers run this machine's Node.
 */
import { spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test } from '@jest/globals';
import { until } from '../../../basics/until.ts';
import { freePort } from '../../programs/process/ports.ts';
import { Playground } from '../../testing/cli.ts';
import { describeWithDocker, docker, importEmptyImage } from './testing/docker.ts';
import { writeErringProject } from './testing/erring_project.ts';

const NAME = `shop-${randomBytes(4).toString('hex')}`;
const RUN_MS = 300_000;

describeWithDocker('a repository', () => {
  const playground = new Playground();
  const shop = join(playground.directory, 'shop');
  const system = ['--system', join(shop, 'system.ts')];
  const own = ['compose', '--project-directory', shop];
  let port: number;
  let before: object;

  /** The team's project and files, and all that Docker has of this test's runs. */
  async function surroundings(copy = NAME): Promise<object> {
    const listings = [
      ['ps', '--all', '--format', '{{.Names}} {{.ID}} {{.State}}'],
      ['network', 'ls', '--format', '{{.Name}} {{.ID}}'],
      ['volume', 'ls', '--quiet'],
      ['image', 'ls', '--format', '{{.Repository}} {{.ID}}'],
    ];
    const lines = listings.flatMap((words) => docker(words).split('\n'));
    return {
      objects: lines.filter((line) => line.includes(NAME) || line.includes(copy)).sort(),
      starts: readFileSync(join(shop, 'api/starts'), 'utf8'),
      served: await (await fetch(`http://127.0.0.1:${port}/stats`)).text(),
    };
  }

  async function expectNothingLeft(said: string): Promise<void> {
    const [copy] = /gameday-[0-9a-f]{12}/.exec(said)!;
    expect(await surroundings(copy)).toEqual(before);
    expect(existsSync(join(playground.runDirectory, 'compose'))).toBe(false);
    expect(playground.processes()).toEqual([]);
    await until(() => spawnSync('pgrep', ['-f', `events .*=${copy}`]).status === 1);
  }

  beforeAll(async () => {
    port = await freePort();
    importEmptyImage(`${NAME}-base`);
    writeErringProject(shop, NAME, port);
    docker([...own, 'build', 'common']);
    docker([...own, 'up', '--detach', '--build', '--scale', 'api=1']);
    // A run has to build the image from which that of the api starts.
    docker(['rmi', `${NAME}-common`]);
    before = await until(() => surroundings().catch(() => undefined), { everyMs: 250 });
    expect(await playground.run('init', shop)).toMatchObject({ code: 0 });
  });

  afterEach(() => {
    delete playground.environment.ERRORS;
  });

  afterAll(async () => {
    docker([...own, 'down', '--volumes', '--timeout', '0']);
    docker(['rmi', `${NAME}-api`, `${NAME}-base`]);
    await playground.remove();
  });

  test('passes when it is healthy, and both replicas get load', async () => {
    const { code, stdout, stderr } = await playground.runScenario(...system);
    expect(stdout).toMatch(/requests to api:0 \(\d+\) and api:1 \(\d+\): all served/);
    expect(stdout).toMatch(/the system's alerts \w+ and \w+/);
    expect(code).toBe(0);
    await expectNothingLeft(stderr);
  });

  test('fails with 40 % errors, by its own rule, also when the script is named and shortened', async () => {
    playground.environment.ERRORS = '40';
    const { code, stdout, stderr } = await playground.run(
      'run',
      join(shop, 'k6/load.js'),
      '--time-scale',
      '0.75',
      ...system,
    );
    expect(stdout).toContain('HighErrorRate: if this lasted, it would fire after');
    expect(code).toBe(1);
    const { scenario, load } = playground.record();
    expect(scenario.load.durationMs).toBe(15_000);
    expect(load?.exitCode).toBe(0);
    await expectNothingLeft(stderr);
  });

  test('says why a container ends at its start', async () => {
    playground.environment.ERRORS = 'crash';
    const { code, stdout, stderr } = await playground.run('run', ...system);
    expect(stdout + stderr).toMatch(/exited during startup with code 1: .*DATABASE_URL is not set/);
    expect(code).toBe(4);
    await expectNothingLeft(stderr);
  });

  test.each(['starting api', 'running for'])('leaves nothing after Ctrl-C at "%s"', async (moment) => {
    const run = playground.start('run', ...system);
    await run.says(moment, RUN_MS);
    run.signal('SIGINT');
    expect((await run.ended).code).toBe(130);
    await expectNothingLeft(run.said);
  });

  test.each(['building', 'starting api', 'running for'])(
    'leaves nothing after a SIGKILL at "%s" and `down --all`',
    async (moment) => {
      const run = playground.start('run', ...system);
      await run.says(moment, RUN_MS);
      run.signal('SIGKILL');
      await run.ended;
      const { stdout } = await playground.run('down', '--all');
      expect(stdout).toContain('removed the Compose project');
      await expectNothingLeft(stdout);
    },
  );
});
