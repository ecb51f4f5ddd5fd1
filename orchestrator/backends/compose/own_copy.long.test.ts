// @needs quiet-machine

/** The two promises of the copy, on real containers: nothing of the running original changes, and the copy behaves like it. */
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import * as fs from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test } from '@jest/globals';
import { describeWith } from '../../../basics/testing/needs.ts';
import { until } from '../../../basics/until.ts';
import { type Decision, KEYS } from '../../inputs/compose/keys.ts';
import { freePort } from '../../programs/process/ports.ts';
import { Playground } from '../../testing/cli.ts';
import { placeInCache } from './copy_place.ts';
import { writeBusyProject } from './testing/busy_project.ts';
import { describeWithDocker, docker, importEmptyImage, works } from './testing/docker.ts';
import { specifiedKeys } from './testing/specification.ts';

const NAME = `busy-${randomBytes(4).toString('hex')}`;
const RUN_MS = 280_000;
const WAYS = ['alias', 'bridge', 'gateway', 'internal', 'migration', 'name', 'socket'];

const inspect = (name: string, kind = 'container') => JSON.parse(docker([kind, 'inspect', name]))[0];
const copyIn = (said: string) => /gameday-[0-9a-f]{12}/.exec(said)![0];
const waysIn = (log: string) => [...new Set(log.match(/(?<=row \/)\S+/g))].sort();

/** Each path below a folder, with its content and the time of its last change of any kind. */
function filesIn(folder: string): string[] {
  return fs.readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((path) => {
    const entry = fs.lstatSync(join(folder, path));
    return `${path} ${entry.ctimeMs} ${entry.isFile() ? fs.readFileSync(join(folder, path), 'utf8') : ''}`;
  });
}

/** The settings of a container, without the names, ports and sources that differ by design. */
function settingsOf(container: string): object {
  const { Config, HostConfig } = inspect(container);
  const differing = ['Image', 'Labels', 'Binds', 'Mounts', 'NetworkMode', 'ExposedPorts', 'PortBindings', 'Links'];
  const all = { ...Config, ...HostConfig, Env: Config.Env.sort(), ExtraHosts: HostConfig.ExtraHosts.length };
  return Object.fromEntries(Object.entries(all).filter(([key]) => !differing.includes(key)));
}

