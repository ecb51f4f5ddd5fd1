import { spawnSync } from 'node:child_process';
import { describe, expect, test } from '@jest/globals';
import { commandLine } from './testing/command_line.ts';

const gameday = (...words: string[]) => commandLine(words);

describe('a mistake on the command line is 2, with the nearest name', () => {
  test.each([
    [['rum', 'kv'], "unknown command 'rum'"],
    [['rum', 'kv'], 'Did you mean run?'],
    [['run'], 'name a scenario: `npx gameday list` shows them'],
    [['run', 'kv/smoke', '--sead', '1'], 'Did you mean --seed?'],
    [['run', 'kv/smoke', '--nodes', 'three'], 'Expected a whole number of at least 1.'],
    [['run', 'kv/smoke', '--nodes', 'three'], 'Run "npx gameday run --help" for usage.'],
    [
      ['fault', 'inject', 'kill', 'any', '--for', '5'],
      "option '--for <duration>' argument '5' is invalid. Expected a duration such as 10s",
    ],
    [['fault', 'inject', 'kill', 'any', '--for', '5'], 'Run "npx gameday fault inject --help" for usage.'],
    [['run', 'kv/smoke', '--time-scale', '2'], 'Expected a number above 0 and at most 1.'],
    [['run', 'kv/smoke', '--inconclusive', 'maybe'], 'Allowed choices are fail, warn'],
    [['run', 'kv/smok'], 'did you mean "kv/smoke"?'],
    [['run', 'kv/smoke', '--nodes', '99'], 'scenarios/kv/smoke.yaml:6:8: 99 nodes: kv can have 1 to 7'],
    [['start', 'kw'], 'did you mean "kv"?'],
    [['up', 'kw'], 'unknown system "kw"'],
    [['up', 'kv', '--nodes', '9'], '--nodes 9: kv can have 1 to 7 nodes'],
    [['up', 'kv', '--port', '65530'], 'ports are 1 to 65535'],
    [['open', '--port', '70000'], 'Expected a whole number from 1 to 65535.'],
    [['down'], 'name one system, such as `npx gameday down kv`'],
    [['watch', 'kv'], 'kv is not running: start it with `npx gameday up kv`'],
    [['verify'], 'no system is running: start one with `npx gameday up kv`'],
    [['recheck', 'no-such-run'], 'there is no run "no-such-run"'],
    [['recheck'], 'there are no runs yet'],
    [['open', 'services'], 'is not the directory of a run: it has no run.json'],
    [['report', 'services'], 'is not the directory of a run: it has no run.json'],
    [['completion', 'tcsh'], 'no completion for "tcsh"'],
    [['bench', 'kw'], 'unknown benchmark "kw"'],
    [['bench', 'kv', '--only', 'writes_per_secnd'], 'did you mean "writes_per_second"?'],
    [['bench', 'kv', '--pairs', '0'], 'Expected a whole number of at least 1.'],
    [['bench', 'check', '--pairs', '3'], 'the benchmark check has no option --pairs'],
  ])('%p: %s', async (words, message) => {
    const { code, stderr } = await gameday(...words);
    expect(stderr).toContain(message);
    expect(code).toBe(2);
  });
});

/** Leaves out what `check` says about the machine: a fresh one has no tools, and some scenarios need root. */
const aboutScenarios = (stdout: string) =>
  stdout.replace(/^no promtool yet: .*\n/m, '').replace(/^scenarios\/\w+\/as-root\/.* cannot run here: .*\n/gm, '');

