/** The files of deploy/kubernetes that Gameday's commands write. `REWRITE=1` writes them again. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { commandLine, root } from '../testing/command_line.ts';

const rules = (scenario: string): [string, string] => [
  `monitoring/${scenario.split('/')[0]}/rules.yaml`,
  `rules export --format prometheusrule --scenario ${scenario} --scrape-interval 1s`,
];
const experiment = (name: string, size: string): [string, string] => [
  `experiments/${name}.yaml`,
  `kubernetes export avalanche/scale/CT-004 ${size} --image gameday --seed 1`,
];

test.each([
  ...['kv/leader-kill', 'counter/game-day', 'graph/game-day', 'avalanche/game-day'].map(rules),
  experiment('150', '--nodes 150 --host-nodes 15'),
  experiment('1k', '--nodes 1000'),
  experiment('5k', '--nodes 5000'),
  experiment('10k', '--nodes 10000'),
])('%s is current', async (path, command) => {
  const { code, stdout } = await commandLine(command.split(' '));
  const [file, text] = [join(root, 'deploy/kubernetes', path), `# Made by: gameday ${command}\n${stdout}`];
  expect(code).toBe(0);
  if (process.env.REWRITE) writeFileSync(file, text);
  expect(readFileSync(file, 'utf8')).toBe(text);
});

test('every dashboard becomes a ConfigMap', () => {
  const listed = readFileSync(join(root, 'grafana/kustomization.yaml'), 'utf8').match(/(?<=dashboards\/)\w+\.json/g);
  expect(listed).toEqual(readdirSync(join(root, 'grafana/dashboards')));
});

test('NATS has the version of the containers', () => {
  const [, version] = /NATS_VERSION=(.*)/.exec(readFileSync(join(root, '.env'), 'utf8'))!;
  expect(readFileSync(join(root, 'deploy/kubernetes/systems/counter/nats.yaml'), 'utf8')).toContain(
    `image: nats:${version}-alpine`,
  );
});
