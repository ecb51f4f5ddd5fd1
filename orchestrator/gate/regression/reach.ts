/** Decides whether changed files can affect one of Gameday's own systems. For a user's system this cannot be known. */

/** Files that no node imports or reads. */
const INERT = /\.md$|\.test\.ts$/;

/** Gameday's systems import only the kit, `api/`, `basics/`, packages and their own files. @param changed paths from the root of the repository */
export function affectsBundledSystem(system: string, changed: readonly string[]): boolean {
  const parts = [`services/${system}/`, 'services/kit/', 'api/', 'basics/', 'package.json', 'package-lock.json'];
  return changed.some((path) => !INERT.test(path) && parts.some((part) => path.startsWith(part)));
}
