/**
 * Merges a script's option `hosts` with that of a run. k6 looks an address up only once, so an entry of the script that names a
 * published port would lead to the user's own containers. This runs inside k6, since a script may compute its options.
 */

type Hosts = Readonly<Record<string, string>>;

/** k6 resolves no name in the target of an entry: it connects to this machine instead. */
const IP = /^\d+(\.\d+){3}$|:/;
const LOOPBACK = /^(127\.|0\.0\.0\.0$|[0:]+1?$)/;

/**
 * @param ofRun has a key `*:PORT` or `127.0.0.1:PORT` for each port of this machine that the run redirects
 * @param machineIps the addresses of this machine's network interfaces
 */
export function mergeHosts(own: Hosts | null | undefined, ofRun: Hosts, machineIps: readonly string[]): Hosts {
  const redirected = (port: string) => ofRun[`127.0.0.1:${port}`] ?? ofRun[`*:${port}`];
  const sharedPorts = Object.keys(ofRun).flatMap((key) => /^127\.0\.0\.1:(\d+)$/.exec(key)?.[1] ?? []);
  const merged: Record<string, string> = {};
  for (const [written, target] of Object.entries(own ?? {})) {
    // k6 ignores case, and would choose at random between two spellings.
    const key = written.toLowerCase();
    merged[key] = target;
    const { host, port = split(key).port } = split(target);
    if (IP.test(host) && !LOOPBACK.test(host) && !machineIps.includes(host)) continue;
    if (port !== undefined) merged[key] = redirected(port) ?? target;
    else for (const shared of sharedPorts) merged[`${key}:${shared}`] ??= redirected(shared)!;
  }
  return { ...merged, ...ofRun };
}

/** To k6, port 0 means the port of the request. An IPv4 address in the notation of IPv6 is returned as IPv4. */
function split(address: string): { readonly host: string; readonly port: string | undefined } {
  const [, host = address, port] = /^([^:]*|\[.*\]):0*(\d*)$/.exec(address) ?? [];
  return { host: host.toLowerCase().replace(/^\[?(::ffff:)?|\]$/g, ''), port: port || undefined };
}
