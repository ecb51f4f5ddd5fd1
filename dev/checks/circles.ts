/** Finds circles of imports between files. Imports of types count, too. */
import { posix } from 'node:path';
import { readFacts } from './source.ts';

/** Returns one circle for each import that closes one, as `a.ts → b.ts → a.ts`. `sources` maps paths to their text. */
export function importCircles(sources: ReadonlyMap<string, string>): string[] {
  const circles: string[] = [];
  const visited = new Set<string>();

  function visit(path: string, importers: readonly string[]): void {
    if (importers.includes(path)) {
      circles.push([...importers.slice(importers.indexOf(path)), path].join(' → '));
      return;
    }
    const source = sources.get(path);
    if (source === undefined || visited.has(path)) return;
    visited.add(path);
    for (const target of importedFiles(path, source)) visit(target, [...importers, path]);
  }

  for (const path of sources.keys()) visit(path, []);
  return circles;
}

function importedFiles(path: string, source: string): Set<string> {
  const relative = readFacts(source).imports.filter(({ specifier }) => specifier.startsWith('.'));
  return new Set(relative.map(({ specifier }) => posix.join(posix.dirname(path), specifier)));
}
