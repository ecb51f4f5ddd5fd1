/** A filter is a container that drops or delays what another container sends. `tools/link_filter/main.go` has its program. */

import { LINK_FILTER } from '../../../../tools/programs/obtain.ts';
import { LinkFilter } from '../../../programs/link_filter.ts';
import { filterLabel, helperImage } from '../copy_place.ts';

/** The filter needs NET_ADMIN for its device and routes, and NET_RAW to read packets and send them on. */
const PERMISSIONS = '--cap-drop ALL --cap-add NET_ADMIN --cap-add NET_RAW --read-only'.split(' ');

/** Starts a filter in the network namespace of a container. */
export function startFilter(copy: string, container: string): LinkFilter {
  const place = ['--network', `container:${container}`, '--label', filterLabel(copy)];
  const words = ['run', '--interactive', '--rm', '--pull', 'never', '--log-driver', 'none', ...place, ...PERMISSIONS];
  return new LinkFilter(['docker', ...words, helperImage(copy, LINK_FILTER.name), `/${LINK_FILTER.name}`]);
}
