/**
 * Keeps a user's k6 script to the system under test, and to what the manifest allows. k6 looks each connection up in its option
 * `hosts`, so this holds wherever the script has an address from. Modules that it imports by URL are not affected.
 */

import { lookup } from 'node:dns/promises';
import { isIPv4, isIPv6 } from 'node:net';
import { noteBlocked } from '../../context/blocked.ts';
import type { RunContext } from '../../context/run_context.ts';
import { scriptFile } from '../../inputs/scenario/script_file.ts';
import type { Cluster } from '../../members/types.ts';
import { covers, type Place, placesOf, placeText, plainHost } from '../../model/allow.ts';
import { hostPortOf, isLoopbackName } from '../../model/routes.ts';
import { type FenceOptions, isOwnScript } from '../../programs/k6/entry.ts';
import { sourcesOf } from '../../programs/k6/imports.ts';
import { localHosts } from '../../programs/k6/machine_addresses.ts';
import { listeningPorts } from '../../programs/process/listening.ts';
import { browserVariables, isCallOfBrowser } from './browser.ts';
import { fenceOptions } from './patterns.ts';
import { openSink } from './sink.ts';

export interface Fence extends Disposable {
  readonly options: FenceOptions;
  /** Variables for k6. */
  readonly environment: Readonly<Record<string, string>>;
}

/** Matches the hosts that can have no entry for a single port: wildcards, IPv6 addresses, and names with an underscore. */
const NO_ENTRY = /[*:_]/;
const BROWSER = /k6\/(experimental\/)?browser/;
const WEB_PORTS = [80, 443];

type Routes = Record<string, string>;

/**
 * Returns undefined for Gameday's own scripts, which call only the nodes.
 * @param urls what the script is given besides the members' addresses
 */
export async function openFence(
  run: RunContext,
  cluster: Cluster,
  urls: readonly string[],
): Promise<Fence | undefined> {
  const { home, manifest, scenario } = run.options.loaded;
  const script = scriptFile(home, scenario.load);
  if (isOwnScript(script, run.options.root)) return undefined;
  const allowed = placesOf(manifest.allow);
  const system = placesOfSystem(cluster, [...urls, ...(scenario.load.via ?? [])]);
  const ofNames = system.filter(({ host }) => !hasFixedAddress(host));
  const wholeHosts = [...allowed.filter(({ host, port }) => port === undefined || NO_ENTRY.test(host)), ...ofNames];
  const open = [...new Set(wholeHosts.map(({ host }) => host))];
  const hasBrowser = sourcesOf(script).some((source) => BROWSER.test(source));
  const variables = { ...process.env, ...manifest.environment };
  const proxyIn = (name: string) => hostPortOf(variables[name] || variables[name.toLowerCase()] || '');
  const [proxy, secureProxy] = [proxyIn('HTTP_PROXY'), proxyIn('HTTPS_PROXY')];
  const mayReach = (place: Place) => covers([...allowed, ...system], place);
  const server = await openSink({
    block: (place) => {
      if (!(hasBrowser && place && isCallOfBrowser(place))) noteBlocked(run, { by: 'k6', ...place });
    },
    proxyFor: (place, isTunnel) => (mayReach(place) ? (isTunnel && secureProxy) || proxy : undefined),
  });
  const sink = `127.0.0.1:${server.port}`;
  const refused = [proxy ?? [], secureProxy ?? [], cluster.front?.others ?? []]
    .flat()
    .filter((each) => !mayReach(each));
  const intoRun = { ...routesOfSystem(system), ...cluster.front?.hosts };
  // The patterns that leave whole hosts open do not fit on a browser's command line. Those hosts then get entries, too.
  const outwards = await (hasBrowser
    ? routesOfAllowed([...allowed, ...ofNames], WEB_PORTS, cluster.front?.hosts)
    : routesOfAllowed(allowed, [], cluster.front?.hosts));
  const routes = { ...Object.fromEntries(refused.map((each) => [placeText(each), sink])), ...outwards, ...intoRun };
  const needsIPv6 = (await Promise.all(open.map(addressOf))).some((address = '') => isIPv6(address));
  const patterns = fenceOptions({ routes: expressible(routes), open: hasBrowser ? [] : open, needsIPv6, sink });
  const withPort = allowed.filter(({ port }) => port !== undefined).map(placeText);
  const openPorts = [...Object.keys(outwards), ...withPort].filter((key) => !(key in intoRun));
  return {
    options: { ...patterns, open, openPorts, hasBrowser, sink },
    environment: hasBrowser ? browserVariables(wholeHosts, sink, variables) : {},
    [Symbol.dispose]: server.close,
  };
}

