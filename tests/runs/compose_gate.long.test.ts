// @needs time

/** The gate on a Compose project, as `init` leaves it. The API waits instead of working, so the figures hold on a busy machine. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from '@jest/globals';
import { describeWith, testWith } from '../../basics/testing/needs.ts';
import { Project } from '../../orchestrator/gate/testing/project.ts';
import { importStandIn } from '../examples/testing/stand_in_images.ts';

const IMAGE = `gate-test-${process.pid}`;
const GATE_MS = 600_000;
const docker = (...words: string[]) => execFileSync('docker', words, { env: process.env, encoding: 'utf8' }).trim();
const succeeds = (command: string) => spawnSync('sh', ['-c', command], { env: process.env }).status === 0;

/** Each file in `migrations` costs `/orders` one more query. */
const SERVER = `const each = require('node:fs').readdirSync('/migrations').length;
let queries = 0;
require('node:http').createServer(({ url }, response) => {
  if (url === '/metrics') return response.end('db_queries_total{route="/orders/:id"} ' + queries + '\\n');
  if (url.startsWith('/orders')) queries += each;
  setTimeout(() => response.end(), url.startsWith('/orders') ? 40 * each : 100);
}).listen(process.env.PORT);`;

const dockerfile = (step = '') => ({
  'api/Dockerfile': `FROM ${IMAGE}\nLABEL test=${IMAGE}\nCOPY server.cjs /\n${step}`,
});

function compose(api: object = {}, others: object = {}) {
  const usual = {
    build: 'api',
    command: ['node', '/server.cjs'],
    env_file: ['.env', '../shared.env'],
    ports: ['127.0.0.1:8080:3000'],
    volumes: ['./migrations:/migrations:ro'],
  };
  return { 'compose.yaml': JSON.stringify({ services: { api: { ...usual, ...api }, ...others } }) };
}

const FILES = {
  ...compose(),
  ...dockerfile(),
  '.gitignore': '.env',
  '.env': 'PORT=3000',
  '../shared.env': 'TEAM=shop',
  'api/server.cjs': SERVER,
  'migrations/1.sql': '',
  'prometheus.yml': "scrape_configs: [{ job_name: api, static_configs: [{ targets: ['api:3000'] }] }]",
  'load.js': `import { sleep } from 'k6';
    import http from 'k6/http';
    export const options = { vus: 2, duration: '20s' };
    export default () => { http.get('http://localhost:8080/'); http.get('http://localhost:8080/orders/' + __VU); sleep(0.1); };`,
};

