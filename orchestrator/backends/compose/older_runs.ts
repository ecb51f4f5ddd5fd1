/** Removes the containers that a killed run of an older version has left. All its runs with labels shared one Compose project. */

import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { LABELLED_PROJECT, labelledCompose } from '../../inputs/compose/labels.ts';
import { GamedayError } from '../../model/error.ts';
import type { StoredRun } from '../../run/index.ts';

/** See `Backend.cleanUp`. */
export async function cleanUpOlderRun({ directory, record }: StoredRun, root: string): Promise<string | undefined> {
  // The file has the ids of the run's containers. It is empty until all have started.
  const file = join(directory.path, 'containers.txt');
  if (!existsSync(file)) return undefined;
  const compose = (...words: string[]) => labelledCompose(record.system, record.home ?? root, words);
  const own = readFileSync(file, 'utf8').split('\n').filter(Boolean);
  const existing = (await compose('ps', '--all', '--quiet')).split('\n').filter(Boolean);
  if (own.length === 0 && existing.length > 0)
    throw new GamedayError(
      'COMPOSE',
      'it was killed while its containers were starting, so the existing containers may belong to another run',
      {
        hint: `if no other run uses Compose, remove them with \`docker compose -p ${LABELLED_PROJECT} down --volumes\``,
      },
    );
  const isOwner = existing.some((id) => own.includes(id));
  if (isOwner) await compose('down', '--volumes', '--timeout', '0');
  rmSync(file);
  return isOwner ? 'removed its containers' : undefined;
}
