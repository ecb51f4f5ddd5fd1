/** Finds the project's files. */
import { globSync } from 'node:fs';

const SKIPPED = /(^|\/)(node_modules|dist|\.gameday|\.git|data|coverage)(\/|$)/;

/** Project files that match, as paths from the root, sorted. */
export function projectFiles(root: string, ...patterns: string[]): string[] {
  return globSync(patterns, { cwd: root, exclude: (path) => SKIPPED.test(path) })
    .filter((path) => !SKIPPED.test(path))
    .sort();
}

/** The system whose name a path bears as a folder or as its file's first word, e.g. `alerts/tests/kv_storage.test.yml`. */
export function systemOf(path: string, systems: readonly string[]): string | undefined {
  const folders = path.split('/');
  const [word] = (folders.pop() ?? '').split(/[._-]/);
  return systems.find((system) => folders.includes(system) || word === system);
}
