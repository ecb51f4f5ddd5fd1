/** The evidence about the clients: they were served again after a fault, and with `judge: recovery` they noticed it. */

import { sawText } from '../../model/clients.ts';
import { formatDuration } from '../../model/duration.ts';
import { type FaultRecord, injectionName, type RunRecord } from '../../model/record.ts';
import { type EvidenceInput, failed, missing, type RawFinding, shown } from './inputs.ts';

export function clientFindings({ record, differences }: EvidenceInput): RawFinding[] {
  const { clients, faults, scenario } = record;
  if (clients === undefined) return [missing('the load ended before the fault was healed')];
  if (clients.noBaseline !== undefined) return [missing(clients.noBaseline + earlyExitText(record))];
  const { target, clientsServedAt, notBack } = faults[0]!;
  if ((clientsServedAt ?? notBack) === undefined) return [missing('the run ended before the recovery was judged')];
  if (clients.isNoticed) return [shown(`during the fault ${sawText(clients)}`)];
  if (scenario.mayGoUnnoticed) return [shown('the clients did not notice the fault')];
  if (differences?.use) return [shown(`the clients did not notice the fault, although ${differences.use}`)];
  const doubt = `the clients did not notice the fault, so the load may not use ${target}`;
  return [missing(`${doubt}: if it does, set \`may_go_unnoticed: true\``)];
}

function earlyExitText({ exits = [], faults }: RunRecord): string {
  const exit = exits.find(({ at }) => at < faults[0]!.injectedAt!);
  return exit === undefined ? '' : `; ${exit.name} ${exit.how}${exit.cause ? `, and its log says: ${exit.cause}` : ''}`;
}

/** Returns what speaks against the recovery from a fault. */
export function recoveryFindings(fault: FaultRecord, { record }: EvidenceInput): RawFinding[] {
  return objections(fault, record).map((finding) => ({ ...finding, kind: 'recovery' }));
}

function objections(fault: FaultRecord, record: RunRecord): RawFinding[] {
  const { kind, target, healedAt = 0, clientsServedAt = healedAt, notBack } = fault;
  const { load, objectives } = record.scenario;
  const subject = `the fault "${injectionName(fault)}" (${kind} ${target})`;
  if (record.clients?.noBaseline !== undefined) return [];
  if (notBack === undefined) {
    // In other scenarios the alert RecoveryTooSlow judges this, as their criteria say.
    const limitMs = load.endsAtRecovery ? objectives.recovery!.value * 1000 : Number.POSITIVE_INFINITY;
    if (clientsServedAt - healedAt <= limitMs) return [];
    const took = `the service came back ${formatDuration(clientsServedAt - healedAt)} after ${subject} was healed`;
    return [failed(`${took}, but the objective is ${formatDuration(limitMs)}`)];
  }
  if (notBack.result !== 'fail')
    return [missing(`it is unclear whether the service recovered from ${subject}: ${notBack.text}`)];
  const advice = objectives.recovery
    ? ''
    : ' (if it may take longer, set the `recovery` objective and make the load longer)';
  const text = `the service did not come back after ${subject}: ${notBack.text}${advice}`;
  return [failed(text, notBack.isSlow && { span: { from: healedAt, to: record.load!.to! } })];
}
