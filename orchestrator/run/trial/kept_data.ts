/** Keeps the nodes' data of a trial that has found something. */
import { lstatSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { orUndefined } from '../../../basics/or_undefined.ts';
import type { ClusterNode } from '../../members/types.ts';
import type { KeptData } from '../../model/trial.ts';

/** The most that is kept of all nodes of one trial. */
const KEPT_BYTES_MAX = 2 ** 30;
const BLOCK_BYTES = 512;

type Holder = Pick<ClusterNode, 'name' | 'place' | 'state' | 'disk' | 'kill'>;

/**
 * Kills the nodes, so that no shutdown changes their files, and turns the disks of those that fit the limit into plain
 * folders. The nodes that have ended come first. Returns undefined if the data are not on this machine.
 * @returns also the folders that do not fit, which the caller deletes once their disks are gone
 */
export async function keepData(
  members: readonly Holder[],
  bytesMax = KEPT_BYTES_MAX,
): Promise<{ readonly data: KeptData; readonly surplus: readonly string[] } | undefined> {
  if (members.some(({ place }) => place.dataDirectory === '')) return undefined;
  const ended = members.filter(({ state }) => state === 'stopped');
  const others = members.filter((member) => !ended.includes(member));
  await Promise.all(others.map((member) => member.kill()));
  const leftOut: Holder[] = [];
  let bytes = 0;
  for (const member of [...ended, ...others]) {
    const own = bytesIn(member.place.dataDirectory);
    if (bytes + own > bytesMax) leftOut.push(member);
    else {
      await member.disk?.remove();
      bytes += own;
    }
  }
  return {
    data: { bytes, bytesMax, leftOut: leftOut.map(({ name }) => name) },
    surplus: leftOut.map(({ place }) => place.dataDirectory),
  };
}

/** Counts the blocks in use, since logs are often sparse. It follows no link. */
function bytesIn(path: string): number {
  const stats = orUndefined(() => lstatSync(path));
  if (stats === undefined) return 0;
  const names = stats.isDirectory() ? (orUndefined(() => readdirSync(path)) ?? []) : [];
  return names.reduce((sum, name) => sum + bytesIn(join(path, name)), stats.blocks * BLOCK_BYTES);
}
