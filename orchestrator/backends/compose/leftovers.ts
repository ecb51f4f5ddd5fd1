/** Finds the copies that killed commands have left by their labels in Docker, so also when their run's folder is gone. */

import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isLocked } from '../../context/directory.ts';
import { RUN_FILES } from '../../model/record.ts';
import { docker } from '../../programs/docker.ts';
import { type CopyPlace, copyLeftBy, FOLDER_LABEL, gatewayName, isCopyName, placeInCache } from './copy_place.ts';
import { assertLocalDocker } from './engine.ts';
import { isMissing } from './mounts/binds.ts';

const PROJECT = 'com.docker.compose.project';

/** Returns none if there is no Docker on this machine. */
export async function leftCopies(): Promise<CopyPlace[]> {
  const isUsable = await assertLocalDocker().then(
    () => true,
    () => false,
  );
  if (!isUsable) return [];
  const list = async (words: string, label: string) => {
    const format = `{{.Label "${PROJECT}"}}\t{{.Label "${label}"}}`;
    const lines = await docker([...words.split(' '), '--filter', `label=${PROJECT}`, '--format', format]);
    return lines.split('\n').map((line) => line.split('\t') as [string, string]);
  };
  const ofNetworks = await list('network ls', FOLDER_LABEL);
  const ofContainers = (await list('ps --all', `${PROJECT}.config_files`)).map(([name, file = '']) => [
    name,
    dirname(file),
  ]);
  const labelled = [...ofNetworks, ...ofContainers, ...(await list('volume ls', FOLDER_LABEL))];
  const running = (await docker(['ps', '--format', '{{.Names}}'])).split('\n');
  return [...new Set(labelled.map(([name]) => name!))].filter(isCopyName).flatMap((name) => {
    const folders = labelled.flatMap(([each, folder]) => (each === name && folder ? folder : []));
    // A gateway ends with its command, which may be that of another user or in another container.
    if (running.includes(gatewayName(name)) || folders.some(mayBeInUse)) return [];
    const places = folders.flatMap((folder) => copyLeftBy(dirname(folder)) ?? []);
    return places.find((place) => place.name === name) ?? placeInCache({ name, folder: '' });
  });
}

/** The folder of another user's copy cannot be read. */
function mayBeInUse(folder: string): boolean {
  const lock = join(folder, RUN_FILES.lock);
  return existsSync(lock) ? isLocked(folder) : !isMissing(lock);
}
