/** A filter is a container that drops or delays what another container sends. `tools/link_filter/main.go` has its program. */

import { Readable } from 'node:stream';
import { LINK_FILTER } from '../../../../tools/programs/obtain.ts';
import { docker, LinkFilter } from '../../../programs/index.ts';
import { filterLabel } from '../removal.ts';

/** The filter needs NET_ADMIN for its device and routes, and NET_RAW to read packets and send them on. */
const PERMISSIONS = '--cap-drop ALL --cap-add NET_ADMIN --cap-add NET_RAW --read-only'.split(' ');

/** The name has the prefix of the copy's images, so the image is removed with them. */
function imageName(copy: string): string {
  return `${copy}-gameday-${LINK_FILTER.name}`;
}

/** Makes an image that holds only the filter's program, which lies in `folder`. No registry is asked. */
export async function importFilterImage(copy: string, folder: string, signal: AbortSignal): Promise<void> {
  const { create } = await import('tar');
  const input = Readable.from(create({ cwd: folder, portable: true }, [LINK_FILTER.name]));
  await docker(['import', '-', imageName(copy)], { input, signal });
}

/** Starts a filter in the network namespace of a container. */
export function startFilter(copy: string, container: string): LinkFilter {
  const place = ['--network', `container:${container}`, '--label', filterLabel(copy)];
  const words = ['run', '--interactive', '--rm', '--pull', 'never', '--log-driver', 'none', ...place, ...PERMISSIONS];
  return new LinkFilter(['docker', ...words, imageName(copy), `/${LINK_FILTER.name}`]);
}
