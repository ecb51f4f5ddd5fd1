/** Evidence that an upgrade has moved each of its targets, and what they run now. */

import { groupBy } from '../../../basics/group_by.ts';
import { listText } from '../../../basics/list_text.ts';
import { injectionName, type RunRecord } from '../../model/record.ts';
import type { FaultPlan } from '../../model/scenario.ts';
import { missing, type RawFinding, shown } from './inputs.ts';

export function rollFindings({ name, kind, target }: FaultPlan, { faults }: RunRecord): RawFinding[] {
  const steps = faults.filter((fault) => fault.name === name);
  const failed = steps.find(({ error, upgraded }) => error !== undefined || upgraded === undefined);
  if (failed !== undefined)
    return [missing(`fault "${injectionName(failed)}" (${kind} ${target}): ${failed.error ?? 'it was not finished'}`)];
  const moves = steps.flatMap(({ upgraded }) => upgraded!);
  const texts = [...groupBy(moves, ({ change }) => change)].map(([change, alike]) => {
    const names = listText(alike.map(({ node }) => node));
    return `${alike.length === 1 ? names : `each of ${names}`} ${change}`;
  });
  return [shown(`${name}: ${texts.join('; ')}`)];
}
