import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../../basics/testing/folders.ts';
import { layoutOf } from '../../inputs/compose/layout.ts';
import { withBaseImages } from './base_images.ts';
import { OutsideNames } from './gateway/names.ts';
import { OwnMounts } from './mounts/own_mounts.ts';
import { ownCopy } from './own_copy.ts';

const parent = temporaryFolder();

function copied(dockerfile: string, build: object = {}, others: object = {}) {
  const folder = mkdtempSync(join(parent, 'shop-'));
  writeFileSync(join(folder, 'Dockerfile'), dockerfile);
  const inline = (text: string) => ({ context: folder, dockerfile_inline: text });
  const services = {
    api: { build: { context: folder, ...build }, image: 'api', expose: ['3000'] },
    base: { build: inline('FROM tools:1'), image: 'base', scale: 0 },
    tools: { build: { ...inline('FROM debian'), tags: ['tools:1'] } },
    ...others,
  };
  const layout = layoutOf({ name: 'shop', services }, undefined, { compose: { file: '', services: ['api'] } });
  const plain = ownCopy({ name: 'copy', layout, names: new OutsideNames(), mounts: new OwnMounts(layout, folder) });
  const { copy, bases } = withBaseImages(plain, layout, folder);
  const used = readFileSync(copy.services.api!.build!.dockerfile ?? join(folder, 'Dockerfile'), 'utf8');
  return { used, bases, services: copy.services };
}

test.each<[string, string, object?]>([
  ['FROM base', 'FROM copy-base'],
  ['from --platform=linux/amd64 base:latest AS one', 'from --platform=linux/amd64 copy-base AS one'],
  ['ARG BASE="base"\nFROM $BASE', 'ARG BASE="base"\nFROM copy-base'],
  ['ARG TAG=old\nFROM base:$TAG', 'ARG TAG=old\nFROM copy-base', { args: { TAG: 'latest' } }],
  ['FROM debian\nCOPY --from=base /base /', 'FROM debian\nCOPY --from=copy-base /base /'],
  ['FROM other', 'FROM other', { additional_contexts: { other: 'service:base' } }],
])('%j gets the image that the run builds', (given, used, build = {}) => {
  expect(copied(given, build)).toMatchObject({
    used,
    bases: ['tools', 'base'],
    services: { base: { image: 'copy-base', scale: 0 } },
  });
});

test.each(['FROM debian AS base\nFROM base', 'FROM base:2', 'FROM api'])(
  '%j names no image of another service',
  (given) => {
    const { used, bases, services } = copied(given);
    expect({ used, bases, base: services.base }).toEqual({ used: given, bases: [], base: undefined });
  },
);

test('a service runs the image of the copy, also if it names it as Compose does by default', () => {
  const { services } = copied('FROM debian', {}, { worker: { image: 'shop-tools' }, mail: { image: 'base' } });
  expect(services).toMatchObject({ worker: { image: 'copy-tools' }, mail: { image: 'copy-base' } });
});
