/** A node whose data are damaged is replaced by an empty one at the same place, under an id that no member ever had. */
import { readdirSync, renameSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import type { NodePlace } from '../../../api/system.ts';

/**
 * Moves the data of a node aside, for examination.
 * @param count the number of nodes in the cluster
 * @returns the id of the replacement: the node's index, plus `count` for each time that it was replaced
 */
export function moveDataAside({ index, dataDirectory }: NodePlace, count: number): number {
  const prefix = `${basename(dataDirectory)}.damaged-`;
  const before = readdirSync(dirname(dataDirectory)).filter((name) => name.startsWith(prefix));
  const times = 1 + Math.max(0, ...before.map((name) => Number(name.slice(prefix.length))));
  renameSync(dataDirectory, `${dataDirectory}.damaged-${times}`);
  return index + times * count;
}
