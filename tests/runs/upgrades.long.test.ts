// @needs quiet-machine
/** Upgrades of a user's system with several groups, from the command line. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { Playground, root } from '../../orchestrator/testing/cli.ts';

const SYSTEM = ['--system', join(root, 'orchestrator/testing/versions/system.ts')];
const RUN_MS = 300_000;

let playground: Playground;
beforeEach(() => {
  playground = new Playground();
});
afterEach(() => playground.remove());

const inRun = (...path: string[]) => join(playground.runDirectory, ...path);
/** The versions that a node has started with, by its own account. */
const startsOf = (node: string) => readFileSync(inRun('nodes', node, 'state'), 'utf8').trim();

function scenario(seconds: number, ...faults: string[]): string[] {
  const file = join(playground.directory, 'scenario.yaml');
  const load = `load: { workload: set, rate: 10/s, duration: ${seconds}s }\nsettle: 6s`;
  const lines = faults.map((fault) => `  - { ${fault} }\n`).join('');
  writeFileSync(file, `version: 2\nid: own\ntitle: Own\nsystem: versions\n${load}\nfaults:\n${lines}`);
  return [file, ...SYSTEM];
}

test(
  'moves nodes in turn and back to the values of --set, with their files, their sidecars, and the groups that the values affect',
  async () => {
    const run = scenario(
      60,
      'name: canary, at: 1s, upgrade: router:0, to: { version: 1.10 }',
      'name: rest, after: canary, upgrade: all, to: { version: 1.10 }',
      'name: back, after: rest, upgrade: all, to: start',
      'name: agents, after: back, upgrade: all, to: { agent: new, version: 2 }',
    );
    const { code, stdout, stderr } = await playground.runScenario(...run, '--set', 'version=1.8');
    expect([playground.record().verdict?.reasons ?? stdout + stderr, code]).toEqual([[], 0]);
    const { faults } = playground.record();
    expect(faults.map(({ name, upgraded }) => `${name} ${upgraded!.map(({ node }) => node)}`)).toEqual([
      'canary node 1',
      'rest node 0',
      'back node 0',
      'back node 1',
      'agents controller 0',
      'agents controller 1',
      'agents node 0',
      'agents node 1',
    ]);
    for (const [place, { injectedAt }] of faults.slice(1).entries())
      expect(injectedAt).toBeGreaterThan(faults[place]!.recoveredAt!);
    expect(['node_0', 'node_1'].map(startsOf)).toEqual(['1.8 1.10 1.8 2', '1.8 1.10 1.8 2']);
    expect(readdirSync(inRun('nodes/node_0')).filter((name) => name.startsWith('only-in'))).toEqual(['only-in-2']);
    expect(readFileSync(inRun('logs/controller_1.agent.log'), 'utf8')).toBe('old\nnew\n');
    expect(stdout + stderr).toContain('each of controller 0 and controller 1 has different variables');
  },
  RUN_MS,
);

test(
  'a version that cannot be had ends the run before a node starts',
  async () => {
    playground.environment.GOPROXY = 'off';
    const { code, stdout } = await playground.run(
      'run',
      ...scenario(9, 'name: up, at: 1s, upgrade: all, to: { nats: 2.0.99 }'),
    );
    expect(stdout).toMatch(/cannot install go:github.com\/nats-io\/nats-server\/v2@v2\.0\.99: .*\n.*What to do/);
    expect(code).toBe(4);
    expect([playground.record().nodes, existsSync(inRun('nodes/node_0'))]).toEqual([[], false]);
  },
  RUN_MS,
);

test(
  'a version that does not start on the old data stops the roll, and fails the run with its log line',
  async () => {
    const faults = [
      'name: up, at: 1s, upgrade: all, to: { version: broken }',
      'name: back, at: 6s, upgrade: all, to: start',
    ];
    const { code, stdout, stderr } = await playground.run('run', ...scenario(12, ...faults));
    expect(stdout + stderr).toContain(
      'the roll stopped before node 1: node 0 exited with code 7 before it was ready: fatal: the data have the format 1.9',
    );
    expect(code).toBe(1);
    expect(playground.record().faults[1]).toMatchObject({ error: 'the upgrade "up" before it was not finished' });
    expect(startsOf('node_1')).toBe('1.9');
    expect(playground.processes()).toEqual([]);
  },
  RUN_MS,
);

test(
  'an upgrade that changes nothing is no evidence',
  async () => {
    const { code } = await playground.run(
      'run',
      ...scenario(15, 'name: up, at: 1s, upgrade: router, to: { unused: two }'),
    );
    expect(playground.record().verdict!.reasons).toContainEqual(
      expect.stringContaining('node 1 was not upgraded: it runs the same programs, commands and `files` as before'),
    );
    expect(code).toBe(3);
  },
  RUN_MS,
);

test.each([1, 2])(
  'Ctrl-C in the middle, %i times, moves no further node and leaves no process',
  async (times) => {
    const run = playground.start(
      'run',
      ...scenario(200, 'name: up, at: 1s, upgrade: all, to: { version: 2 }, heal_after: 60s'),
    );
    await run.says('up-1: upgrade all', RUN_MS);
    run.signal('SIGINT');
    await run.says('press Ctrl-C again');
    if (times === 2) run.signal('SIGINT');
    const { code } = await run.ended;
    const { verdict, interrupted } = playground.record();
    expect([code, interrupted?.signal]).toEqual([130, 'SIGINT']);
    if (times === 1) expect(verdict!.reasons).toContainEqual(expect.stringContaining('the roll stopped before node 1'));
    expect(startsOf('node_1')).toBe('1.9');
    expect(playground.processes()).toEqual([]);
  },
  RUN_MS,
);
