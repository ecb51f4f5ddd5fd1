/**
 * Merges a script's options on hosts with those by which a run keeps it to the system under test. k6 looks an address up only once,
 * so an entry of the script's own `hosts` could point anywhere. This runs inside k6, since a script may compute its options.
 */

type Hosts = Readonly<Record<string, string>>;

interface Options {
  readonly hosts?: Hosts | null | undefined;
  readonly blockHostnames?: readonly string[] | undefined;
  readonly blacklistIPs?: readonly string[] | undefined;
}

/** `FenceOptions` in `orchestrator/programs/k6/entry.ts` explains these. */
interface Fence extends Options {
  readonly hosts: Hosts;
  readonly open: readonly string[];
  readonly openPorts: readonly string[];
  readonly exempt?: readonly string[];
  readonly sink: string;
}

/** k6 resolves no name in the target of an entry: it connects to this machine instead. */
const IP = /^\d+(\.\d+){3}$|:/;
const LOOPBACK = /^(127\.|0\.0\.0\.0$|[0:]+1?$)/;

export function fenced(own: Options | undefined, fence: Fence): Options {
  const joined = (name: 'blockHostnames' | 'blacklistIPs') => [...(own?.[name] ?? []), ...(fence[name] ?? [])];
  const intoRun = Object.entries(routesOf(fence)).filter(([key]) => !fence.openPorts.includes(key));
  for (const wildcard of fence.exempt ?? []) assertNotExempt(Object.keys(own?.hosts ?? {}), wildcard);
  return {
    hosts: { ...fence.hosts, ...ownHosts(own?.hosts ?? {}, fence), ...Object.fromEntries(intoRun) },
    blockHostnames: joined('blockHostnames'),
    blacklistIPs: joined('blacklistIPs'),
  };
}

/** A browser would go to the real host of a name that the script redirects. */
function assertNotExempt(keys: readonly string[], wildcard: string): void {
  const matches = (pattern: string, name: string) => pattern.startsWith('*') && name.endsWith(pattern.slice(1));
  const host = keys.map((key) => split(key).host).find((each) => matches(wildcard, each) || matches(each, wildcard));
  if (host === undefined) return;
  throw new Error(`a browser ignores ${host} in \`hosts\` while ${wildcard} is allowed: allow its hosts by name`);
}

function routesOf({ hosts }: Fence): Hosts {
  return Object.fromEntries(Object.entries(hosts).filter(([key]) => key.includes(':')));
}

/** Each entry goes where the run redirects its target. It stays as it is only if its name or its target is allowed. */
function ownHosts(own: Hosts, fence: Fence): Hosts {
  const routes = routesOf(fence);
  const knownPorts = new Set([
    '80',
    '443',
    ...[...Object.keys(routes), ...fence.openPorts].map((key) => split(key).port!),
  ]);
  const isOpen = (host: string) =>
    fence.open.some((each) => (each.startsWith('*') ? host.endsWith(each.slice(1)) : host === each));
  const merged: Record<string, string> = {};
  for (const [written, target] of Object.entries(own)) {
    // k6 ignores case, and would choose at random between two spellings.
    const from = split(written.toLowerCase());
    const to = split(target);
    const isHere = !IP.test(to.host) || LOOPBACK.test(to.host);
    const isWhollyOpen = isOpen(from.host) || isOpen(to.host);
    const route = (port: string, stays: boolean) => {
      const ofAllNames = isHere || !stays ? routes[`*:${port}`] : undefined;
      return routes[`${to.host}:${port}`] ?? (isHere ? routes[`127.0.0.1:${port}`] : undefined) ?? ofAllNames;
    };
    if (isWhollyOpen && from.port === undefined) merged[from.host] = (to.port && route(to.port, true)) || target;
    for (const port of from.port === undefined ? knownPorts : [from.port]) {
      const asWritten = to.port === undefined ? `${to.host.includes(':') ? `[${to.host}]` : to.host}:${port}` : target;
      const stays = isWhollyOpen || fence.openPorts.includes(`${from.host}:${port}`);
      const redirected = route(to.port ?? port, stays) ?? (stays ? asWritten : fence.sink);
      if (from.port === undefined) merged[`${from.host}:${port}`] ??= redirected;
      else merged[`${from.host}:${port}`] = redirected;
    }
  }
  return merged;
}

/** To k6, port 0 means the port of the request. An IPv4 address in the notation of IPv6 is returned as IPv4. */
function split(address: string): { readonly host: string; readonly port: string | undefined } {
  const [, host = address, port] = /^([^:]*|\[.*\]):0*(\d*)$/.exec(address) ?? [];
  return { host: host.toLowerCase().replace(/^\[?(::ffff:)?|\]$/g, ''), port: port || undefined };
}
