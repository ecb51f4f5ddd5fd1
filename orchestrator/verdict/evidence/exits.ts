/** The findings about members that ended although no fault had ended them, or that did not come back. */

import { isSerious } from '../../inputs/logs/patterns.ts';
import { rivalsText } from '../../model/bridge.ts';
import { CALM_MS } from '../../model/clients.ts';
import { AFTER_HEAL_MS, type ExitRecord } from '../../model/exits.ts';
import { FAULTS } from '../../model/fault_kinds.ts';
import { memberLabels } from '../../model/members.ts';
import { recoveryStart } from '../../model/permanent_faults.ts';
import { type FaultRecord, injectionName, loadedMs, type RunRecord, struckMembers } from '../../model/record.ts';
import { durationLiteral } from '../../model/units.ts';
import { type EvidenceInput, missing, type RawFinding, shown } from './inputs.ts';

/** A member that ends this often after a recovery is in a crash loop. */
const LOOP_ENDS = 3;
/** How long a liveness probe fails by default until Kubernetes acts. */
const PROBED_MS = 30_000;

export function exitFindings({ record }: EvidenceInput): RawFinding[] {
  const { exits = [], members = [], scenario, casualties: nodeLosses, breakdowns = [] } = record;
  // The members were examined. What is no breakdown is among the `damageFindings`.
  if (nodeLosses !== undefined)
    return breakdowns.map(({ name, text }) => ({ kind: 'breakdown', result: 'fail', text, subject: name }));
  const labels = memberLabels(record);
  return exits.map((exit) => {
    const about = { subject: exit.name, count: exit.count };
    const who = labels[members.findIndex(({ name }) => name === (exit.member ?? exit.name))] ?? exit.name;
    const what = `${who} ${exit.how} ${whenText(exit, record)}${sequelText(exit)}`;
    if (exit.isAllowed) return { ...shown(`${what}; \`may_exit\` allows that`), ...about };
    const cause =
      exit.diagnosis ?? (exit.cause === undefined ? 'its log shows no cause' : `its log says: ${exit.cause}`);
    const sequel = sequelOfRestarts(exit, record);
    if (sequel === 'runs')
      return { ...shown(`${what}${isSerious(exit.cause ?? '') ? `; ${cause}` : ''}`), ...about, isRemark: true };
    if (sequel === 'open')
      return {
        ...missing(`${what}; ${cause}; the run ended too soon to show that it stays up: make the load longer`),
        ...about,
      };
    const last = isSerious(exit.lastCause ?? '') ? `; at its last exit: ${exit.lastCause}` : '';
    const text = `${what}; ${cause}${last} (if that is expected, set \`may_exit: [${exit.target}]\` in the scenario)`;
    const measured = exit.isForSlowness && { measure: { span: { from: exit.at - PROBED_MS, to: exit.at } } };
    return { result: scenario.examinesMembers ? 'inconclusive' : 'fail', text, ...about, ...measured };
  });
}

/**
 * Judges a member that exits when it loses a dependency, and leaves the rest to its supervisor. That is sound if it ends only around
 * faults, and runs afterwards. Returns undefined if it is not.
 */
function sequelOfRestarts(exit: ExitRecord, record: RunRecord): 'runs' | 'open' | undefined {
  const { restarts } = exit;
  const { members = [], phases, scenario } = record;
  if (restarts === undefined || scenario.examinesMembers) return undefined;
  const position = members.findIndex(({ name }) => name === (exit.member ?? exit.name));
  const faults = [exit.at, ...restarts].map((at) => faultAround(at, record));
  // A member that a fault has started anew has lost no dependency.
  const hasStarted = (fault: FaultRecord) =>
    FAULTS[fault.kind].restartsNode && (fault.target === exit.target || struckMembers(fault).includes(position));
  if (faults.some((fault) => fault === undefined || hasStarted(fault))) return undefined;
  const { healedAt = 0, recoveredAt } = faults.at(-1)!;
  if (restarts.filter((at) => at > (recoveredAt ?? Number.POSITIVE_INFINITY)).length >= LOOP_ENDS) return undefined;
  // A run that is under way may still show that.
  const end = phases.find(({ name }) => name === 'stopping')?.from;
  if (end === undefined) return 'runs';
  const last = members[position]?.states.findLast(
    ({ at, state }, place, all) => at < end && state !== all[place - 1]?.state,
  );
  if (last?.state === 'running' && end - Math.max(last.at, restarts.at(-1)!) >= CALM_MS) return 'runs';
  const allowedMs = scenario.objectives.recovery ? scenario.objectives.recovery.value * 1000 : AFTER_HEAL_MS;
  return end < healedAt + allowedMs + CALM_MS ? 'open' : undefined;
}

/** Returns the fault that was in force at that time, or whose recovery was under way. */
function faultAround(at: number, { faults }: RunRecord): FaultRecord | undefined {
  return faults.findLast(
    ({ injectedAt, healedAt = 0, recoveredAt = at }) =>
      injectedAt !== undefined && injectedAt <= at && at <= Math.max(recoveredAt, healedAt + AFTER_HEAL_MS),
  );
}

/** What had not come back when the members were examined, and is no breakdown. Such a run has hardly tested the system. */
export function damageFindings({ record }: EvidenceInput): RawFinding[] {
  const {
    scenario,
    casualties: nodeLosses,
    breakdowns = [],
    servesNobody,
    excusedOutage,
    isLeftBroken,
    faults,
  } = record;
  if (!scenario.examinesMembers) return [];
  if (nodeLosses) return nodeLosses.filter((text) => !breakdowns.some((each) => each.text === text)).map(missing);
  if (excusedOutage !== undefined) return [missing(excusedOutage)];
  const fault = faults.find((each) => recoveryStart(each) !== undefined && each.recoveredAt === undefined);
  if (fault === undefined && servesNobody) return [missing('no node was serving clients when the run ended')];
  if (fault === undefined)
    return isLeftBroken ? [missing('several nodes claimed to be the leader when the run ended')] : [];
  const why = fault.rivalLeaders === undefined ? '' : `: ${rivalsText(fault.rivalLeaders, fault.rivalShard)}`;
  return [missing(`the system had not recovered from "${injectionName(fault)}" when the run ended${why}`)];
}

function whenText({ at }: ExitRecord, record: RunRecord): string {
  if (record.load === null || at < record.load.from) return 'before the load';
  const time = `${durationLiteral(Math.round(loadedMs(record, at) / 1000) * 1000)} after the load began`;
  const fault = faultAround(at, record);
  if (fault === undefined) return `${time}, without a fault`;
  const relation = at <= (fault.healedAt ?? at) ? 'during' : 'after';
  return `${time}, ${relation} the fault "${injectionName(fault)}" (${fault.kind} ${fault.target})`;
}

function sequelText({ wasRestarted, count }: ExitRecord): string {
  return `${wasRestarted ? ', and its supervisor restarted it' : ''}${count > 1 ? `; it exited ${count} times in total` : ''}`;
}
