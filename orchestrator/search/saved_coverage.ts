/** `coverage.json` says what a search and those that it continued have covered. `--continue` goes on from there. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { jsonOrUndefined, orUndefined } from '../../basics/or_undefined.ts';
import { GamedayError } from '../model/error.ts';
import type { SavedBehaviours } from './behaviours.ts';
import type { CrashPoint } from './list/crash_points.ts';
import type { SavedReactions } from './reactions.ts';

export const COVERAGE_FILE = 'coverage.json';
export const COVERAGE_VERSION = 1;

export interface SavedCoverage extends SavedReactions {
  readonly version: number;
  /** A hash of the system and of the flags that decide the list. Only a search of the same subject continues this one. */
  readonly subject: string;
  /** Whether no experiment is left. */
  readonly isComplete: boolean;
  /** The ids of the experiments. */
  readonly covered: readonly string[];
  /** The experiments that were tried in vain, each with the reason. */
  readonly givenUp: Readonly<Record<string, string>>;
  readonly points: readonly CrashPoint[];
  /** The number of races, so that a later search goes on with others. */
  readonly races: number;
  /** This and the following fields are absent before 0.7.0. */
  readonly behaviours?: SavedBehaviours;
  /** A hash of the system's code. */
  readonly code?: string | undefined;
  /** The ids of the experiments that were covered only with earlier code. */
  readonly outdated?: readonly string[];
}

/**
 * Returns what the last search of the subject has covered.
 * @throws USAGE if a later Gameday wrote it, or a file is damaged
 */
export function lastCoverage(
  searches: string,
  subject: string,
): (SavedCoverage & { readonly file: string }) | undefined {
  // A cache of CI may not keep the times of files, but a folder's name has that of its search.
  const names = orUndefined(() => readdirSync(searches)) ?? [];
  for (const name of names.sort().reverse()) {
    const file = join(searches, name, COVERAGE_FILE);
    if (!existsSync(file)) continue;
    const saved = jsonOrUndefined<SavedCoverage>(file);
    if (typeof saved?.subject === 'string' && saved.subject !== subject) continue;
    if (saved === undefined || !isReadable(saved))
      throw new GamedayError('USAGE', `this version of Gameday cannot read ${file}: delete it, or omit --continue`);
    return { ...saved, file };
  }
  return undefined;
}

function isReadable({ version, covered, points }: SavedCoverage): boolean {
  const isPoint = (point: CrashPoint | null) => typeof point?.file === 'string' && Array.isArray(point.targets);
  return version === COVERAGE_VERSION && Array.isArray(covered) && Array.isArray(points) && points.every(isPoint);
}
