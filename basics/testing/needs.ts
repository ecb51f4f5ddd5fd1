/** Skips tests whose needs the machine does not meet. `dev/checks/test_tree.ts` reads the need from the title of a skipped test. */
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { describe, test } from '@jest/globals';

/** Returns `test`, or a stand-in that skips the test and names what is missing. */
export function testWith(need: string, isMet: boolean): typeof test {
  return isMet ? test : (skipFor(need) as unknown as typeof test);
}

/** Like `testWith`, for `describe`. A skipped group counts as one test. */
export function describeWith(need: string, isMet: boolean): typeof describe {
  return isMet ? describe : (skipFor(need, ' [all of its tests]') as unknown as typeof describe);
}

export const testOnLinux = testWith('linux', process.platform === 'linux');
export const describeOnLinux = describeWith('linux', process.platform === 'linux');

/** For programs that a minimal system lacks, such as `git` and `ps`. */
export function isOnPath(program: string): boolean {
  return (process.env.PATH ?? '').split(delimiter).some((folder) => existsSync(join(folder, program)));
}

function skipFor(need: string, extent = '') {
  const skip = (title: string) => test.skip(`${title}${extent} [needs ${need}]`, () => {});
  return Object.assign(skip, { each: () => skip });
}
