/**
 * A test runner plugin for Stryker that loads the tests once, and calls them for each mutant. Stryker's own plugin for
 * Jest loads all modules again for each mutant, which takes far longer than the tests of a pure core do.
 */
import { registerHooks } from 'node:module';
import { pathToFileURL } from 'node:url';
import { collected } from './jest_globals.ts';

/** Stryker's `InstrumenterContext`, through which a runner talks to the instrumented code. */
interface Context {
  activeMutant?: string;
  currentTestId?: string;
  mutantCoverage?: object;
  hitCount?: number;
  hitLimit?: number;
}

interface MutantRun {
  readonly activeMutant: { readonly id: string };
  /** A static mutant is in code that runs while modules load. Stryker starts a new process for it. */
  readonly mutantActivation: 'static' | 'runtime';
  /** The instrumented code throws when it has run the mutant this often, which ends endless loops. */
  readonly hitLimit?: number;
}

/** Stryker's `TestStatus`. */
const STATUS = { success: 0, failed: 1 };

function createRunner({ unitTests }: { readonly unitTests: readonly string[] }) {
  const context: Context = {};
  Object.assign(globalThis, { __stryker__: context });
  const standIn = new URL('jest_globals.ts', import.meta.url).href;
  registerHooks({ resolve: (name, about, next) => next(name === '@jest/globals' ? standIn : name, about) });
  const load = async () => {
    for (const path of unitTests) await import(pathToFileURL(path).href);
  };

  return {
    capabilities: () => ({ reloadEnvironment: false }),

    async dryRun() {
      await load();
      const tests = [];
      for (const [place, { name, body }] of collected.entries()) {
        context.currentTestId = String(place);
        const failureMessage = await failureOf(body);
        const status = failureMessage === undefined ? STATUS.success : STATUS.failed;
        tests.push({ id: String(place), name, status, failureMessage, timeSpentMs: 0 });
      }
      return { status: 'complete', tests, mutantCoverage: context.mutantCoverage };
    },

    async mutantRun({ activeMutant, mutantActivation, hitLimit }: MutantRun) {
      if (mutantActivation === 'runtime') await load();
      Object.assign(context, { activeMutant: activeMutant.id, hitCount: 0, hitLimit });
      const failureMessage = await failureOf(async () => {
        await load();
        for (const { body } of collected) await body();
      });
      const status = failureMessage === undefined ? 'survived' : 'killed';
      return { status, failureMessage, killedBy: [], nrOfTests: collected.length };
    },
  };
}
createRunner.inject = ['options'];

async function failureOf(body: () => unknown): Promise<string | undefined> {
  try {
    await body();
    return undefined;
  } catch (error) {
    return String(error);
  }
}

export const strykerPlugins = [{ kind: 'TestRunner', name: 'in-process', factory: createRunner }];
