// @needs prometheus

/** A user's manifest can have what Gameday's own systems have: commands, a view for `watch`, and a model for the simulator. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { Homes } from '../../testing/bare/home.ts';
import { Playground, portForUp, root } from '../../testing/cli.ts';

const playground = new Playground();
const homes = new Homes();
const system = homes.with(
  'home',
  `commands: {
    greet: async () => ({
      declare: (command, host) =>
        command.argument('<name>').action((name) => {
          console.log('hello ' + name);
          host.done(3);
        }),
    }),
    broken: async () => ({}),
    status: () => Promise.reject(new Error('loaded')),
  },
  watch: (urls) => async () => ({
    sections: [],
    columns: [],
    nodes: [],
    events: [{ text: 'polled' }],
    line: urls.length + ' nodes are well',
  }),
  checkers: { model: 'register', async *readAll() {}, state: async () => ({ appliedIndex: 0, hash: '' }) },
  model: async () => (await import('./model.ts')).model`,
);

// Every write takes 2 ms of virtual time, and reaches all nodes.
writeFileSync(
  join(dirname(system), 'model.ts'),
  `const none = { count: 0, p50: NaN, p95: NaN };
  export const model = {
    scripts: ['steady.ts'],
    misbehaviours: [],
    parts: [],
    startUs: 1000,
    refusal: () => undefined,
    memoryBytes: () => 0,
    create({ machines }) {
      const entries = [];
      const process = (_, index) => ({
        start() {},
        crash() {},
        obey() {},
        isReady: () => true,
        gauges: () => ({ bare_leading: index === 0 ? 1 : 0 }),
        progress: () => entries.length,
        state: () => ({ appliedIndex: entries.length, hash: 'same' }),
        entries: () => entries,
      });
      const iterate = (onEnd) =>
        machines.after(2000, () => {
          entries.push({ key: 'k' + entries.length, value: 'v' });
          onEnd(true, [{ ...entries.at(-1), node: 0 }]);
        });
      return {
        processes: Array.from({ length: machines.count }, process),
        clients: { counts: {}, iterate },
        metrics: { exposition: async () => ({ body: '' }) },
        unmodelled: /^http_/,
        acceptedShare: () => NaN,
        figures: () => ({ accepted: none, confirmed: none, final: none, terms: {}, vertices: 0, memoryBytesMax: 0, storedBytes: 0 }),
      };
    },
  };`,
);

afterAll(async () => {
  await playground.remove();
  homes.remove();
}, 60_000);

function inHome(...words: string[]) {
  const env = { ...process.env, GAMEDAY_DIRECTORY: playground.directory };
  const options = { cwd: dirname(system), env, encoding: 'utf8' } as const;
  return spawnSync(process.execPath, [join(root, 'bin/gameday.mjs'), ...words], options);
}

test("a manifest's command runs in its home, and elsewhere with --system", async () => {
  expect(inHome('greet', 'Ada')).toMatchObject({ status: 3, stdout: 'hello Ada\n' });
  expect(await playground.run('greet', 'Bo', '--system', system)).toMatchObject({ code: 3, stdout: 'hello Bo\n' });
  expect(inHome('gret')).toMatchObject({ status: 2, stderr: expect.stringContaining('Did you mean greet?') });
});

test.each([
  ['stauts', 'Did you mean status?'],
  ['help help', 'Usage: gameday'],
])('gameday %s does not run a system.ts without commands', (line, text) => {
  const cwd = dirname(
    homes.file(`unrelated-${line.length}`, "throw new Error('system.ts ran');\nexport default {};\n"),
  );
  const ended = spawnSync(process.execPath, [join(root, 'bin/gameday.mjs'), ...line.split(' ')], {
    cwd,
    encoding: 'utf8',
  });
  expect(ended.stdout + ended.stderr).toContain(text);
  expect(ended.stderr).not.toContain('system.ts ran');
});

test('a command without `declare` is a mistake in the manifest', () => {
  expect(inHome('broken')).toMatchObject({ status: 2, stderr: expect.stringContaining('`commands.broken` has to') });
});

test("Gameday's own command takes precedence", () => {
  expect(inHome('status')).toMatchObject({ status: 0, stdout: expect.stringContaining('bare is not running') });
});

test("watch shows the manifest's view", async () => {
  expect(await playground.run('up', '--system', system, '--port', String(portForUp()))).toMatchObject({ code: 0 });
  const watch = playground.start('watch', '--system', system);
  await watch.says('2 nodes are well').finally(() => watch.signal('SIGINT'));
  expect(await watch.ended).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/Z {2}\* polled\n\S+Z {2}2 nodes/),
  });
}, 90_000);

test("the simulator runs the manifest's model", async () => {
  const scenario = join(dirname(system), 'scenarios/simulated.yaml');
  const load = '{ script: steady.ts, rate: 20/s, duration: 30s }';
  writeFileSync(scenario, `version: 2\nid: simulated\ntitle: Simulated\nsystem: bare\nload: ${load}\n`);
  const ended = await playground.run('run', scenario, '--system', system, '--backend', 'simulator');
  expect(ended).toMatchObject({ code: 0, stderr: expect.stringContaining('600 acknowledged writes: none lost') });
  expect(playground.record().simulated).toContain('Simulated in virtual time');
}, 180_000);
