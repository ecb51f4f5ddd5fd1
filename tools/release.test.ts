import { readdirSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { distributionOf, type ReleasedDistribution } from './catalogue.ts';
import { fetchRelease } from './release.ts';
import { thisMachine } from './surroundings.ts';
import { folderForEachTest } from './testing/folders.ts';
import { packArchive, serveRelease } from './testing/release_server.ts';

const directory = folderForEachTest();

test.each(['jaeger', 'otelcol-contrib'] as const)(
  '%s is found in its archive, with a top folder or without',
  async (tool) => {
    const distribution = distributionOf(tool) as ReleasedDistribution;
    const archive = distribution.release.archives['linux-x64']!;
    await using server = await serveRelease(new Map([[archive, await packArchive(archive, { [tool]: 'program' })]]));
    const surroundings = { ...thisMachine(), platform: 'linux-x64', environment: { GAMEDAY_MIRROR: server.url } };
    await fetchRelease(distribution, directory, {
      surroundings,
      signal: new AbortController().signal,
      onBytes: () => {},
    });
    expect(readdirSync(directory)).toEqual([tool]);
  },
);
