/** Finds and reads the files of a run's history. */
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { type History, HistoryError, readHistory } from '../../../checkers/index.ts';
import { GamedayError } from '../../model/error.ts';
import { RUN_FILES } from '../../model/record.ts';

/** Lists the numbered files of the load in their order, and then the file of the final reads. */
export async function historyFiles(runDirectory: string): Promise<string[]> {
  const folder = join(runDirectory, RUN_FILES.history);
  const names = await readdir(folder).catch(() => []);
  return names
    .filter((name) => /^[^.].*\.ndjson$/.test(name))
    .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))
    .map((name) => join(folder, name));
}

/** Reads all files of a run's history. Rejects with a `GamedayError` if one cannot be read. */
export async function readRunHistory(runDirectory: string, signal: AbortSignal): Promise<History> {
  try {
    return await readHistory(await historyFiles(runDirectory), signal);
  } catch (error) {
    throw error instanceof HistoryError ? new GamedayError(error.code, error.message, { cause: error.cause }) : error;
  }
}
