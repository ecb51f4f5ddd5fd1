/** Whether changed files can alter what the nodes of one of Gameday's own systems do. Of a user's system that is never certain. */

/** No node imports or reads these. */
const INERT = /\.md$|\.test\.ts$/;

/** An own system imports the kit, packages and itself. @param changed paths from the root of the repository */
export function reachesOwn(system: string, changed: readonly string[]): boolean {
  const parts = [`services/${system}/`, 'kit/', 'package.json', 'package-lock.json'];
  return changed.some((path) => !INERT.test(path) && parts.some((part) => path.startsWith(part)));
}
