/** Says which kinds of faults a system supports, and what its manifest lacks for the others. */

import type { Elsewhere, SystemManifest } from '../../../api/system.ts';
import { listText } from '../../../basics/list_text.ts';
import type { WithContainers } from '../../model/containers.ts';
import { FAULT_KINDS, FAULTS, type FaultKind, familyOf, type Hook } from '../../model/fault_kinds.ts';
import { groupsOf } from '../../model/groups.ts';
import { canBeIsolated, losesPacketsOnlyIfIsolated, NAMESPACE_FAULTS } from '../../model/isolation.ts';
import { hasLinks } from '../../model/links.ts';
import { canChange } from '../../model/membership.ts';

export function supportedFaults(manifest: SystemManifest): FaultKind[] {
  return FAULT_KINDS.filter((kind) => missingFor(kind, manifest) === undefined);
}

/** Returns the hooks that remote nodes lack for the fault. Returns null if hooks cannot inject it. */
export function missingHooks(kind: FaultKind, elsewhere: Elsewhere | undefined): readonly Hook[] | null {
  return FAULTS[kind].hooks?.filter((hook) => elsewhere?.[hook] === undefined) ?? null;
}

/** Returns the fields that the manifest lacks for the fault, in words. Returns undefined if it supports the fault. */
export function missingFor(kind: FaultKind, manifest: SystemManifest): string | undefined {
  const missing = missingFields(kind, manifest);
  return missing.length === 0 ? undefined : listText(missing);
}

function missingFields(kind: FaultKind, manifest: WithContainers): string[] {
  const { alsoNeeds } = FAULTS[kind];
  const field = (name: keyof SystemManifest) => (manifest[name] === undefined ? [`\`${name}\``] : []);
  const listed = (kinds: readonly string[] = [], name: string) =>
    kinds.includes(kind) ? [] : [`"${kind}" in \`${name}\``];
  const own = alsoNeeds === undefined ? [] : field(alsoNeeds);
  const hooks = manifest.start === undefined ? missingHooks(kind, manifest.elsewhere) : [];
  if (NAMESPACE_FAULTS.includes(kind) && canBeIsolated(manifest)) return own;
  if (kind === 'packet_loss' && losesPacketsOnlyIfIsolated(manifest)) return own;
  // An upgrade is a restart with other values of the parameters.
  if (kind === 'upgrade' && manifest.faults?.includes('restart')) return field('start');
  if (kind === 'latency' && manifest.containers !== undefined) return own;
  // Proxies and fault endpoints are set up before the nodes start, so those families need `start`.
  switch (familyOf(kind, manifest)) {
    case 'process':
      if (hooks === null) return field('start');
      return [...listed(manifest.faults, 'faults'), ...own, ...hooks.map((hook) => `\`elsewhere.${hook}\``)];
    case 'link':
      if (manifest.start === undefined && hooks?.length === 0) return own;
      return [...(hasLinks(manifest) ? [] : field('links')), ...own, ...field('start')];
    case 'network':
      return [...field('links'), ...own, ...field('start')];
    case 'node':
      return [...listed(manifest.nodeFaults?.kinds, 'nodeFaults.kinds'), ...own, ...field('start')];
    case 'disk':
      return [...own, ...field('start')];
    case 'operator':
      return [...(manifest.connect === undefined ? field('operations') : []), ...own];
    case 'membership':
      return [
        ...(groupsOf(manifest).some((group) => canChange(kind, group, manifest)) ? [] : ['`membership`']),
        ...field('start'),
      ];
    case 'gameday':
      return own;
  }
}
