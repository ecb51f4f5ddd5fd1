/** Fails a run in which a process or a container has ended although no fault has ended it. */

import type { ExitRecord } from '../../model/exits.ts';
import { injectionName, loadedMs, type RunRecord } from '../../model/record.ts';
import { durationLiteral } from '../../model/units.ts';
import { type RawFinding, shown } from './inputs.ts';

export function exitFindings(record: RunRecord): RawFinding[] {
  const { exits = [], scenario, casualties, breakdowns = [] } = record;
  // Where only safety is judged, each end was looked into. An excused one is a casualty, which keeps the run from passing.
  const isSafety = scenario.judge === 'safety';
  if (isSafety && casualties !== undefined) return breakdowns.map(({ text }) => ({ result: 'fail', text }));
  return exits.map((exit) => {
    const what = `${exit.name} ${exit.how} ${whenText(exit, record)}${sequelText(exit)}`;
    if (exit.isAllowed) return shown(`${what}; \`may_exit\` allows that`);
    const cause = exit.cause === undefined ? 'its log gives no cause' : `its log says: ${exit.cause}`;
    const text = `${what}; ${cause} (if that is expected, write \`may_exit: [${exit.target}]\` in the scenario)`;
    return { result: isSafety ? 'inconclusive' : 'fail', text };
  });
}

function whenText({ at }: ExitRecord, record: RunRecord): string {
  if (record.load === null || at < record.load.from) return 'before the load';
  const time = `${durationLiteral(Math.round(loadedMs(record, at) / 1000) * 1000)} after the load began`;
  const fault = record.faults.findLast(
    ({ injectedAt, recoveredAt = at }) => injectedAt !== undefined && injectedAt <= at && at <= recoveredAt,
  );
  if (fault === undefined) return `${time}, without a fault`;
  const relation = at <= (fault.healedAt ?? at) ? 'during' : 'after';
  return `${time}, ${relation} the fault "${injectionName(fault)}" (${fault.kind} ${fault.target})`;
}

function sequelText({ wasRestarted, count }: ExitRecord): string {
  return `${wasRestarted ? ', and Docker started it again' : ''}${count > 1 ? `; it ended ${count} times in all` : ''}`;
}
