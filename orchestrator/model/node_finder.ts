/** Matches the addresses that the load used to the nodes. */
import { memberLabels, nodeLabel } from './members.ts';
import type { RunRecord } from './record.ts';
import { routeOf } from './routes.ts';

const DEFAULT_PORTS: Readonly<Record<string, string>> = { 'http:': '80', 'ws:': '80', 'https:': '443', 'wss:': '443' };
/** Host names that a client resolves to this machine. */
const LOOPBACK = /^(localhost\.?|.+\.localhost|127\.0\.0\.1|0\.0\.0\.0|\[::1?\]|\[::ffff:7f00:1\])$/;

/**
 * Normalises an address to a form such as `localhost:8080`. A gRPC address has no scheme or a resolver's scheme, and
 * its default port is 443.
 */
function canonical(address: string): string {
  const withScheme = /^(https?|wss?):\/\//i.test(address) ? address : `https://${address.replace(/^\w+:\/{2,3}/, '')}`;
  const url = URL.parse(withScheme);
  if (url === null) return address;
  return `${LOOPBACK.test(url.hostname) ? 'localhost' : url.hostname}:${url.port || DEFAULT_PORTS[url.protocol]}`;
}

/**
 * Returns a function that names the owner of an address: `node 1`, `orders at http://localhost:8082`, an entry of
 * `load.via`, or undefined.
 */
export function nodeFinder(record: RunRecord): (address: string) => string | undefined {
  const { nodes, scenario, bridge, routes } = record;
  const labels = memberLabels(record);
  const known = new Map((scenario.load.via ?? []).map((url) => [canonical(url), canonical(url)]));
  if (bridge !== undefined) known.set(canonical(bridge.url), 'the bridge');
  const listeners = nodes.flatMap(({ index, url, ports }) => {
    const host = canonical(url).replace(/:\d+$/, '');
    const addresses = new Set([canonical(url), ...Object.values(ports).map((port) => `${host}:${port}`)]);
    return [...addresses].map((address) => ({ address, index }));
  });
  // Nodes behind one proxy differ only by path, and requests are not counted by path.
  for (const [address, some] of Map.groupBy(listeners, (listener) => listener.address))
    known.set(address, some.length === 1 ? nodeLabel(some[0]!.index, labels) : `the nodes at ${address}`);
  return (address) => {
    const route = routeOf(routes, address);
    if (route === undefined) return known.get(canonical(address));
    return route.node === undefined ? `${route.service} at ${address}` : nodeLabel(route.node, labels);
  };
}
