/** Reads and checks the fields of a fault that waits for a call. */

import { FAULTS } from '../../model/fault_kinds.ts';
import type { Problem } from '../../model/problems.ts';
import type { FaultParameters } from '../../model/scenario.ts';
import { isGlob } from '../../programs/call_watcher/file_patterns.ts';
import type { CheckInput } from './check_input.ts';
import type { FaultSource } from './document.ts';

export function pointParameters(fault: FaultSource): FaultParameters {
  const { before_call, after_call, call, nth, during } = fault;
  return {
    ...(after_call && { call: after_call, moment: 'after' }),
    ...(before_call && { call: before_call, moment: 'before' }),
    ...(call && { call }),
    ...(nth && { nth }),
    ...(during && { during }),
    ...(fault.process && { process: fault.process }),
  };
}

export function* pointProblems({ scenario, source, at }: CheckInput): Iterable<Problem> {
  for (const [index, { kind, parameters, isPermanent }] of scenario.faults.entries()) {
    const fault = source.faults![index]!;
    if (parameters.call !== undefined && !isGlob(parameters.file))
      yield at.problem(
        ['faults', index, 'file'],
        `\`file\` is "${parameters.file}", which has a range that runs backwards`,
      );
    if (!FAULTS[kind].takes?.includes('before_call')) continue;
    if (fault.before_call !== undefined && fault.after_call !== undefined)
      yield at.problemOfName(
        ['faults', index, 'after_call'],
        'a fault has one crash point: keep either `before_call` or `after_call`',
      );
    if (parameters.process !== undefined && isPermanent)
      yield at.problem(
        ['faults', index, 'heal_after'],
        'a node that loses one process may keep running: give the fault a duration',
      );
    for (const name of ['file', 'nth', 'during', 'process'] as const) {
      if (parameters.call !== undefined || fault[name] === undefined) continue;
      yield at.problemOfName(
        ['faults', index, name],
        `\`${name}\` of ${kind} needs \`before_call\` or \`after_call\`, such as \`before_call: rename\``,
      );
    }
  }
}
