/** Tests run the pinned version of each tool, so every way to obtain one must bring that version. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { globSync } from 'tinyglobby';
import { allDistributions, distributionOf, isConda, isGo, isReleased } from './catalogue.ts';

const root = join(import.meta.dirname, '..');
const read = (path: string) => readFileSync(join(root, path), 'utf8');
const named = <D extends { readonly name: string }>(all: readonly D[]) => all.map((each) => [each.name, each] as const);

test.each(named(allDistributions.filter(isReleased)))(
  'each download of %s names the pinned version',
  (_, { version, release }) => {
    const exactly = new RegExp(`(?<![\\d.])${version.replaceAll('.', '\\.')}(?!\\.?\\d)`);
    for (const archive of Object.values(release.archives)) expect(`${release.path}/${archive}`).toMatch(exactly);
  },
);

test.each(named(allDistributions.filter(isConda)))(
  'conda-forge is asked for exactly the pinned %s',
  (_, { version, conda }) => expect(conda.split('==')[1]).toBe(version),
);

/** Where no release can be downloaded, the tests run a build. So the module must be that of the release. */
const MODULES: Readonly<Record<string, (tag: string) => string>> = {
  prometheus: (tag) =>
    `github.com/prometheus/prometheus ${tag.replace(/^v3\.(\d+)/, (_, minor) => `v0.${300 + Number(minor)}`)}`,
  toxiproxy: (tag) => `github.com/Shopify/toxiproxy/v2 ${tag}`,
  etcd: (tag) => `go.etcd.io/etcd/server/v3 ${tag}`,
  nats: (tag) => `github.com/nats-io/nats-server/v2 ${tag}`,
  alertmanager: (tag) => `github.com/prometheus/alertmanager ${tag}`,
  collector: (tag) => `go.opentelemetry.io/collector/otelcol ${tag}`,
  jaeger: (tag) => `github.com/jaegertracing/jaeger ${tag}`,
};

test.each(named(allDistributions.filter(isGo).filter(({ release }) => release)))(
  '%s is built from the source of its release',
  (name, { build, release }) => {
    const required = read(`tools/${build.module}/go.mod`).replaceAll(/^require |^\t| \/\/ indirect$/gm, '');
    expect(required.split('\n')).toContain(MODULES[name]!(release!.path.split('/').at(-1)!));
  },
);

test('an image that is named with its version has the pinned one', () => {
  const files = globSync(['deploy/**/*.yaml', 'docker-compose.*.yml'], { cwd: root });
  const images = files.flatMap((file) => [...read(file).matchAll(/image: (?:\S+\/)?([\w-]+):v?([\d.]+)/g)]);
  expect(images).not.toEqual([]);
  for (const [, image, version] of images)
    expect(`${image} ${version}`).toBe(`${image} ${allDistributions.find(({ name }) => name === image)?.version}`);
});

test('the types of k6 are those of the pinned version, so that no script uses what it lacks', () => {
  const minor = (version: string) => version.split('.', 2).join('.');
  const { devDependencies } = JSON.parse(read('package.json')) as { devDependencies: Record<string, string> };
  expect(minor(devDependencies['@types/k6']!)).toBe(minor(distributionOf('k6').version));
});
