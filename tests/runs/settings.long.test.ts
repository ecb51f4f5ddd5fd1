// @needs quiet-machine

/** Parameters, programs and a fault that is never healed, in whole runs of a small system. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { until } from '../../basics/until.ts';
import { Homes } from '../../orchestrator/testing/bare/home.ts';
import { Playground, portForUp } from '../../orchestrator/testing/cli.ts';

const homes = new Homes();
const playground = new Playground();
afterAll(async () => {
  await playground.remove();
  homes.remove();
});

const bin = join(homes.directory, 'bin');
mkdirSync(bin);
writeFileSync(
  join(bin, 'bare-node'),
  `#!/bin/sh\n[ "$1" != --version ] || exec echo bare-node 4.5.6\nexec "${process.execPath}" "$@"\n`,
  { mode: 0o755 },
);
playground.environment.PATH = `${bin}${delimiter}${process.env.PATH}`;

/** Its nodes say that they have the version in the parameter `release`. */
const manifest = homes.with(
  'settings',
  `nodes: { default: 3, min: 1, max: 3 },
  parameters: { release: '1.2.0' },
  programs: ['bare-node'],
  start(node, plan) {
    const command = base.start(node, plan);
    const environment = { ...command.environment, BARE_VERSION: plan.parameters.release };
    return { ...command, command: 'bare-node', environment };
  }`,
);

function scenario(name: string, rest: string): string {
  const file = join(dirname(manifest), `scenarios/${name}.yaml`);
  writeFileSync(file, `version: 1\nid: ${name}\ntitle: A test\nsystem: bare\n${rest}`);
  return file;
}

test('a node that stays dead is excused, and the run tells its settings', async () => {
  // These clients do not fail over, so they avoid the node that dies.
  const scripts = join(dirname(manifest), 'loadtests');
  writeFileSync(
    join(scripts, 'two.ts'),
    readFileSync(join(scripts, 'steady.ts'), 'utf8').replace('targets.length', '2'),
  );
  const file = scenario(
    'dead',
    `load: { script: two.ts, rate: 10/s, duration: 20s }
faults: [{ name: dies, at: 1s, kill: 'node:2', heal_after: never }]
criteria:
  - { alert: BareManyLeaders, expect: silent }
  - { alert: TargetMissing, expect: silent }
  - { alert: ClusterNodeDown, expect: silent, outside: faults }`,
  );
  const { code, stdout, stderr } = await playground.runScenario(file, '--system', manifest, '--set', 'release=1.2.7');
  const { release, programs, faults, verdict } = playground.record();
  expect({ code, reasons: verdict?.reasons }).toEqual({ code: 0, reasons: [] });
  expect(release).toBe('1.2.7');
  expect(programs).toMatchObject([{ name: 'bare-node', version: '4.5.6' }]);
  expect(faults).toMatchObject([{ lost: [2], healthAfter: '2/2' }]);
  expect(verdict!.criteria.find(({ alert }) => alert === 'ClusterNodeDown')!.firing).not.toEqual([]);
  expect(stderr).toContain('parameters release=1.2.7');
  expect(stdout).toMatch(/^repeat .* --set release=1\.2\.7$/m);
  for (const report of ['report.html', 'report.md'])
    expect(readFileSync(join(playground.runDirectory, report), 'utf8')).toMatch(/bare-node 4\.5\.6.*release=1\.2\.7/);
  expect(playground.processes()).toEqual([]);
}, 600_000);

test('a resumed run starts a node with the parameters of the killed one', async () => {
  const file = scenario(
    'resumed',
    `load: { script: steady.ts, rate: 10/s, duration: 15s }
faults: [{ name: dies, at: 1s, kill: 'node:1', heal_after: 12s }]
criteria: [{ alert: BareManyLeaders, expect: silent }]`,
  );
  const first = playground.start('run', file, '--system', manifest, '--set', 'release=1.2.8');
  await first.says('dies: kill', 300_000);
  first.signal('SIGKILL');
  await first.ended;
  const resumed = playground.start('resume');
  await resumed.says('running for', 300_000);
  const version = await fetch(`${playground.record().nodes[1]!.url}/version`).then((answer) => answer.text());
  resumed.signal('SIGINT');
  await resumed.ended;
  expect(version).toBe('1.2.8');
}, 600_000);

test('a standing cluster keeps its parameters, and its data refuse others', async () => {
  const port = portForUp();
  const up = (...flags: string[]) => playground.run('up', '--system', manifest, '--port', String(port), ...flags);
  expect(await up('--set', 'release=1.2.9')).toMatchObject({ code: 0 });
  expect(await playground.run('fault', 'inject', 'kill', 'node:0', '--for', '1s', '--system', manifest)).toMatchObject({
    code: 0,
  });
  const version = await until(() =>
    fetch(`http://127.0.0.1:${port}/version`).then(
      (answer) => answer.text(),
      () => '',
    ),
  );
  expect(version).toBe('1.2.9');
  await playground.run('down', '--system', manifest);
  expect(await up()).toMatchObject({ code: 4, stderr: expect.stringContaining('pass `--set release=1.2.9`') });
}, 600_000);
