/** Lists a folder's files. Loading a library of globs and compiling a pattern would take a twentieth of `gameday check`. */
import { readdirSync, realpathSync, statSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Returns the paths of the files, from the folder and with slashes. It follows links, and leaves out hidden names,
 * `node_modules` and what cannot be read.
 * @param depth how many folders may lie between the folder and a file
 */
export function filesBelow(folder: string, depth = Number.POSITIVE_INFINITY): string[] {
  return walk(folder, depth, []);
}

/** @param above the real paths of the folders that are being listed, to which a link may lead back */
function walk(folder: string, depth: number, above: readonly string[]): string[] {
  const real = unlessUnreadable(() => realpathSync.native(folder));
  if (depth < 0 || real === undefined || above.includes(real)) return [];
  const entries = unlessUnreadable(() => readdirSync(real, { withFileTypes: true })) ?? [];
  return entries.flatMap((entry) => {
    const { name } = entry;
    if (name.startsWith('.') || name === 'node_modules') return [];
    const target = entry.isSymbolicLink() ? unlessUnreadable(() => statSync(join(real, name))) : entry;
    if (target?.isDirectory())
      return walk(join(real, name), depth - 1, [...above, real]).map((file) => `${name}/${file}`);
    return target?.isFile() ? [name] : [];
  });
}

function unlessUnreadable<Result>(read: () => Result): Result | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
