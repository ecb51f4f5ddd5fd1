import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import type { SystemManifest } from '../../../api/system.ts';
import { temporaryFolder } from '../../../basics/testing/folders.ts';
import { ignoredOfChart } from './loans.ts';
import type { Repository } from './repository.ts';

const [root, tree] = [temporaryFolder(), temporaryFolder()];

test('a checkout is lent the ignored values, and only the versions of subcharts that it names', async () => {
  execFileSync('git', ['init', '--quiet'], { cwd: root });
  writeFileSync(join(root, '.gitignore'), '*.tgz\nsecrets.yaml\n');
  mkdirSync(join(tree, 'chart'));
  writeFileSync(join(tree, 'chart/Chart.lock'), 'dependencies: [{ name: redis, version: 20.1.0 }]');
  const manifest = { kubernetes: { path: 'chart', values: ['dev.yaml', 'secrets.yaml'] } } as unknown as SystemManifest;
  expect(await ignoredOfChart({ root, prefix: '' } as Repository, manifest, tree)).toEqual([
    'chart/charts/redis-20.1.0.tgz',
    'secrets.yaml',
  ]);
});
