/** The faults of a run as both reports list them. */
import { type FaultRecord, injectionName } from '../model/record.ts';

export interface ListedFault {
  readonly name: string;
  readonly fault: FaultRecord;
}

/** Repetitions that the run did not reach share one entry, such as `kills-2 to kills-12`. */
export function listedFaults(faults: readonly FaultRecord[]): ListedFault[] {
  const listed: ListedFault[] = [];
  for (const fault of faults) {
    const first = listed.at(-1)?.fault;
    if (first?.name === fault.name && isNotReached(first) && isNotReached(fault))
      listed[listed.length - 1] = { name: `${injectionName(first)} to ${injectionName(fault)}`, fault: first };
    else listed.push({ name: injectionName(fault), fault });
  }
  return listed;
}

function isNotReached({ injectedAt, error }: FaultRecord): boolean {
  return injectedAt === undefined && error === undefined;
}
