/** Decides whether changed files can affect one of Gameday's own systems. For a user's system this cannot be known. */

/** Matches the files that no node imports or reads: documents, tests, and a system's commands and model. */
const INERT = /\.md$|\.test\.ts$|^services\/[^/]+\/(?:commands|model)\//;
/** All that a node imports beside its system's own folder. Up to 0.4, `kit/` held the first three. */
const SHARED = ['services/kit/', 'api/', 'basics/', 'kit/', 'package.json', 'package-lock.json'];

/** @param changed paths from the root of the repository */
export function affectsBundledSystem(system: string, changed: readonly string[]): boolean {
  const parts = [`services/${system}/`, ...SHARED];
  return changed.some((path) => !INERT.test(path) && parts.some((part) => path.startsWith(part)));
}
