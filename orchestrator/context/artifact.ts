/** Finds the runs in a folder that `ci/gameday.sh` made, or into which several such folders were downloaded. */
import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { globSync } from 'tinyglobby';
import { jsonOrUndefined } from '../files/or_undefined.ts';
import { RUN_FILES, type RunRecord } from '../model/record.ts';

/** `ci/summary.mjs` writes this file beside the runs. */
const RESULTS_FILE = 'results.json';
const ORDER: readonly (string | undefined)[] = ['fail', undefined, 'inconclusive', 'pass'];

/** Returns whether the folder is a run, or an artifact with runs. */
export function holdsRuns(folder: string): boolean {
  if (existsSync(join(folder, RUN_FILES.record))) return existsSync(join(folder, RUN_FILES.reportHtml));
  return existsSync(join(folder, RESULTS_FILE)) && runsBelow(folder).length > 0;
}

/** Returns the absolute paths of the runs in the folder and its subfolders, the worst result first, and then the oldest. */
export function runsBelow(folder: string): string[] {
  return globSync([`*/${RUN_FILES.record}`, `*/*/${RUN_FILES.record}`], { cwd: folder })
    .map((file) => join(folder, dirname(file)))
    .filter((path) => /^\d{8}T\d{6}Z-/.test(basename(path)))
    .map((path) => ({ path, rank: ORDER.indexOf(readResult(path)) }))
    .sort((a, b) => a.rank - b.rank || basename(a.path).localeCompare(basename(b.path)))
    .map(({ path }) => path);
}

/** Returns the run's result, or undefined if it has no verdict or its record is damaged. */
function readResult(path: string): string | undefined {
  return jsonOrUndefined<RunRecord>(join(path, RUN_FILES.record))?.verdict?.result;
}
