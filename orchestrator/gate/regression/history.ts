/**
 * Keeps the results of the main branch, one line of JSON each. Ten changes of 3 % pass the gate one by one, but their sum shows
 * here.
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { parseJson } from '../../../basics/or_undefined.ts';
import { makeFolder } from '../../files/data_directory.ts';
import { noteWritten } from '../../files/housekeeping.ts';
import type { Figure } from '../figures.ts';
import type { FigureResult, GateRecord } from '../record.ts';
import { isUndisturbed } from './outcome.ts';

export interface HistoryEntry {
  readonly version: 1;
  readonly at: number;
  readonly system: string;
  /** The ids of the two commits. */
  readonly base: string;
  readonly head: string;
  readonly expected?: string;
  readonly figures: readonly FigureResult[];
}

/** Leaves out lines that were cut off, or are of another version. */
export function readHistory(file: string): HistoryEntry[] {
  return (existsSync(file) ? readFileSync(file, 'utf8') : '').split('\n').flatMap((line) => {
    const entry = parseJson<HistoryEntry>(line);
    return entry?.version === 1 && Array.isArray(entry.figures) ? [entry] : [];
  });
}

/**
 * Appends the results that compare two commits, were not disturbed, and continue the history.
 * @param isInBase whether the base contains a commit
 */
export async function addToHistory(
  file: string,
  { sides, systems, startedAt: at, expected }: GateRecord,
  isInBase: (commit: string) => Promise<boolean>,
): Promise<void> {
  const base = sides.base.commit;
  const head = sides.head.commit;
  if (base === undefined || head === undefined || base === head) return;
  makeFolder(dirname(file));
  noteWritten(file);
  const history = readHistory(file);
  for (const { system, figures } of systems.filter(isUndisturbed)) {
    const earlier = history.filter((entry) => entry.system === system);
    const continues =
      earlier.length === 0 ||
      earlier.some((entry) => [entry.base, entry.head].includes(base)) ||
      (await isInBase(earlier.at(-1)!.head));
    const entry: HistoryEntry = { version: 1, at, system, base, head, expected, figures };
    if (continues) appendFileSync(file, `\n${JSON.stringify(entry)}`);
  }
}

/** Returns how much worse each head is than the first base. It multiplies ratios, so each entry may be from another machine. */
export function cumulativeDrift(
  history: readonly HistoryEntry[],
  system: string,
  figure: Figure,
): { readonly at: number; readonly drift: number }[] {
  const levels = new Map<string, number>();
  let level = 1;
  return history.flatMap(({ at, base, head, ...entry }) => {
    const found = entry.figures.find((each) => each.figure === figure);
    if (entry.system !== system || found === undefined) return [];
    // An unknown base starts at the last level, because the commits since the last entry did not affect the system.
    if (!levels.has(base)) levels.set(base, level);
    level = levels.get(base)! * (1 + found.change);
    levels.set(head, level);
    return [{ at, drift: level - 1 }];
  });
}