describeWith('docker', succeeds('docker compose version && docker ps'))('a Compose project', () => {
  let project: Project;
  let temporary: string;

  function start(...words: string[]) {
    return project.start(
      'gate',
      '--system',
      join(project.repository, 'system.ts'),
      '--base',
      'main',
      '--pairs',
      '2',
      ...words,
    );
  }

  function commit(files: Record<string, string>): void {
    project.write(files);
    project.commit('Change');
  }

  function withImageParameter() {
    const fields = `parameters: { image: '${IMAGE}' }, compose: { images: ({ image }) => ({ api: image }),`;
    return { 'system.ts': readFileSync(join(project.repository, 'system.ts'), 'utf8').replace('compose: {', fields) };
  }

  async function expectError(pattern: RegExp): Promise<void> {
    expect(await start().ended).toMatchObject({ code: 4, stdout: expect.stringMatching(pattern) });
  }

  const containers = () =>
    [`ancestor=${IMAGE}`, `label=test=${IMAGE}`].map((filter) => docker('ps', '-aq', '--filter', filter)).join('');

  beforeAll(() =>
    importStandIn(IMAGE, {
      programs: { [process.execPath]: '/usr/bin/node' },
      files: { '/server.cjs': SERVER },
      changes: [],
    }),
  );
  afterAll(() => void docker('rmi', IMAGE));

  beforeEach(async () => {
    project = new Project(FILES);
    temporary = join(project.directory, 'tmp');
    mkdirSync(temporary);
    expect(await project.run('init', project.repository)).toMatchObject({ code: 0 });
    project.environment.TMPDIR = temporary;
  });

  afterEach(async () => {
    const checkouts = readdirSync(temporary).filter((name) => name.startsWith('gameday-'));
    const images = docker('images', '--filter', `label=test=${IMAGE}`, '--format', '{{.Repository}} {{.ID}}');
    const left = { checkouts, images, containers: containers(), processes: project.processes() };
    await project.remove();
    expect(left).toEqual({ checkouts: [], images: '', containers: '', processes: [] });
  });

  test(
    'a new migration that slows one route fails, with its counter, beside a service that only the head has',
    async () => {
      const spare = { image: IMAGE, command: ['node', '-e', 'setInterval(() => {}, 1e6)'] };
      project.write({ 'migrations/2.sql': '', 'migrations/3.sql': '', ...compose({}, { spare }) });
      const { exitCode, record } = JSON.parse((await start('--json').ended).stdout);
      expect({ exitCode, ...record.systems[0] }).toMatchObject({
        exitCode: 1,
        reason: expect.stringMatching(
          /GET \/orders\/# is \S+ times slower.*db_queries_total went from 1 to 3 for each GET/,
        ),
        differences: ['api: mounts migrations/2.sql and migrations/3.sql', 'spare: only the head has it'],
      });
      const some = expect.any(Number);
      expect(record.systems[0].rounds[0].head[0]).toMatchObject({
        bytes: some,
        ready: some,
        parts: { memory: { api: some, spare: some } },
      });
    },
    GATE_MS,
  );

  test(
    'two values of a parameter compare two images',
    async () => {
      const slow = `${IMAGE}-slow`;
      importStandIn(slow, {
        programs: { [process.execPath]: '/usr/bin/node' },
        files: { '/server.cjs': SERVER.replace('40 * each', '120 * each') },
        changes: [],
      });
      try {
        project.write(withImageParameter());
        const { stdout } = await start('--json', '--base', `image=${IMAGE}`, '--head', `image=${slow}`).ended;
        const { exitCode, record } = JSON.parse(stdout);
        expect({ exitCode, ...record.systems[0] }).toMatchObject({
          exitCode: 1,
          reason: expect.stringMatching(/GET \/orders\/# is \S+ times slower/),
          differences: [expect.stringMatching(new RegExp(`^api: .*${slow}`))],
        });
      } finally {
        docker('rmi', slow);
      }
    },
    GATE_MS,
  );

  test.each([
    ['the Compose file', () => compose({ build: undefined, image: IMAGE })],
    ['the manifest', () => withImageParameter()],
  ])(
    'an image that neither side builds is no comparison, if %s names it',
    async (_, files) => {
      commit(files());
      project.write({ 'api/server.cjs': `${SERVER}\n` });
      const text = `both sides ran the image ${IMAGE}, which neither builds, so the change to api/server.cjs was not measured`;
      expect(await start().ended).toMatchObject({ code: 3, stdout: expect.stringContaining(text) });
    },
    GATE_MS,
  );

  test(
    'a proxy that answers by itself is no comparison',
    async () => {
      const { services } = JSON.parse(compose()['compose.yaml']);
      const proxy = { ...services.api, depends_on: ['api'] };
      commit(compose({ ports: [], expose: ['3000'] }, { proxy }));
      project.write({ 'api/server.cjs': `${SERVER}\n` });
      const { exitCode, record } = JSON.parse((await start('--json').ended).stdout);
      expect(record.systems[0].doubts).toEqual([expect.stringMatching(/^hardly any load reached api/)]);
      expect(exitCode).toBe(3);
    },
    GATE_MS,
  );

  test(
    'a running stack gets no request from a new script, under any name and on any port',
    async () => {
      commit(compose({ build: undefined, image: IMAGE, ports: ['127.0.0.1::3000'] }));
      const mine = (...words: string[]) =>
        docker('compose', '--project-directory', project.repository, '--project-name', IMAGE, ...words);
      mine('up', '--detach');
      try {
        const url = `http://${mine('port', 'api', '3000')}`;
        project.write({
          'load.js': `const http = require('k6/http');
          module.exports.options = { vus: 2, duration: '20s' };
          module.exports.default = () => { http.get(__ENV.API_URL + '/'); http.get('${url}/orders/1'); };`,
        });
        const gate = start();
        await gate.says('pair 1', GATE_MS);
        gate.signal('SIGKILL');
        await gate.ended;
        await project.run('down', '--all');
        expect(await (await fetch(`${url}/metrics`)).text()).toMatch(/} 0\n/);
      } finally {
        mine('down', '--timeout', '0');
      }
    },
    GATE_MS,
  );

  test('an image that does not exist is named', async () => {
    project.write(compose({}, { cache: { image: `${IMAGE}-missing`, pull_policy: 'never' } }));
    await expectError(/the head does not start.*-missing.*add `build` to its service/s);
  });

  test('a base that does not build is named with the output of its build', async () => {
    commit(dockerfile('RUN echo no compiler >&2; exit 1'));
    project.write(dockerfile());
    await expectError(/the base does not build.*no compiler.*Pass a newer commit/s);
  });

  test('a base without a Compose file is named', async () => {
    project.git('rm', '--cached', 'compose.yaml');
    project.git('commit', '--message', 'Without Compose');
    await expectError(/the base, main .*it has no compose\.yaml\n {2}Pass a newer commit/);
  });

  test('a base without the tested service is named', async () => {
    project.write({ 'compose.yaml': JSON.stringify({ services: { web: { image: IMAGE } } }) });
    project.git('commit', '--all', '--message', 'Under another name');
    project.write(compose());
    await expectError(/the base cannot be started: the Compose file has no service "api": it has web/);
  });

  testWith('root', process.getuid?.() === 0 && succeeds('unshare --mount true'))('a full disk is named', async () => {
    project.write({ large: 'x'.repeat(2 ** 24) });
    execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=12m', 'tmpfs', temporary]);
    try {
      await expectError(/A disk is full.*TMPDIR/);
      expect(readdirSync(temporary).join()).not.toContain('gameday-');
    } finally {
      execFileSync('umount', [temporary]);
    }
  });

  test('Ctrl-C during a build ends it', async () => {
    project.write(dockerfile('RUN node -e "console.log(6 * 7111); setTimeout(() => {}, 200_000)"'));
    const gate = start();
    await gate.says('head: building');
    while (!succeeds(`grep -rq 42666 '${project.directory}'/gates/*/logs`)) await delay(100);
    gate.signal('SIGINT');
    expect(await gate.ended).toMatchObject({ code: 130, stdout: expect.stringContaining('interrupted by SIGINT') });
  });

  test(
    '`down --all` removes what a killed gate has left',
    async () => {
      const gate = start();
      await gate.says('each trial', GATE_MS);
      gate.signal('SIGKILL');
      await gate.ended;
      expect(containers()).not.toBe('');
      expect((await project.run('down', '--all')).code).toBe(0);
    },
    GATE_MS,
  );
});
