/** A node is replaced by an empty one at the same place. The folders of the earlier nodes stay, and count the replacements. */
import { mkdirSync, readdirSync, renameSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import type { NodePlace } from '../../api/system.ts';
import { orUndefined } from '../files/or_undefined.ts';

/** Returns how often the node at the place was replaced. */
export function generationAt({ dataDirectory }: NodePlace): number {
  const prefix = `${basename(dataDirectory)}.`;
  const names = (orUndefined(() => readdirSync(dirname(dataDirectory))) ?? []).filter((name) =>
    name.startsWith(prefix),
  );
  return Math.max(0, ...names.map((name) => Number(/\.(?:damaged|replaced)-(\d+)$/.exec(name)?.[1] ?? 0)));
}

/**
 * Moves the data of a node aside, for examination.
 * @param count the number of nodes in the cluster
 * @returns an id that no member ever had: the node's position, plus `count` for each time that it was replaced
 */
export function moveDataAside(place: NodePlace, count: number, why: 'damaged' | 'replaced'): number {
  const times = generationAt(place) + 1;
  // A replacement that failed before the new node started has left no directory.
  mkdirSync(place.dataDirectory, { recursive: true });
  renameSync(place.dataDirectory, `${place.dataDirectory}.${why}-${times}`);
  return (place.id ?? place.index) + times * count;
}
