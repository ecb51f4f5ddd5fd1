/** Finds the setup and the secrets of a stored run, also of one that has kept neither. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { knownSecrets } from '../../basics/secrets/mask.ts';
import { DATA_FOLDER } from '../files/data_directory.ts';
import { orUndefined } from '../files/or_undefined.ts';
import { recallSecrets } from '../files/secret_digests.ts';
import { isBelow, isDownloaded, type RunLocation } from '../inputs/system_files.ts';
import type { RunRecord } from '../model/record.ts';
import { readSetup, SetupRecorder } from './setup.ts';

export interface LocatedRun {
  /** The root of Gameday's own files. */
  readonly root: string;
  readonly record: RunRecord;
  readonly directory: RunLocation;
}

/** Makes `mask` hide the run's secrets. For a run without digests, they come from its record and today's files. */
export function recallRun(run: LocatedRun): void {
  const { record, directory } = run;
  const secrets = knownSecrets();
  secrets.keepReadable([directory.path, record.home, record.id, record.system]);
  if (recallSecrets(directory.path) === 'recalled') return;
  const { commands = [], exposed = [] } = readSetup(directory.path) ?? {};
  secrets.keepReadable(commands.flatMap(({ name, image, words }) => [name, image, words[0]]));
  for (const [value, name] of exposed) secrets.add(name, value);
  secrets.learnData([record.scenario, record.arguments, commands]);
  orUndefined(() => presentFiles(run));
}

/** Reads the files as they are now. A downloaded record may name any file, so it gets none. */
export function presentFiles({ root, record, directory }: LocatedRun): SetupRecorder | undefined {
  const { home = root } = record;
  if (isDownloaded(record, directory) && !isBelow(join(home, DATA_FOLDER), directory.path)) return undefined;
  // A search keeps the scenario of a trial beside its folder.
  const ofTrial = `${directory.path}.yaml`;
  const scenarioPath = existsSync(ofTrial) ? ofTrial : record.scenarioPath;
  return new SetupRecorder({ ...record, scenarioPath }, home);
}
