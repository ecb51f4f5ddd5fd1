// @needs quiet-machine micromamba one-piece
/**
 * The README's first commands, as an ordinary user of a minimal Debian that has only the oldest supported Node, and micromamba in
 * case the releases are out of reach. To save a build, name the pinned binary in its variable, such as GAMEDAY_PROMETHEUS.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { PROJECT_ROOT } from '../../basics/installation.ts';
import { describeWith } from '../../basics/testing/needs.ts';
import { hasCapability } from '../../orchestrator/programs/capabilities.ts';
import { catalogue, distributionOf, isGo, toolNames, variableOf } from '../../tools/catalogue.ts';
import { obtain } from '../../tools/obtain.ts';
import { cachedPath } from '../../tools/surroundings.ts';
import { folderForAllTests } from '../../tools/testing/folders.ts';
import { fakeMachine } from '../../tools/testing/machine.ts';
import { DEBOOTSTRAP, HOME, MinimalDebian } from './testing/minimal_debian.ts';

const STEP_MS = 60 * 60_000;
const NEEDS = {
  root: process.getuid?.() === 0,
  namespaces: hasCapability('SYS_ADMIN'),
  debootstrap: existsSync(DEBOOTSTRAP),
};
const [missing = ''] = Object.entries(NEEDS).find(([, isMet]) => !isMet) ?? [];

describeWith(missing, missing === '')('in a minimal Debian', () => {
  const controller = new AbortController();
  afterAll(() => controller.abort());
  const debian = new MinimalDebian(join(folderForAllTests(), 'root'), controller.signal);

  beforeAll(async () => {
    const [, oldestNode] = /You need Node (\S+) or later/.exec(readFileSync(join(PROJECT_ROOT, 'README.md'), 'utf8'))!;
    await debian.install();
    await debian.installNode(oldestNode!, '11');
    debian.copy((await obtain(['micromamba'])).get('micromamba')!.path, '/usr/local/bin/micromamba');
    for (const tool of catalogue.filter(isGo).flatMap(toolNames)) {
      const named = process.env[variableOf(tool)];
      if (named) debian.copy(named, cachedPath(distributionOf(tool), tool, fakeMachine({ HOME })));
    }
    for (const file of filesOfClone()) debian.copy(join(PROJECT_ROOT, file), join(HOME, 'gameday', file));
  }, STEP_MS);

  async function outputOf(script: string): Promise<string> {
    const { code, output } = await debian.run(script);
    if (code !== 0) throw new Error(`${script} exited with ${code}:\n${output}`);
    return output;
  }

  test('the user is not root, and has no compiler', async () => {
    const programs = 'for name in cc go git ps python3 xz; do command -v $name || true; done';
    expect(await outputOf(`id -un; ${programs}`)).toBe('user');
  });

  test.each([
    ['npm start', /PASS/],
    ['npm test', /^\d{4,} passed, 0 failed/m],
  ])('%s passes', async (command, result) => expect(await outputOf(`cd gameday; ${command}`)).toMatch(result), STEP_MS);
});

function filesOfClone(): string[] {
  const words = ['-c', 'safe.directory=*', 'ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  const files = execFileSync('git', words, { cwd: PROJECT_ROOT, encoding: 'utf8' }).split('\0');
  return files.filter((file) => file !== '' && existsSync(join(PROJECT_ROOT, file)));
}
