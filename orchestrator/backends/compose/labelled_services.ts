/** Runs a scenario on the Compose services that have Gameday's labels. All such runs share one Compose project. */

import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { LoadedScenario } from '../../inputs/index.ts';
import { GamedayError } from '../../model/index.ts';
import type { ClusterDriver, RunDirectory, Source, StoredRun } from '../../run/index.ts';
import { liveSource, runLive } from '../../run/index.ts';
import { hookDriver } from '../elsewhere/source.ts';
import { composeOf, REMOVE_BY_HAND } from './containers.ts';

/** A file in the run directory with the ids of the run's containers, for as long as they exist. It is empty until all have started. */
const CONTAINERS = 'containers.txt';

export function labelledSource({ manifest, home }: LoadedScenario): Source {
  const driver = hookDriver(manifest);
  const noting: ClusterDriver = {
    ...driver,
    async start(options, run) {
      const cluster = await driver.start(options, run);
      try {
        writeFileSync(fileOf(run.journal.directory), (await containerIds(manifest.name, home)).join('\n'));
      } catch (error) {
        await cluster.stop(0);
        throw error;
      }
      return cluster;
    },
  };
  const drive: NonNullable<Source['drive']> = async (run, use) => {
    const file = fileOf(run.journal.directory);
    writeFileSync(file, '');
    try {
      await use(noting);
    } finally {
      // If Docker could not remove the containers, the file stays for `down --all`.
      if (!(await ownsContainers(file, manifest.name, home).catch(() => true))) rmSync(file);
    }
  };
  return { ...liveSource(noting), drive, gather: (run) => drive(run, (lent) => runLive(run, lent)) };
}

/** See `Backend.cleanUp`. */
export async function cleanUpLabelled({ directory, record }: StoredRun, root: string): Promise<string | undefined> {
  const file = fileOf(directory);
  if (!existsSync(file)) return undefined;
  const { system, home = root } = record;
  // All runs use one Compose project, so its containers may belong to a later run.
  const isOwner = await ownsContainers(file, system, home);
  const isUnsure = readFileSync(file, 'utf8') === '' && (await containerIds(system, home)).length > 0;
  if (isUnsure)
    throw new GamedayError(
      'COMPOSE',
      'it was killed while its containers started, so those that exist may be of another run',
      { hint: `if no other run uses Compose, remove them with \`${REMOVE_BY_HAND}\`` },
    );
  if (isOwner) await composeOf(system, home)(['down', '--volumes', '--timeout', '0']);
  rmSync(file);
  return isOwner ? 'removed its containers' : undefined;
}

function fileOf({ path }: RunDirectory): string {
  return join(path, CONTAINERS);
}

async function containerIds(system: string, home: string): Promise<string[]> {
  return (await composeOf(system, home)(['ps', '--all', '--quiet'])).split('\n').filter(Boolean);
}

/** Whether any container that the file names still exists. */
async function ownsContainers(file: string, system: string, home: string): Promise<boolean> {
  const own = readFileSync(file, 'utf8').split('\n').filter(Boolean);
  return own.length > 0 && (await containerIds(system, home)).some((id) => own.includes(id));
}
