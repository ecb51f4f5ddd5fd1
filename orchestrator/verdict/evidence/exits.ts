/** The findings about members that ended although no fault had ended them, or that did not come back. */

import { rivalsText } from '../../model/bridge.ts';
import { AFTER_HEAL_MS, type ExitRecord } from '../../model/exits.ts';
import { recoveryStart } from '../../model/permanent_faults.ts';
import { injectionName, loadedMs, type RunRecord } from '../../model/record.ts';
import { durationLiteral } from '../../model/units.ts';
import { type EvidenceInput, missing, type RawFinding, shown } from './inputs.ts';

export function exitFindings({ record }: EvidenceInput): RawFinding[] {
  const { exits = [], scenario, casualties, breakdowns = [] } = record;
  // The members were examined. What is no breakdown is among the `damageFindings`.
  if (casualties !== undefined)
    return breakdowns.map(({ name, text }) => ({ kind: 'breakdown', result: 'fail', text, subject: name }));
  return exits.map((exit) => {
    const about = { subject: exit.name, count: exit.count };
    const who = exit.member === undefined ? exit.name : `${exit.member} (${exit.name})`;
    const what = `${who} ${exit.how} ${whenText(exit, record)}${sequelText(exit)}`;
    if (exit.isAllowed) return { ...shown(`${what}; \`may_exit\` allows that`), ...about };
    const cause = exit.cause === undefined ? 'its log gives no cause' : `its log says: ${exit.cause}`;
    const text = `${what}; ${cause} (if that is expected, write \`may_exit: [${exit.target}]\` in the scenario)`;
    return { result: scenario.examinesMembers ? 'inconclusive' : 'fail', text, ...about };
  });
}

/** What had not come back when the members were examined, and is no breakdown. Such a run has hardly tested the system. */
export function damageFindings({ record }: EvidenceInput): RawFinding[] {
  const { scenario, casualties, breakdowns = [], servesNobody, excusedOutage, isLeftBroken, faults } = record;
  if (!scenario.examinesMembers) return [];
  if (casualties) return casualties.filter((text) => !breakdowns.some((each) => each.text === text)).map(missing);
  if (excusedOutage !== undefined) return [missing(excusedOutage)];
  const fault = faults.find((each) => recoveryStart(each) !== undefined && each.recoveredAt === undefined);
  if (fault === undefined && servesNobody) return [missing('no node served a client when the run ended')];
  if (fault === undefined) return isLeftBroken ? [missing('several nodes said that they lead when the run ended')] : [];
  const why = fault.rivalLeaders === undefined ? '' : `: ${rivalsText(fault.rivalLeaders, fault.rivalShard)}`;
  return [missing(`the system had not recovered from "${injectionName(fault)}" when the run ended${why}`)];
}

function whenText({ at }: ExitRecord, record: RunRecord): string {
  if (record.load === null || at < record.load.from) return 'before the load';
  const time = `${durationLiteral(Math.round(loadedMs(record, at) / 1000) * 1000)} after the load began`;
  const fault = record.faults.findLast(
    ({ injectedAt, healedAt = 0, recoveredAt = at }) =>
      injectedAt !== undefined && injectedAt <= at && at <= Math.max(recoveredAt, healedAt + AFTER_HEAL_MS),
  );
  if (fault === undefined) return `${time}, without a fault`;
  const relation = at <= (fault.healedAt ?? at) ? 'during' : 'after';
  return `${time}, ${relation} the fault "${injectionName(fault)}" (${fault.kind} ${fault.target})`;
}

function sequelText({ wasRestarted, count }: ExitRecord): string {
  return `${wasRestarted ? ', and its supervisor started it again' : ''}${count > 1 ? `; it ended ${count} times in all` : ''}`;
}
