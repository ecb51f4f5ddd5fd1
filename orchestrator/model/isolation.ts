/** Decides whether the nodes of a run get network namespaces, in which Gameday injects the faults of the network. */
import type { SystemManifest } from '../../api/system.ts';
import { GamedayError } from './error.ts';
import { FAULTS, type FaultKind } from './fault_kinds.ts';
import { hasLinks } from './links.ts';

/** The kinds that nftables injects. It cannot delay a packet, so a link filter injects `latency`, and `stall` needs proxies. */
const FILTER_FAULTS = ['partition', 'packet_loss', 'bandwidth', 'reset'] as const satisfies FaultKind[];
export type FilterFaultKind = (typeof FILTER_FAULTS)[number];

function isFilterFault(kind: FaultKind): kind is FilterFaultKind {
  return FILTER_FAULTS.some((each) => each === kind);
}

/** The kinds that nodes in namespaces can have without proxies. */
export const NAMESPACE_FAULTS: readonly FaultKind[] = [...FILTER_FAULTS, 'latency'];

/** Whether some run of the system may have namespaces. A manifest with `links` has to ask for them. */
export function canBeIsolated(manifest: SystemManifest): boolean {
  return manifest.start !== undefined && (manifest.network === 'isolated' || !hasLinks(manifest));
}

/**
 * Whether packet loss needs namespaces. It does if the nodes talk only through backing servers, and so have no port for
 * peers.
 */
export function losesPacketsOnlyIfIsolated(manifest: SystemManifest): boolean {
  return manifest.start !== undefined && manifest.links === undefined && hasLinks(manifest);
}

/** Whether the system asks for namespaces, and has no proxies to fall back on. */
export function isAlwaysIsolated(manifest: SystemManifest): boolean {
  return manifest.network === 'isolated' && !hasLinks(manifest);
}

/** @throws USAGE if the nodes expect a network of their own: they might listen on all addresses, or all on one port */
export function assertFitsLoopback(manifest: SystemManifest): void {
  if (!isAlwaysIsolated(manifest)) return;
  throw new GamedayError(
    'USAGE',
    `${manifest.name} has \`network: 'isolated'\`, and only \`run\`, \`start\`, \`drill\` and \`search\` make network namespaces`,
    { hint: 'without that field its nodes start on loopback, and scenarios that cut the network still get namespaces' },
  );
}

/**
 * Returns whether a run needs network namespaces. With `preferred`, a machine without them uses loopback and the
 * proxies of `links`.
 */
export function isolationOf(
  manifest: SystemManifest,
  faults: readonly { readonly kind: FaultKind }[],
): 'needed' | 'preferred' | 'none' {
  if (losesPacketsOnlyIfIsolated(manifest) && faults.some(({ kind }) => kind === 'packet_loss')) return 'needed';
  if (!canBeIsolated(manifest)) return 'none';
  if (!hasLinks(manifest))
    return isAlwaysIsolated(manifest) || faults.some(({ kind }) => NAMESPACE_FAULTS.includes(kind)) ? 'needed' : 'none';
  const needsProxies = faults.some(({ kind }) => FAULTS[kind].family === 'link' && !isFilterFault(kind));
  return needsProxies ? 'none' : 'preferred';
}