describe('commands that only look', () => {
  test('list', async () => {
    const { code, stdout, stderr } = await gameday('list');
    expect(code).toBe(0);
    expect(stdout).toMatch(/^kv: \d+ scenarios\nscenario +id +load +with --ci +title$/m);
    expect(stdout).toMatch(/^kv\/RS-001 +RS-001 +30s +20s +Flood of creates/m);
    expect(stdout).toMatch(/^avalanche\/scale: \d+ scenarios in virtual time$/m);
    expect(stdout).not.toContain('drills');
    expect(stderr).toMatch(/Add --drills to see \d+ drills, too/);
  });

  test('list --drills --system kv', async () => {
    const { stdout, stderr } = await gameday('list', '--drills', '--system', 'kv');
    expect(stdout.match(/^\S+: \d+ \w+$/gm)).toEqual([
      expect.stringMatching(/^kv: \d+ scenarios/),
      'kv/as-root: 1 scenario',
      expect.stringMatching(/^kv\/drills: \d+ drills/),
    ]);
    expect(stderr).toBe('');
  });

  test('list --json is one document', async () => {
    const { scenarios } = JSON.parse((await gameday('list', '--json')).stdout);
    const found = scenarios.find(({ name }: { name: string }) => name === 'kv/leader-kill');
    expect(found).toMatchObject({ file: 'scenarios/kv/leader-kill.yaml' });
    expect(Object.keys(found)).toEqual(['name', 'file', 'id', 'title', 'system']);
    expect(scenarios).toContainEqual(expect.objectContaining({ name: 'kv/drills/healthy' }));
  });

  test('check: every scenario of the project is right, in full and as ci', async () => {
    const { code, stdout } = await gameday('check');
    expect(aboutScenarios(stdout)).toBe('');
    expect(code).toBe(0);
  });

  test('check: the example is right', async () => {
    const { code, stdout, stderr } = await gameday('check', '--system', 'examples/etcd/system.ts');
    expect([code, aboutScenarios(stdout), stderr]).toEqual([0, '', '14 scenarios checked: 0 errors, 0 warnings\n']);
  });

  test('check of one scenario says nothing about other systems', async () => {
    const { code, stdout, stderr } = await gameday('check', 'scenarios/kv/smoke.yaml');
    expect([code, aboutScenarios(stdout), stderr]).toEqual([0, '', '1 scenario checked: 0 errors, 0 warnings\n']);
  });

  test('status of what is not up', async () => {
    expect((await gameday('status', 'kv')).stdout).toBe('kv is not running: start it with `npx gameday up kv`\n');
  });

  test('help shows examples and commands', async () => {
    const { stdout } = await gameday('run', '--help');
    expect(stdout).toContain('gameday run kv --ci --json > result.json');
    expect((await gameday('--help')).stdout).toMatch(/^ {2}gate /m);
  });

  test.each(['bash', 'zsh', 'fish'])('completion %s knows commands and scenarios', async (shell) => {
    const { stdout } = await gameday('completion', shell);
    expect(stdout).toContain('recheck');
    expect(stdout).toContain('kv/leader-kill');
  });

  let bash: ReturnType<typeof gameday> | undefined;
  test.each([
    ['run', '', ['all', 'kv', 'kv/smoke', '--seed'], ['bash']],
    ['run', 'kv/l', ['kv/leader-kill', 'kv/leader-pause'], ['kv/smoke']],
    ['up', '', ['kv', '--port'], ['kv/smoke']],
    ['completion', '', ['bash', 'zsh', 'fish'], ['kv']],
    ['open', '', ['--port'], ['kv']],
    ['run', 'RS-', ['RS-001', 'RS-005'], ['kv/RS-001']],
    ['drill', 'KvDi', ['KvDiskFull', 'KvDiverged'], ['KvNoLeader']],
    ['explain', 'KvDi', ['KvDiskFull'], ['KvNoLeader']],
    ['bench', '', ['check', 'kv'], ['storm']],
  ])('bash completes `gameday %s %s`', async (command, word, some, none) => {
    bash ??= gameday('completion', 'bash');
    const { stdout } = await bash;
    const ask = `${stdout}\nCOMP_WORDS=(gameday ${command} "${word}") COMP_CWORD=2\n_gameday\nprintf '%s\\n' "\${COMPREPLY[@]}"`;
    const answers = spawnSync('bash', ['-c', ask], { encoding: 'utf8' }).stdout.trim().split('\n');
    expect(answers).toEqual(expect.arrayContaining(some));
    for (const other of none) expect(answers).not.toContain(other);
  });
});

test('drills of a home that has none prove nothing', async () => {
  const { code, stderr } = await gameday('drill', '--all', '--system', 'orchestrator/testing/bare/system.ts');
  expect({ code, stderr }).toEqual({ code: 3, stderr: expect.stringContaining('no alert has a drill here') });
});
