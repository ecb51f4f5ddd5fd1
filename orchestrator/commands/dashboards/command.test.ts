import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { parse, parseAllDocuments } from 'yaml';
import { forgetSecrets, knownSecrets } from '../../../basics/secrets/mask.ts';
import { folderForEachTest } from '../../../basics/testing/folders.ts';
import { configMaps } from '../../programs/grafana/config_maps.ts';
import { commandLine, root } from '../testing/command_line.ts';

const folder = folderForEachTest();

const exported = (...words: string[]) => commandLine(['dashboards', 'export', ...words], { workingDirectory: folder });
const objectsIn = (yaml: string) => parseAllDocuments(yaml).map((document) => document.toJS());

test('the files of a system are the shared dashboards and its own, and no data source', async () => {
  expect(await exported('--system', 'kv', '--output', 'out', '--datasource', 'team')).toMatchObject({
    code: 0,
    stdout: '',
  });
  const names = ['cluster', 'faults', 'kv', 'overview', 'regression', 'requests', 'soak', 'traces'];
  expect(readdirSync(join(folder, 'out'))).toEqual(names.map((name) => `gameday-${name}.json`));
  const { panels, templating } = JSON.parse(readFileSync(join(folder, 'out/gameday-kv.json'), 'utf8'));
  expect(panels).toEqual(JSON.parse(readFileSync(join(root, 'grafana/dashboards/kv.json'), 'utf8')).panels);
  expect(templating.list[0]).toMatchObject({ type: 'datasource', current: { value: 'team' } });
});

test("in the folder of a manifest, the export has that system's dashboard", async () => {
  const workingDirectory = join(root, 'examples/etcd');
  const { stdout } = await commandLine(['dashboards', 'export', '--format', 'configmaps'], { workingDirectory });
  const keys = objectsIn(stdout).flatMap(({ data }) => Object.keys(data));
  expect(keys).toEqual(expect.arrayContaining(['gameday-overview.json', 'gameday-etcd.json']));
  expect(keys).not.toContain('gameday-kv.json');
});

test('a name that is also a password stays in the export', async () => {
  knownSecrets().add('DB_PASSWORD', 'checkout');
  const words = ['--format', 'configmaps', '--label', 'team=checkout'];
  const { stdout } = await exported(...words).finally(forgetSecrets);
  expect(stdout).toContain('team: checkout');
});

test('without a system, the ConfigMaps are those of the kustomization, and `kubectl apply` can take each', async () => {
  const maps = objectsIn((await exported('--format', 'configmaps')).stdout);
  const { configMapGenerator, generatorOptions } = parse(
    readFileSync(join(root, 'grafana/kustomization.yaml'), 'utf8'),
  );
  const { labels } = generatorOptions;
  expect(maps.map(({ metadata }) => metadata)).toEqual(
    configMapGenerator.map(({ name }: { name: string }) => ({ name, labels })),
  );
  for (const [place, map] of maps.entries()) {
    const [[key, text]] = Object.entries(map.data) as [[string, string]];
    expect(key).toBe(`${JSON.parse(text).uid}.json`);
    expect(configMapGenerator[place].files[0].split('=')[0]).toBe(key);
    expect(JSON.stringify(map).length).toBeLessThan(256 * 1024);
  }
});

test('uids that Kubernetes does not allow give names that differ, and labels replace the usual one', () => {
  const dashboards = ['My_Shop', 'my-shop', 'MY-SHOP', 'overview', 'gameday-overview'].map((uid) => ({
    uid,
    title: uid,
    panels: [],
  }));
  const maps = configMaps(dashboards, ['team=a=b']) as { metadata: { name: string; labels: object } }[];
  const names = maps.map(({ metadata }) => metadata.name);
  expect(new Set(names).size).toBe(5);
  for (const name of names) expect(name).toMatch(/^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/);
  expect(maps[0]?.metadata.labels).toEqual({ team: 'a=b' });
});

test.each([
  [[], 'name a folder for the files with --output'],
  [['--output', 'file/below'], 'not a directory'],
  [['--output', 'out', '--label', 'a=b'], '--label needs --format configmaps'],
  [['--format', 'configmaps', '--label', 'a'], '--label a: expected key=value'],
  [['--output', 'out', '--system', 'kw'], 'kv'],
])('%j is a mistake', async (words, message) => {
  writeFileSync(join(folder, 'file'), '');
  expect(await exported(...words)).toEqual({ code: 2, stdout: '', stderr: expect.stringContaining(message) });
});

test('the provisioning files name no default data source, so they can lie beside those of a team', () => {
  const sources = join(root, 'grafana/provisioning/datasources');
  for (const name of readdirSync(sources)) expect(readFileSync(join(sources, name), 'utf8')).not.toContain('isDefault');
});
