/** Finds the project's files. */
import { globSync } from 'node:fs';

const SKIPPED = /(^|\/)(node_modules|dist|\.gameday|\.git|data|coverage)(\/|$)/;

/** Project files that match, as paths from the root, sorted. */
export function projectFiles(root: string, ...patterns: string[]): string[] {
  return globSync(patterns, { cwd: root, exclude: (path) => SKIPPED.test(path) })
    .filter((path) => !SKIPPED.test(path))
    .sort();
}
