/** Validates the addresses of remote nodes. */

import type { ElsewhereTarget, SystemManifest } from '../../../api/system.ts';
import { orUndefined } from '../../../basics/or_undefined.ts';
import { mask } from '../../../basics/secrets/mask.ts';
import { baseUrl, urlOf } from '../../model/node_address.ts';

/** Yields a problem if a remote node serves its metrics on a port whose number the target does not give. */
export function* portOf(target: ElsewhereTarget, { metrics, ports }: SystemManifest): Iterable<string> {
  const port = metrics?.port;
  if (port === undefined || port === ports[0]!.name) return;
  if (typeof target === 'object' && target.ports?.[port] !== undefined) return;
  const url = mask(urlOf(target), 'address');
  yield `the metrics of ${url} are on its port "${port}", whose number is missing: write the target as { url: '${url}', ports: { ${port}: 9100 } } in \`elsewhere.targets\``;
}

/** The form that `isBaseUrl` accepts, in words for messages. */
export const BASE_URL_FORM = 'without `?` or `#`, and with a user and a password percent-encoded';

/** Whether the value is an HTTP URL to which scripts and the manifest's functions can append paths: it has no query or fragment. */
export function isBaseUrl(it: unknown): boolean {
  if (typeof it !== 'string' || !URL.canParse(it)) return false;
  const { protocol, pathname, search, hash, username, password } = new URL(it);
  // An `@` after the host is the end of a password that has a slash in it.
  if (!/^https?:$/.test(protocol) || search !== '' || hash !== '' || pathname.includes('@')) return false;
  return orUndefined(() => decodeURIComponent(`${username}:${password}${pathname}`)) !== undefined;
}

/** Yields a problem for each repeated address: a node that is listed twice would always agree with itself. */
export function* duplicateTargets(targets: readonly ElsewhereTarget[]): Iterable<string> {
  const urls = targets.map((target) => baseUrl(urlOf(target)));
  for (const [index, url] of urls.entries())
    if (urls.indexOf(url) < index) yield `${url} appears twice: list each node once`;
}
