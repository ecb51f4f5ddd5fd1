/** What must hold for the addresses of nodes that run elsewhere. */
import type { ElsewhereTarget, SystemManifest } from '../../kit/system.ts';

/** Where nodes run elsewhere, only the URL's port is known. */
export function* portOf(target: ElsewhereTarget, { metrics, ports }: SystemManifest): Iterable<string> {
  const port = metrics?.port;
  if (port === undefined || port === ports[0]!.name) return;
  if (typeof target === 'object' && target.ports?.[port] !== undefined) return;
  const url = typeof target === 'string' ? target : target.url;
  yield `the metrics of ${url} are on its port "${port}", whose number is missing: write the target as { url: '${url}', ports: { ${port}: 9100 } } in \`elsewhere.targets\``;
}

export function isBaseUrl(it: unknown): boolean {
  if (typeof it !== 'string' || !URL.canParse(it)) return false;
  const { protocol, pathname, search, hash, username, password } = new URL(it);
  // Addresses are shown, and kept in run.json and in reports.
  const isPublic = username === '' && password === '';
  return /^https?:$/.test(protocol) && pathname === '/' && search === '' && hash === '' && isPublic;
}

/** For a message about an address that was refused, perhaps because of its password. */
export function withoutPassword(text: string): string {
  return text.replaceAll(/\/\/[^/\s]*@/g, '//…@');
}

/** Nodes that are one and the same agree on everything. */
export function* sameTwice(targets: readonly ElsewhereTarget[]): Iterable<string> {
  const origins = targets.map((target) => new URL(typeof target === 'string' ? target : target.url).origin);
  for (const [index, origin] of origins.entries())
    if (origins.indexOf(origin) < index) yield `${origin} is there twice: give each node once`;
}