describeWithDocker('the copy of a project', () => {
  test('has a decision for each key of the specification', () => {
    const below = (decision: Decision | undefined, key: string) =>
      typeof decision === 'object' ? decision[key] : decision;
    const keys = specifiedKeys();
    expect(keys).toContain('service.volumes.bind.selinux');
    expect(keys.filter((path) => path.split('.').reduce(below, KEYS) === undefined)).toEqual([]);
  });

  describeWith('root', process.getuid?.() === 0)('next to its running original', () => {
    const playground = new Playground();
    const shop = join(playground.directory, 'shop');
    const own = ['compose', '--project-directory', shop];
    const scenario = (name: string) => [join(shop, `${name}.yaml`), '--system', join(shop, 'system.ts')];
    const logOf = (service: string) =>
      fs.readFileSync(join(playground.runDirectory, `logs/container-${service}.log`), 'utf8');
    const order = (container: string) =>
      docker([
        'exec',
        container,
        '/node',
        '-e',
        'fetch("http://127.0.0.1:3000/orders", { signal: AbortSignal.timeout(10000) }).then((r) => r.ok, () => false).then(console.log)',
      ]);
    let before: object;

    function original(): object {
      const containers = docker([...own, 'ps', '--all', '--quiet']).match(/\w+/g)!;
      return {
        files: filesIn(shop),
        volumes: [NAME, `${NAME}-named`].map((name) => filesIn(inspect(name, 'volume').Mountpoint)),
        starts: docker(['inspect', '--format', '{{.Id}} {{.State.Status}} {{.State.StartedAt}}', ...containers.sort()]),
        networks: [NAME, `${NAME}-net`].map((name) => inspect(name, 'network').Containers),
        images: [NAME, `${NAME}-api`].map((name) => docker(['inspect', '--format', '{{.Id}} {{.RepoTags}}', name])),
      };
    }

    function expectNothingLeft(said: string): void {
      const listings = [['ps', '--all'], ['network', 'ls'], ['volume', 'ls'], ['images']].map((words) => docker(words));
      expect(listings.join()).not.toContain(copyIn(said));
      expect(fs.existsSync(join(playground.runDirectory, 'compose'))).toBe(false);
      expect(fs.existsSync(placeInCache({ name: copyIn(said), folder: '' }).folder)).toBe(false);
      expect(original()).toEqual(before);
    }

    beforeAll(async () => {
      importEmptyImage(NAME);
      docker(['network', 'create', NAME]);
      docker(['volume', 'create', NAME]);
      writeBusyProject(shop, {
        name: NAME,
        port: await freePort(),
        leftOutPort: await freePort(),
        bridge: inspect('bridge', 'network').IPAM.Config[0].Subnet.replace(/0\/.*/, '1'),
        hasPreStart: specifiedKeys().includes('service.pre_start'),
      });
      docker([...own, 'up', '--detach', '--build']);
      await until(() => docker(['logs', `${NAME}-api-1`]).includes('view'), { everyMs: 250 });
      // Every way leads to the original's data, unless a run prevents that.
      expect(order(`${NAME}-api-1`)).toContain('true');
      await until(() => docker(['logs', `${NAME}-db`]).includes('/udp'), { everyMs: 250 });
      expect(waysIn(docker([...own, 'logs']))).toEqual([...WAYS, 'left-out', 'udp'].sort());
      // A run has to build another image, and must not create the folder again.
      fs.appendFileSync(join(shop, 'programs/Dockerfile'), 'LABEL edited=yes\n');
      fs.rmdirSync(join(shop, 'missing'));
      // Only Docker knows from now on that the original has this port.
      const file = JSON.parse(fs.readFileSync(join(shop, 'compose.yaml'), 'utf8'));
      file.services.grafana.ports = [];
      fs.writeFileSync(join(shop, 'compose.yaml'), JSON.stringify(file));
      before = original();
    });

    afterEach(async () => {
      delete playground.environment.PATH;
      await playground.run('down', '--all');
    });

    afterAll(async () => {
      works(...own, 'down', '--volumes', '--timeout', '0');
      works('network', 'rm', NAME);
      works('volume', 'rm', NAME);
      works('rmi', `${NAME}-api:stable`, `${NAME}-api`, NAME);
      await playground.remove();
    });

    test('changes nothing of the original, and sees what the original sees', async () => {
      const { code, stdout, stderr } = await playground.runScenario(...scenario('load'));
      expectNothingLeft(stderr);
      expect(stdout + stderr).toContain('✔ PASS');
      expect(code).toBe(0);
      expect(waysIn(logOf('db'))).toEqual([...WAYS, 'udp']);
      expect(logOf('api')).toContain(/view .*/.exec(docker(['logs', `${NAME}-api-1`]))![0]);
      const said = stderr.replaceAll(/\s+/g, ' ');
      expect(said).toContain('is redirected to the copy of db');
      expect(said).toContain('does not start grafana, so the connection is reset');
    });

    test('has the settings of the original, and restarts as Compose does', async () => {
      const run = playground.start('run', ...scenario('restart'));
      await run.says('running for', RUN_MS);
      // The original mounts the run directory, so the copies of its files lie elsewhere.
      expect(fs.readdirSync(join(playground.runDirectory, 'compose'))).not.toContain('files');
      expect(settingsOf(`${copyIn(run.said)}-api-1`)).toEqual(settingsOf(`${NAME}-api-1`));
      expect(original()).toEqual(before);
      await run.ended;
      expect(playground.record().faults[0]!.deviation).toMatch(/within 1 s of SIGTERM.*`stop_grace_period`/);
      expect(logOf('api-replica-2').match(/(?<=hook )\w+/g)).toEqual(['post_start', 'pre_stop', 'post_start']);
      expectNothingLeft(run.said);
    });

    test('stays apart after Gameday was killed, and the original keeps its own ways', async () => {
      const run = playground.start('run', ...scenario('restart'));
      await run.says('running for', RUN_MS);
      run.signal('SIGKILL');
      await run.ended;
      await until(() => docker(['ps', '--quiet', '--filter', `name=${copyIn(run.said)}-gateway`]) === '', {
        everyMs: 250,
      });
      expect(order(`${copyIn(run.said)}-api-1`)).toContain('false');
      expect(original()).toEqual(before);
      fs.truncateSync(join(shop, 'pg/rows'));
      order(`${NAME}-api-1`);
      await until(() => fs.readFileSync(join(shop, 'pg/rows'), 'utf8').match(/udp|gateway/g)?.length === 2);
      before = original();
      await playground.run('down', '--all');
      expectNothingLeft(run.said);
    });

    test('is refused if it cannot be sealed', async () => {
      const real = execFileSync('sh', ['-c', 'command -v docker'], { env: process.env, encoding: 'utf8' }).trim();
      const script = `#!/bin/bash\nexec ${real} "\${@/NET_ADMIN/CHOWN}"`;
      fs.writeFileSync(join(playground.directory, 'docker'), script, { mode: 0o755 });
      playground.environment.PATH = `${playground.directory}:${process.env.PATH}`;
      const { code, stdout, stderr } = await playground.run('run', ...scenario('load'));
      expect((stdout + stderr).replaceAll(/\s+/g, ' ')).toMatch(/gateway.*not permitted.*NET_ADMIN/);
      expect(code).toBe(4);
      expectNothingLeft(stderr);
    });

    test('is refused if a build names a port of the original', async () => {
      const { PORT } = JSON.parse(fs.readFileSync(join(shop, 'compose.yaml'), 'utf8')).services.api.environment;
      const build = { dockerfile: 'migrates', network: 'host', args: { DATABASE_URL: `postgres://localhost:${PORT}` } };
      fs.writeFileSync(join(shop, 'compose.override.yaml'), JSON.stringify({ services: { api: { build } } }));
      const { code, stdout, stderr } = await playground.run('run', ...scenario('load'));
      fs.rmSync(join(shop, 'compose.override.yaml'));
      expect((stdout + stderr).replaceAll(/\s+/g, ' ')).toContain(`the build of api can reach it at localhost:${PORT}`);
      expect(code).toBe(4);
    });

    test('does not pass if its gateway ends', async () => {
      const run = playground.start('run', ...scenario('restart'));
      await run.says('running for', RUN_MS);
      const listed = (label: string) => docker(['ps', '--quiet', '--filter', `label=${label}=${copyIn(run.said)}`]);
      docker(['kill', listed('gameday.helper').trim()]);
      expect((await run.ended).code).not.toBe(0);
      expect(playground.record().inconclusive.join()).toContain("the copy's gateway exited");
    });
  });
});
