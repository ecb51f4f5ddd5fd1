/** Names the crash points that trials have seen and struck. */
import type { FaultKind } from '../model/fault_kinds.ts';
import type { TrialResult } from '../model/trial.ts';
import type { Design } from './design.ts';

/** Returns the names of the calls that the nodes made, such as `rename of snap/*.tmp during the start`. */
export function seenPoints({ calls = [] }: TrialResult): string[] {
  return calls.map(({ call, file, during }) => pointName(call, file, during));
}

/** Returns an entry for each fault that has ended a node before or after a call. */
export function struckPoints(design: Design, { injections = [] }: TrialResult): { kind: FaultKind; name: string }[] {
  return design.faults.flatMap(({ name, kind, settings: { before_call, after_call, file, during } }) => {
    const call = before_call ?? after_call;
    const hasStruck = injections.some((each) => each.name === name && each.hasStruck);
    return call !== undefined && hasStruck ? [{ kind, name: pointName(call, file, during) }] : [];
  });
}

function pointName(call: unknown, file: unknown, during: unknown): string {
  return `${call}${file ? ` of ${file}` : ''}${during ? ' during the start' : ''}`;
}