/** A process may listen on more ports than the manifest names. */
function placesOfSystem({ all }: Cluster, urls: readonly string[]): Place[] {
  const ofMembers = all.flatMap(({ member: { address, processes } }) => {
    const { host = '127.0.0.1', ports = {} } = address?.place ?? {};
    const listened = listeningPorts(processes?.ids() ?? []) ?? [];
    return [...Object.values(ports), ...listened].map((port) => ({ host, port }));
  });
  const named = [...urls, ...all.flatMap(({ member }) => member.address?.url ?? [])].flatMap(
    (url) => hostPortOf(url) ?? [],
  );
  return [...ofMembers, ...named].map(({ host, port }) => ({ host: plainHost(host), port }));
}

/** A port on loopback is reached under all names of this machine. */
function routesOfSystem(system: readonly Place[]): Routes {
  const local = localHosts();
  const fixed = system.filter(({ host }) => hasFixedAddress(host));
  const to = ({ host, port }: Place) => `${isIPv4(host) ? host : '127.0.0.1'}:${port}`;
  const ofNames = fixed.flatMap((place) =>
    isLoopbackName(place.host) ? local.map((host) => [`${host}:${place.port}`, to(place)]) : [],
  );
  return Object.fromEntries([...ofNames, ...fixed.map((place) => [placeText(place), to(place)])]);
}

/**
 * A host that is allowed on one port needs an entry. So does one on a port that leads into the cluster under all other names.
 * @param further more ports for which a host that is allowed on all needs one
 */
async function routesOfAllowed(
  allowed: readonly Place[],
  further: readonly number[],
  ofCluster: Readonly<Routes> = {},
): Promise<Routes> {
  const taken = Object.keys(ofCluster).flatMap((key) => (key.startsWith('*:') ? Number(key.slice(2)) : []));
  const local = localHosts();
  const entries = allowed.map(async ({ host, port }) => {
    const address = NO_ENTRY.test(host) ? undefined : await addressOf(host);
    if (address === undefined) return [];
    const isHere = isLoopbackName(address) || local.includes(address);
    // On this machine, those ports are the ones of the user's own stack.
    const ports = (port === undefined ? [...taken, ...further] : [port]).filter(
      (each) => !(isHere && taken.includes(each)),
    );
    return ports.map((each) => [`${host}:${each}`, placeText({ host: address, port: each })]);
  });
  return Object.fromEntries((await Promise.all(entries)).flat());
}

/** k6 refuses a key with an underscore or an IPv6 address. */
function expressible(routes: Routes): Routes {
  return Object.fromEntries(Object.entries(routes).filter(([key]) => /^[a-z\d*.-]+:\d+$/.test(key)));
}

/** The address of any other name may change during the run, as that of a pod does. */
function hasFixedAddress(host: string): boolean {
  return isIPv4(host) || host === 'localhost';
}

/** Returns an IPv6 address only if the host has no other, and undefined if the host is unknown. */
async function addressOf(host: string): Promise<string | undefined> {
  const found = await lookup(host, { order: 'ipv4first' }).catch(() => undefined);
  return found?.address;
}
