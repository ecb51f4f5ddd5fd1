/** The one migration of a scenario file from version 1 to version 2. */

import { OTHERS } from '../../model/other_alerts.ts';
import type { Problem } from '../../model/problems.ts';
import type { Locator, ScenarioSource } from './document.ts';

/** The content of a scenario file as the checks and the run get it. */
export interface MigratedSource extends ScenarioSource {
  /**
   * Set for a file of version 1: alerts without a criterion are not judged, and an objective that no alert reads is only
   * warned of. `others: not_judged` would allow more, since it also waives objectives, thresholds and the recovery.
   */
  readonly judgesOnlyNamed?: true;
}

/** Returns the content in version 2, and a problem for each field that the file's version lacks. */
export function toVersion2(source: ScenarioSource, at: Locator): { source: MigratedSource; problems: Problem[] } {
  if (source.version === 2) return { source, problems: [] };
  return { source: { ...source, version: 2, judgesOnlyNamed: true }, problems: [...laterFields(source, at)] };
}

function* laterFields({ judge, criteria = [] }: ScenarioSource, at: Locator): Iterable<Problem> {
  if (judge !== undefined) yield at.problemOfName(['judge'], '`judge` needs `version: 2`');
  for (const [index, { alert, not_judged }] of criteria.entries()) {
    if (alert === OTHERS)
      yield at.problem(
        ['criteria', index, 'alert'],
        '`others`, for all alerts without a criterion, needs `version: 2`',
      );
    if (not_judged !== undefined)
      yield at.problemOfName(
        ['criteria', index, 'not_judged'],
        '`not_judged` needs `version: 2`: with version 1, an alert without a criterion is not judged',
      );
  }
}
