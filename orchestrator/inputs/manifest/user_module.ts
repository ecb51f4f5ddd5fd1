/**
 * Runs files that users write: manifests, and the scripts of `gameday script`.
 *
 * Node runs them natively where it can. jiti takes over where the file is an ES module under a package.json of the type `commonjs`,
 * as `npm init` writes it, or of no type, of which Node would warn.
 */

import { existsSync, readFileSync } from 'node:fs';
import { dirname, extname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { MODULE_ENDING } from '../../../basics/installation.ts';
import { OWN_MODULES } from './own_modules.ts';

export async function importUserModule(file: string): Promise<{ readonly default?: unknown }> {
  if (!runsNatively(file)) return importByJiti(file);
  try {
    return await import(pathToFileURL(file).href);
  } catch (error) {
    // Imports are resolved before the module runs, so a second attempt repeats no side effects.
    if (lacksGameday(error)) return importByJiti(file);
    throw error;
  }
}

/** Imports with jiti's cache off: the cache is in the temporary folder, where other users can write. */
async function importByJiti(file: string): Promise<{ readonly default?: unknown }> {
  const { createJiti } = await import('jiti');
  const exported = await createJiti(import.meta.url, { alias: { ...OWN_MODULES }, fsCache: false }).import<object>(
    file,
  );
  // If an ES module has no default export, jiti returns the module itself as `default`. The copy drops that.
  return isEsModule(file) && !Object.keys(exported).includes('default') ? { ...exported } : exported;
}

/** Whether the import failed because `gameday` is not installed, or is a clone without `dist/`. */
function lacksGameday(error: unknown): boolean {
  const { code, message = '' } = error as NodeJS.ErrnoException;
  return code === 'ERR_MODULE_NOT_FOUND' && /package 'gameday'|module '[^']*\/dist\//.test(message);
}

/** The flags of Node and the environment variables that a child process needs to run the file. */
export function userProgram(file: string): { flags: readonly string[]; environment: Readonly<Record<string, string>> } {
  if (runsNatively(file)) {
    const hooks = join(import.meta.dirname, `script_hooks${MODULE_ENDING}`);
    return { flags: ['--import', pathToFileURL(hooks).href], environment: {} };
  }
  const environment = { JITI_ALIAS: JSON.stringify(OWN_MODULES), JITI_FS_CACHE: 'false' };
  return { flags: ['--import', import.meta.resolve('jiti/register')], environment };
}

function runsNatively(file: string): boolean {
  return !['.ts', '.js'].includes(extname(file)) || packageType(dirname(file)) !== 'commonjs' || !isEsModule(file);
}

/** Whether the file has an `import` or `export` line. Those of types do not count, since Node strips them first. */
function isEsModule(file: string): boolean {
  return /^(import|export)\s(?!type\b)/m.test(readFileSync(file, 'utf8'));
}

/** `type` of the nearest package.json; undefined if there is no such file. */
function packageType(folder: string): string | undefined {
  const file = join(folder, 'package.json');
  if (existsSync(file))
    return (JSON.parse(readFileSync(file, 'utf8')) as { readonly type?: string }).type ?? 'commonjs';
  return folder === dirname(folder) ? undefined : packageType(dirname(folder));
}
