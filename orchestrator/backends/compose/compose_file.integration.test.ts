// @needs promtool

/** What can be checked of docker-compose.scale-test.yml without a daemon. */

import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { parse } from 'yaml';
import { testWith } from '../../../basics/testing/needs.ts';
import { catalogue } from '../../../tools/catalogue.ts';
import { obtain } from '../../../tools/obtain.ts';
import { LABELLED_FILE } from '../../inputs/compose/labels.ts';
import { root } from '../../testing/cli.ts';

type Service = {
  image: string;
  build?: unknown;
  pull_policy?: string;
  depends_on?: Record<string, { condition: string }>;
  mem_limit?: string;
  ports?: string[];
  volumes?: string[];
  labels: Record<string, string>;
  environment: Record<string, string>;
};
const read = (file: string) => readFileSync(join(root, file), 'utf8');
const services: Record<string, Service> = parse(read(LABELLED_FILE), { merge: true, maxAliasCount: -1 }).services;
const SYSTEMS = ['kv', 'counter', 'graph', 'avalanche'];
const options = { cwd: root, env: process.env, encoding: 'utf8' } as const;

const hasCompose = spawnSync('docker', ['compose', 'version'], options).status === 0;

testWith('compose', hasCompose).each([...SYSTEMS, 'all'])('docker compose config takes the profile %s', (profile) => {
  const names = execFileSync(
    'docker',
    ['compose', '-f', LABELLED_FILE, '--profile', profile, 'config', '--services'],
    options,
  ).split('\n');
  expect(names).toEqual(expect.arrayContaining(['prometheus', 'alertmanager', 'grafana', 'collector', 'jaeger']));
  expect(names.filter((name) => name.startsWith('k6-'))).toHaveLength(profile === 'all' ? SYSTEMS.length : 1);
});

test('each service has a limit, publishes on loopback only, and mounts files that exist', () => {
  for (const [name, { mem_limit, ports = [], volumes = [] }] of Object.entries(services)) {
    const open = ports.filter((port) => !port.startsWith('127.0.0.1:'));
    const lost = volumes.filter((volume) => volume.startsWith('./') && !existsSync(join(root, volume.split(':')[0]!)));
    expect({ name, mem_limit, open, lost }).toEqual({ name, mem_limit: expect.any(String), open: [], lost: [] });
  }
});

test('one service builds the image, and the others that run it wait for it and pull nothing', () => {
  expect(Object.keys(services).filter((name) => services[name]!.build)).toEqual(['image']);
  const users = Object.entries(services).filter(([, { image, build }]) => image === services.image!.image && !build);
  expect(users.length).toBeGreaterThan(10);
  for (const [name, { depends_on, pull_policy }] of users)
    expect([name, depends_on?.image?.condition, pull_policy]).toEqual([
      name,
      'service_completed_successfully',
      'never',
    ]);
});

test('Grafana installs no plugins on its read-only root', () => {
  expect(services.grafana!.environment.GF_PLUGINS_PREINSTALL_DISABLED).toBe('true');
});

test.each(SYSTEMS)('Prometheus and k6 know all nodes of %s', (system) => {
  const nodes = Object.keys(services).filter(
    (name) => services[name]!.labels['gameday.system'] === system && services[name]!.labels['gameday.node'],
  );
  const port = services[nodes[0]!]!.environment.HEALTH_PORT;
  expect(read('deploy/prometheus/start.sh')).toContain(`watch_system ${system} ${port} ${nodes.join(' ')} &`);
  const { targets } = JSON.parse(services[`k6-${system}`]!.environment.GAMEDAY_LOAD!.replaceAll(/\$\{\w+\}/g, '1'));
  expect(targets).toEqual(nodes.map((name) => `http://${name}:${port}`));
});

test('the images have the versions of the tools', () => {
  for (const { name, version } of catalogue.filter(
    (each) => !['toxiproxy', 'etcd', 'micromamba', 'rocksdb'].includes(each.name),
  ))
    expect(read('.env')).toContain(`\n${name.toUpperCase()}_VERSION=${version}\n`);
});

test('Grafana gets the variables of its provisioning, and exemplars lead to the trace store', () => {
  const files = ['datasources/prometheus', 'datasources/jaeger', 'dashboards/gameday'].map((name) =>
    read(`grafana/provisioning/${name}.yml`),
  );
  for (const [, variable] of files.join().matchAll(/\$\{(\w+)\}/g))
    expect(services.grafana!.environment).toHaveProperty(variable!);
  const [prometheus, jaeger] = files.map((text) => parse(text).datasources?.[0]);
  expect(prometheus.jsonData.exemplarTraceIdDestinations).toEqual([{ name: 'trace_id', datasourceUid: jaeger.uid }]);
});

test('promtool takes the configuration of its Prometheus', async () => {
  const promtool = (await obtain(['promtool'], {})).get('promtool')!.path;
  expect(execFileSync(promtool, ['check', 'config', 'deploy/prometheus/prometheus.yml'], options)).toContain('SUCCESS');
});
