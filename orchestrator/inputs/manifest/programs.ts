/** The programs that a system's nodes need. */

import type { ParameterValues, SystemManifest } from '../../../api/system.ts';
import { messageOf } from '../../../basics/message_of.ts';
import { parseProgramName } from '../../../tools/programs/name.ts';
import { GamedayError } from '../../model/error.ts';
import { describeValues } from '../../model/parameters.ts';

/**
 * Returns the names of the programs to obtain; none if Gameday does not start the nodes.
 * @throws MANIFEST_INVALID if the manifest's function throws, or returns anything but names of programs
 */
export function programsOf(manifest: SystemManifest, parameters: ParameterValues = {}): readonly string[] {
  if (manifest.start === undefined || manifest.programs === undefined) return [];
  const given = describeValues(parameters);
  const refusal = (why: string) =>
    new GamedayError('MANIFEST_INVALID', `\`programs\` of ${manifest.name}${given && `, with ${given}`}: ${why}`);
  let names: unknown;
  try {
    names = manifest.programs(parameters);
  } catch (error) {
    throw refusal(messageOf(error));
  }
  if (!Array.isArray(names) || names.some((name) => typeof name !== 'string'))
    throw refusal("expected a list of names, such as ['conda:postgresql@16.4']");
  const mistake = names.map(parseProgramName).find((name) => typeof name === 'string');
  if (mistake !== undefined) throw refusal(mistake);
  return names;
}
