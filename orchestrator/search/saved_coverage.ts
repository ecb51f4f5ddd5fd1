/** `coverage.json` says what a search and those that it continued have covered. `--continue` goes on from there. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { jsonOrUndefined, orUndefined } from '../../basics/or_undefined.ts';
import { GamedayError } from '../model/error.ts';
import type { CrashPoint } from './list/crash_points.ts';

export const COVERAGE_FILE = 'coverage.json';
export const COVERAGE_VERSION = 1;

export interface SavedCoverage {
  readonly version: number;
  /** A hash of the system and of the flags that decide the list. Only a search of the same subject continues this one. */
  readonly subject: string;
  /** Whether no experiment is left. */
  readonly isComplete: boolean;
  /** The ids of the experiments. */
  readonly covered: readonly string[];
  readonly points: readonly CrashPoint[];
  readonly electionMs?: number | null | undefined;
  /** The number of random trials, so that a later search with the same seed draws others. */
  readonly races: number;
}

/**
 * Returns what the last search of the subject has covered.
 * @throws USAGE if a later Gameday wrote it
 */
export function lastCoverage(
  searches: string,
  subject: string,
): (SavedCoverage & { readonly file: string }) | undefined {
  // A cache of CI may not keep the times of files, but a folder's name has that of its search.
  const names = orUndefined(() => readdirSync(searches)) ?? [];
  for (const name of names.sort().reverse()) {
    const file = join(searches, name, COVERAGE_FILE);
    const saved = jsonOrUndefined<SavedCoverage>(file);
    if (saved?.subject !== subject) continue;
    if (saved.version !== COVERAGE_VERSION || !Array.isArray(saved.covered) || !Array.isArray(saved.points))
      throw new GamedayError('USAGE', `this Gameday cannot read ${file}: delete it, or leave out --continue`);
    return { ...saved, file };
  }
  return undefined;
}
