/**
 * Refuses a run directory that refers to files outside itself. A run that was downloaded from CI may have been written by
 * the code of a pull request, so it is not trusted.
 */
import { type Dirent, existsSync, readdirSync, realpathSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { RunDirectory } from '../context/directory.ts';
import { readConfiguration } from '../inputs/rules/configuration.ts';
import { isBelow, OWN_FILES_FOLDER } from '../inputs/system_files.ts';
import { GamedayError } from '../model/error.ts';
import { RUN_FILES, type RunRecord } from '../model/record.ts';
import { readMigrated } from './migration.ts';

/** The folders that Gameday reads or writes after a run. Those of the nodes and of the load may have links. */
const USED: readonly string[] = [
  RUN_FILES.tsdb,
  RUN_FILES.history,
  RUN_FILES.logs,
  RUN_FILES.prometheus,
  OWN_FILES_FOLDER,
];

/** Reads `run.json` like `readMigrated`. It also throws RUN_FOREIGN if the run has a link, or names a file outside its directory. */
export async function readConfinedRecord(directory: RunDirectory): Promise<RunRecord> {
  const { path } = directory;
  const refusal = (what: string) => new GamedayError('RUN_FOREIGN', `${path} is not a valid run folder: ${what}`);
  const odd = usedEntries(path).find((entry) => !entry.isFile() && !entry.isDirectory());
  if (odd !== undefined) throw refusal(`${relative(path, join(odd.parentPath, odd.name))} is a link or a special file`);
  const record = readMigrated(directory);
  const named = [...recordedFiles(record).map((file) => join(path, file)), ...(await configuredRuleFiles(path))];
  const outside = named.find((file) => existsSync(file) && !isBelow(realpathSync(path), realpathSync(file)));
  if (outside !== undefined) throw refusal(`it names ${outside}, which is outside it`);
  // The factor becomes a part of the name of a log.
  if (record.scenario.criteria.some(({ stretch }) => stretch !== 'auto' && typeof (stretch ?? 1) !== 'number'))
    throw refusal('the `stretch` of a criterion is not a number');
  return record;
}

function usedEntries(path: string): Dirent[] {
  const top = readdirSync(path, { withFileTypes: true });
  const below = top
    .filter((entry) => entry.isDirectory() && USED.includes(entry.name.toLowerCase()))
    .flatMap(({ name }) => entriesBelow(join(path, name)));
  return [...top, ...below];
}

/** Lists everything below the folder except folders, without following links. */
function entriesBelow(folder: string): Dirent[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) =>
    entry.isDirectory() ? entriesBelow(join(folder, entry.name)) : [entry],
  );
}

/** Returns the files of the run that the record names, relative to its directory. */
function recordedFiles({ nodes, load }: RunRecord): string[] {
  const files = [...nodes.map(({ log }) => log), load?.summaryPath, ...(load?.earlierSummaryPaths ?? [])];
  return files.filter((file) => file !== undefined);
}

async function configuredRuleFiles(path: string): Promise<readonly string[]> {
  // The judge reports a configuration that is missing or damaged.
  const configuration = await readConfiguration(join(path, RUN_FILES.prometheus, 'prometheus.yml')).catch(() => null);
  return configuration?.ruleFiles ?? [];
}
