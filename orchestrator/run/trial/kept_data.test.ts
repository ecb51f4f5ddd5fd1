import { randomBytes } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../../basics/testing/folders.ts';
import type { ClusterNode } from '../../members/types.ts';
import { keepData } from './kept_data.ts';

const parent = temporaryFolder();

test('the data of a node that has ended come first, and those beyond the limit are named', async () => {
  const done: string[] = [];
  const nodes = ['running', 'running', 'stopped'].map((state, index) => {
    const dataDirectory = join(parent, `node_${index}`);
    mkdirSync(dataDirectory);
    writeFileSync(join(dataDirectory, 'log'), randomBytes(400_000));
    const kill = async () => void done.push(`kill ${index}`);
    const disk = { remove: async () => void done.push(`copy ${index}`) };
    return { name: `node ${index}`, state, place: { dataDirectory }, kill, disk } as unknown as ClusterNode;
  });
  expect(await keepData(nodes, 1_000_000)).toMatchObject({
    data: { leftOut: ['node 1'] },
    surplus: [join(parent, 'node_1')],
  });
  expect(done).toEqual(['kill 0', 'kill 1', 'copy 2', 'copy 0']);
});
