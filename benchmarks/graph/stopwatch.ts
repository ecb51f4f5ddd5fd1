/**
 * Loaded into each node of a measurement with `--import stopwatch.ts?DIRECTORY`: notes when it first shows each element of another node, and writes that into
 * the directory when the node ends.
 */
import { subscribe } from 'node:diagnostics_channel';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isMainThread } from 'node:worker_threads';
import { CHANGES_CHANNEL, machineSeconds, numberOf, type ShownChange } from './arrivals.ts';

const directory = decodeURIComponent(new URL(import.meta.url).search.slice(1));

if (isMainThread) {
  /** Number and time of each element, in turn. */
  const arrivals: number[] = [];
  subscribe(CHANGES_CHANNEL, (message) => {
    const { id, isOwn } = message as ShownChange;
    if (!isOwn) arrivals.push(numberOf(id), machineSeconds());
  });
  process.on('exit', () => writeFileSync(join(directory, `${process.pid}.json`), JSON.stringify(arrivals)));
}
