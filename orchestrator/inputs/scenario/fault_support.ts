/** Says what a manifest needs for each kind of fault. `model/capabilities.ts` says what the place needs. */

import type { Elsewhere, SystemManifest } from '../../../api/system.ts';
import { listText } from '../../../basics/list_text.ts';
import { ANYWHERE, whyNotInjected } from '../../model/capabilities.ts';
import { FAULT_KINDS, FAULTS, type FaultKind, familyOf, type Hook } from '../../model/fault_kinds.ts';
import { groupsOf } from '../../model/groups.ts';
import { hasLinks } from '../../model/links.ts';
import { canChange } from '../../model/membership.ts';

/** The kinds that both the system and the place support. */
export function supportedFaults(manifest: SystemManifest, place = ANYWHERE): FaultKind[] {
  return FAULT_KINDS.filter((kind) => !whyNotInjected(place, kind, manifest) && !missingFor(kind, manifest, place));
}

/** Returns the hooks that remote nodes lack for the fault. Returns null if hooks cannot inject it. */
export function missingHooks(kind: FaultKind, elsewhere: Elsewhere | undefined): readonly Hook[] | null {
  if (kind === 'partition' && elsewhere?.cut !== undefined) return [];
  return FAULTS[kind].hooks?.filter((hook) => elsewhere?.[hook] === undefined) ?? null;
}

/** Returns the fields that the manifest lacks for the fault, in words. Returns undefined if it supports the fault. */
export function missingFor(kind: FaultKind, manifest: SystemManifest, place = ANYWHERE): string | undefined {
  const { alsoNeeds } = FAULTS[kind];
  const missing = [
    missingForFamily(kind, manifest) || [],
    alsoNeeds !== undefined && manifest[alsoNeeds] === undefined ? `\`${alsoNeeds}\`` : [],
    place.missingFields?.(kind, manifest) ?? [],
  ].flat();
  return missing.length === 0 ? undefined : listText(missing);
}

function missingForFamily(kind: FaultKind, manifest: SystemManifest): string | false {
  const unlisted = (kinds: readonly string[] = [], name: string) => !kinds.includes(kind) && `"${kind}" in \`${name}\``;
  if (kind === 'failover') return !manifest.faults?.includes('restart') && '"restart" in `faults`';
  // An upgrade is a restart with other values of the parameters.
  if (kind === 'upgrade' && manifest.faults?.includes('restart')) return false;
  if (kind === 'stall') return !hasLinks(manifest) && '`links`';
  switch (familyOf(kind, manifest)) {
    case 'process':
      return unlisted(manifest.faults, 'faults');
    case 'node':
      return unlisted(manifest.nodeFaults?.kinds, 'nodeFaults.kinds');
    case 'operator':
      return (manifest.connect ?? manifest.operations) === undefined && '`operations`';
    case 'membership': {
      const changing = groupsOf(manifest).filter(({ membership }) => membership);
      if (changing.length === 0) return '`membership`';
      return !changing.some((group) => canChange(kind, group)) && `"${kind}" in \`membership.faults\``;
    }
    default:
      return false;
  }
}
