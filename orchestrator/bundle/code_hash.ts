/** Tells whether the code of a system has changed between two runs. */

import { createHash } from 'node:crypto';
import { hashFile } from '../files/hash_file.ts';
import type { RunRecord } from '../model/record.ts';
import { findProgram } from '../programs/process/mark.ts';
import type { StartedCommand } from '../programs/process/started_commands.ts';
import { SetupRecorder } from './setup.ts';

/**
 * Hashes the manifest, the members' programs and the files that those name. Only contents count, since a checkout in CI has other
 * times, and may have another path. Files with secrets are left out.
 */
export async function hashOfCode(record: RunRecord, runDirectory: string, commands: readonly StartedCommand[]) {
  const { home = '.', scenarioPath, programs, gamedayVersion, manifestFile } = record;
  const recorder = new SetupRecorder({ ...record, files: undefined }, home);
  recorder.followCommands(runDirectory, commands);
  const started = commands.flatMap(
    ({ image, words: [command = ''], environment: { PATH = process.env.PATH ?? '' } }) =>
      image === undefined ? (findProgram(command, PATH, home) ?? []) : [],
  );
  const files = new Set([...recorder.paths, ...started].filter((file) => file !== scenarioPath));
  const hashes: string[] = [];
  // A folder that was left out has no content to read.
  for (const file of files) hashes.push(await hashFile(file).catch(() => ''));
  const images = commands.map(({ image }) => image ?? '');
  // The four systems come with Gameday.
  const versions = [
    manifestFile === undefined && gamedayVersion,
    programs?.map(({ name, version }) => [name, version]),
  ];
  return createHash('sha256')
    .update(JSON.stringify([[...new Set([...hashes, ...images])].sort(), versions]))
    .digest('hex');
}
