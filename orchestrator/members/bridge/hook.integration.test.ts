import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import type { SystemManifest } from '../../../api/system.ts';
import { folderForEachTest } from '../../../tools/testing/folders.ts';
import { withHookFile } from '../../inputs/manifest/hooks.ts';
import { ProcessRegistry } from '../../programs/process/registry.ts';
import { callHook } from './hook.ts';

const home = folderForEachTest();

test('the answer of a hook does not pass through the folder that the nodes share', async () => {
  const file = join(home, 'system.mjs');
  writeFileSync(file, "export default { setUpCluster: () => [['create']] };");
  const answer = await callHook({
    name: 'setUpCluster',
    manifest: withHookFile({} as SystemManifest, file),
    plan: { nodes: [], tools: {}, sharedDirectory: join(home, 'missing') },
    registry: new ProcessRegistry({ file: join(home, 'processes.json'), runId: 'test', runDirectory: home }),
    home,
    logFile: join(home, 'log'),
    dataDirectory: home,
    withinMs: 120_000,
    signal: new AbortController().signal,
  });
  expect(answer).toMatchObject({ commands: [{ command: 'create' }] });
});
