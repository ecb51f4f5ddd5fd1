/** Applies `--targets` to a manifest. */

import type { SystemManifest } from '../../../api/system.ts';
import { BASE_URL_FORM, duplicateTargets, isBaseUrl, manifestError, portOf } from '../../inputs/index.ts';
import { withoutPassword } from '../../model/index.ts';

/** The system with its nodes at these base URLs. It keeps its hooks. Throws MANIFEST_INVALID for a wrong address. */
export function atTargets(manifest: SystemManifest, targets: readonly string[]): SystemManifest {
  const wrong = targets.filter((target) => !isBaseUrl(target)).map((target) => `"${withoutPassword(target)}"`);
  if (wrong.length > 0)
    throw manifestError('--targets', [
      `${wrong.join(', ')}: expected base URLs such as http://10.0.0.1:2379, ${BASE_URL_FORM}, separated by commas`,
    ]);
  const { start: _, ...rest } = manifest;
  const moved = { ...rest, elsewhere: { ...manifest.elsewhere, targets } };
  const mistakes = [...duplicateTargets(targets), ...targets.flatMap((target) => [...portOf(target, moved)])];
  if (mistakes.length > 0) throw manifestError('--targets', mistakes);
  return moved;
}
