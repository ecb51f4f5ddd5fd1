/** Applies `--targets` to a manifest. */

import type { SystemManifest } from '../../../api/system.ts';
import { listText } from '../../../basics/list_text.ts';
import { mask } from '../../../basics/secrets/mask.ts';
import { manifestError } from '../../inputs/manifest/file.ts';
import { BASE_URL_FORM, duplicateTargets, isBaseUrl, portOf } from '../../inputs/manifest/targets.ts';
import { groupsOf } from '../../model/groups.ts';

/** The system with its nodes at these base URLs. It keeps its hooks. Throws MANIFEST_INVALID for a wrong address. */
export function atTargets(manifest: SystemManifest, targets: readonly string[]): SystemManifest {
  const wrong = targets.filter((target) => !isBaseUrl(target)).map((target) => `"${mask(target, 'address')}"`);
  if (wrong.length > 0)
    throw manifestError('--targets', [
      `${wrong.join(', ')}: expected base URLs such as http://10.0.0.1:2379, ${BASE_URL_FORM}, separated by commas`,
    ]);
  const { start: _, ...rest } = manifest;
  const moved = {
    ...rest,
    ...loadedGroupAlone(manifest, targets.length),
    elsewhere: { ...manifest.elsewhere, targets, ...(manifest.groups && { backing: [] }) },
  };
  const mistakes = [...duplicateTargets(targets), ...targets.flatMap((target) => [...portOf(target, moved)])];
  if (mistakes.length > 0) throw manifestError('--targets', mistakes);
  return moved;
}

/** The addresses are those of the group that takes load. Gameday does not know where the other groups run. */
function loadedGroupAlone(manifest: SystemManifest, count: number): Pick<SystemManifest, 'groups'> {
  if (manifest.groups === undefined) return {};
  const loaded = groupsOf(manifest).filter(({ takesLoad }) => takesLoad);
  if (loaded.length > 1)
    throw manifestError('--targets', [
      `${listText(loaded.map(({ name }) => name))} take load, and an address does not show its group: write a manifest without \`groups\` for these nodes`,
    ]);
  const { name, ...group } = loaded[0]!;
  return { groups: { [name]: { ...group, nodes: { default: count, min: count, max: count } } } };
}
