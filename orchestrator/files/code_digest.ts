/** Identifies the code that a module runs, so that a stored result of it is not used after that code has changed. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, resolve } from 'node:path';

/** Matches a static import or export and captures its path. It skips `import type`, which loads nothing. */
const IMPORT = /^(?:import|export) (?!type )(?:[^'";]*? from )?['"]([^'"]+)['"]/gm;

/**
 * Returns the texts of a module and of all that it imports statically, by their paths. A package stands as its
 * package.json.
 */
export function codeOf(module: string): Map<string, string> {
  const texts = new Map<string, string>();
  const add = (file: string): void => {
    if (texts.has(file)) return;
    const text = readFileSync(file, 'utf8');
    texts.set(file, text);
    for (const name of file.endsWith('package.json') ? dependenciesIn(text) : importsIn(text))
      add(name.startsWith('.') ? resolve(dirname(file), name) : packageFile(name, file));
  };
  add(module);
  return texts;
}

/**
 * Returns a hash of `codeOf` and Node's version. Returns undefined if the code cannot be told: a part of it is not
 * found, or is newer than this process, which may have loaded an earlier one.
 */
export function codeDigest(module: string): string | undefined {
  const hash = createHash('sha256').update(process.version);
  try {
    for (const [file, text] of codeOf(module)) {
      if (statSync(file).mtimeMs >= performance.timeOrigin) return undefined;
      hash.update(`\0${text}`);
    }
  } catch {
    return undefined;
  }
  return hash.digest('hex');
}

function importsIn(source: string): string[] {
  return [...source.matchAll(IMPORT)].map(([, name]) => name!).filter((name) => !name.startsWith('node:'));
}

function dependenciesIn(packageJson: string): string[] {
  const { dependencies, peerDependencies } = JSON.parse(packageJson) as Record<string, object | undefined>;
  return Object.keys({ ...dependencies, ...peerDependencies });
}

function packageFile(name: string, importer: string): string {
  const folders = createRequire(importer).resolve.paths(name) ?? [];
  const file = folders.map((folder) => join(folder, name, 'package.json')).find((path) => existsSync(path));
  if (file === undefined) throw new Error(`${importer} imports ${name}, which is no installed package`);
  return realpathSync.native(file);
}
