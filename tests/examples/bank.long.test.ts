// @needs quiet-machine

/** The workload `bank` on a real PostgreSQL, at a level that allows lost updates and at two that do not. */
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { Playground } from '../../orchestrator/testing/cli.ts';

const RUN_MS = 600_000;

let playground: Playground;
beforeEach(() => {
  playground = new Playground();
});
afterEach(() => playground.remove());

test.each([
  ['read-committed', 1, /\d+ reads show a wrong total/],
  ['repeatable-read', 0, /reads have the right total/],
  ['serializable', 0, /reads have the right total/],
])(
  'at %s, the run ends with %d',
  async (level, code, text) => {
    const home = join(playground.directory, 'home');
    expect(await playground.run('init', home, '--from', 'postgres')).toMatchObject({ code: 0 });
    symlinkSync(join(import.meta.dirname, '../../node_modules'), join(home, 'node_modules'));
    const ended = await playground.run(
      'run',
      'bank',
      '--system',
      join(home, 'system.ts'),
      '--set',
      `isolation=${level}`,
    );
    expect(ended).toMatchObject({ code, stderr: expect.stringMatching(text) });
  },
  RUN_MS,
);
