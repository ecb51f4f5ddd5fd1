/** Runs inside jest, and declares the tests of several files. `suites.ts` says why. */
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { afterAll, describe, jest, test } from '@jest/globals';
import { forgetSecrets } from '../../basics/secrets/mask.ts';
import { PLACEHOLDER } from './test_tree.ts';

/** These modules have a top-level `await`, and most tests of commands import them. */
const COMMAND_MODULES = ['orchestrator/commands/cli/context.ts', 'orchestrator/commands/command_list.ts'];

const require = createRequire(import.meta.url);

/** Declares a group for each file, with the file's path as its title. So a file's hooks apply only to its own tests. */
export async function declareSuite(root: string, paths: readonly string[]): Promise<void> {
  if (paths.some((path) => path.includes('/commands'))) {
    for (const path of COMMAND_MODULES) await preload(join(root, path));
  }
  test.todo(PLACEHOLDER);
  for (const path of paths) {
    describe(path, () => {
      try {
        require(join(root, path));
      } catch (error) {
        // `describe` cannot wait for a module that has a top-level `await`, so that file runs by itself later.
        if ((error as NodeJS.ErrnoException).code === 'ERR_REQUIRE_ASYNC_MODULE') return;
        test('can be loaded', () => Promise.reject(error));
      }
      afterAll(() => {
        jest.restoreAllMocks();
        jest.useRealTimers();
        forgetSecrets();
      });
    });
  }
}

/** Loads a module now, so that later imports get its real exports without waiting. */
async function preload(path: string): Promise<void> {
  const exports = await import(path);
  jest.unstable_mockModule(path, () => exports);
}
