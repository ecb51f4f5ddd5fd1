/**
 * Finds the files that processes leave outside their data directories. Nothing says whose a file is. But the kernel counts what
 * a process writes, and the file system shows what stays, so a member has left at most the smaller of the two. Pure.
 */

import type { Level } from './growth.ts';
import type { Sampled } from './series.ts';

/** The members have filled the disk by themselves if it lost what they wrote, within this factor. */
const MATCH = 4 / 3;
const UNCLEAR = {
  doubt: 'the disk does not fill at the pace of its writes, so the files may be those of another program',
  remedy: 'look for files that it leaves behind, or repeat the run while nothing else writes to the disk',
};

export function filesElsewhere(measured: readonly Sampled[]): Level[] {
  const named = (figure: string) => measured.filter(({ labels }) => labels.__name__ === `gameday_member_${figure}`);
  const of = (figure: string, owner: string) => named(figure).find(({ labels }) => labels.member === owner);
  const writers = named('written_bytes_total').flatMap((written) => {
    const owner = written.labels.member!;
    const room = of('disk_room_bytes', owner);
    const inData = gains(of('disk_bytes', owner));
    const bytes = gains(written).map((gain, cell) => Math.max(0, gain - Math.max(0, inData[cell] ?? 0)));
    return room === undefined ? [] : { owner, room, bytes };
  });
  const all = writers[0]?.bytes.map((_, cell) => writers.reduce((sum, { bytes }) => sum + bytes[cell]!, 0)) ?? [];
  return writers.map(({ owner, room, bytes }) => {
    const lost = gains(room).map((gain) => Math.max(0, -gain));
    const values = bytes.map((own, cell) => own && own * Math.min(1, lost[cell]! / all[cell]!));
    const limits = values.map((value, cell) => value + room.atEdges[cell + 1]!);
    const ratio = lost.at(-1)! / all.at(-1)!;
    return {
      source: 'usage',
      owner,
      title: 'disk use outside its data directory',
      unit: 'bytes',
      values,
      resource: 'disk',
      limit: limits.findLast(Number.isFinite),
      limits,
      unclear: ratio < MATCH && ratio > 1 / MATCH ? undefined : UNCLEAR,
    };
  });
}

/** Returns what a series has gained by the end of each cell. It keeps its value while it is absent. */
function gains(series: Sampled | undefined): number[] {
  const { atEdges = [] } = series ?? {};
  const first = atEdges.find(Number.isFinite) ?? 0;
  let last = first;
  return atEdges.slice(1).map((value) => {
    if (Number.isFinite(value)) last = value;
    return last - first;
  });
}
