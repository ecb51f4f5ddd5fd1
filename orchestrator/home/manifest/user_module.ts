/**
 * Runs files that users write: manifests, and the scripts of `gameday script`.
 *
 * Node does it where it can. It cannot where it does not take types away (before 22.18), nor where a package.json says
 * `"type": "commonjs"`, as `npm init` writes it, and the file is an ES module. There jiti does it.
 */
import { existsSync, readFileSync } from 'node:fs';
import module from 'node:module';
import { dirname, extname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { OWN_MODULES } from './own_modules.ts';

export async function importUserModule(file: string): Promise<{ readonly default?: unknown }> {
  if (!isForNode(file)) return importByJiti(file);
  try {
    return await import(pathToFileURL(file).href);
  } catch (error) {
    // Nothing of it has run yet.
    if (lacksGameday(error)) return importByJiti(file);
    throw error;
  }
}

/** Without its cache: that is in a folder for temporary files, where other users may write. */
async function importByJiti(file: string): Promise<{ readonly default?: unknown }> {
  const { createJiti } = await import('jiti');
  const exported = await createJiti(import.meta.url, { alias: { ...OWN_MODULES }, fsCache: false }).import<object>(
    file,
  );
  // Where an ES module has no default export, jiti has the module itself in its place.
  return isEsModule(file) && !Object.keys(exported).includes('default') ? { ...exported } : exported;
}

/** No node_modules has the package; or it is a clone, which has no `dist/`. */
function lacksGameday(error: unknown): boolean {
  const { code, message = '' } = error as NodeJS.ErrnoException;
  return code === 'ERR_MODULE_NOT_FOUND' && /package 'gameday'|module '[^']*\/dist\//.test(message);
}

/** Flags of Node, and variables, with which a process of its own runs the file. */
export function userProgram(file: string): { flags: readonly string[]; environment: Readonly<Record<string, string>> } {
  if (isForNode(file) && 'registerHooks' in module) {
    const hooks = join(import.meta.dirname, `script_hooks${extname(import.meta.filename)}`);
    return { flags: ['--import', pathToFileURL(hooks).href], environment: {} };
  }
  const environment = { JITI_ALIAS: JSON.stringify(OWN_MODULES), JITI_FS_CACHE: 'false' };
  return { flags: ['--import', import.meta.resolve('jiti/register')], environment };
}

function isForNode(file: string): boolean {
  const ending = extname(file);
  if (ending.endsWith('ts') && !process.features.typescript) return false;
  return !['.ts', '.js'].includes(ending) || packageType(dirname(file)) !== 'commonjs' || !isEsModule(file);
}

/** By a line that CommonJS does not have; imports of types are taken away before Node looks. */
function isEsModule(file: string): boolean {
  return /^(import|export)\s(?!type\b)/m.test(readFileSync(file, 'utf8'));
}

/** `type` of the nearest package.json. */
function packageType(folder: string): string | undefined {
  const file = join(folder, 'package.json');
  if (existsSync(file)) return (JSON.parse(readFileSync(file, 'utf8')) as { readonly type?: string }).type;
  return folder === dirname(folder) ? undefined : packageType(dirname(folder));
}
