/** The evidence of a run with `judge: recovery`: the clients were served, noticed the fault, and were served again in time. */

import type { ClientsRecord, Finding } from '../../model/index.ts';
import { formatDuration, sawText } from '../../model/index.ts';
import { starvation } from '../machine.ts';
import { type EvidenceInput, missing, shown } from './inputs.ts';

export function clientFindings(input: EvidenceInput): Finding[] {
  const { clients, faults, scenario } = input.record;
  if (clients === undefined) return [missing('the load ended before the fault was healed')];
  if (clients.noBaseline !== undefined) return [missing(clients.noBaseline)];
  if (clients.isNoticed) return [shown(`during the fault ${sawText(clients)}`), wayBack(clients, input)];
  if (scenario.mayGoUnnoticed) return [shown('the clients did not notice the fault'), wayBack(clients, input)];
  const doubt = `the clients did not notice the fault, so the load may not use ${faults[0]!.target}`;
  return [missing(`${doubt}: if it does, write \`may_go_unnoticed: true\``), wayBack(clients, input)];
}

function wayBack({ backAt, stillWrong }: ClientsRecord, { record, machine }: EvidenceInput): Finding {
  const healedAt = record.faults[0]!.healedAt!;
  const limitMs = record.scenario.objectives.recovery!.value * 1000;
  const limit = formatDuration(limitMs);
  if (backAt !== undefined) {
    const text = `the clients were served as before ${formatDuration(backAt - healedAt)} after the heal`;
    return backAt - healedAt <= limitMs
      ? shown(text)
      : { result: 'fail', text: `${text}, and the objective is ${limit}` };
  }
  const { to = healedAt } = record.load!;
  if (to - healedAt < limitMs)
    return missing(
      `the load ended ${formatDuration(to - healedAt)} after the heal, and ${stillWrong!.text}: make it longer`,
    );
  const text = `the service did not come back: ${limit} after the heal, ${stillWrong!.text}`;
  const busy = stillWrong!.kind === 'slow' && machine && starvation(machine, { from: healedAt, to }, []);
  return busy ? missing(`${text}; but ${busy}`) : { result: 'fail', text };
}
