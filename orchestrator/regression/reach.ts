/** Whether changed files can alter what a system's nodes do. Paths are from the root of the repository. */

const INERT = /\.md$|\.test\.\w+$|_test\.go$|^(docs|\.github)\/|^LICENSE$/;

/** Of a user's system nothing is known, so every file that may be code counts. */
export function reachesAny(changed: readonly string[]): boolean {
  return changed.some((path) => !INERT.test(path));
}

/** One of Gameday's own systems imports the kit, packages and itself. */
export function reachesOwn(system: string, changed: readonly string[]): boolean {
  const parts = [`services/${system}/`, 'kit/', 'package.json', 'package-lock.json'];
  return reachesAny(changed.filter((path) => parts.some((part) => path.startsWith(part))));
}
