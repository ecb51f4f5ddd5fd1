/** Decides whether a row is run again with a longer fault. Only the judge can tell whether a fault was long enough. Pure. */

import type { AlertIfFaultLasted } from '../model/verdict.ts';
import { FAULT_LENGTHS_MS } from './row_kinds.ts';
import type { AuditRow } from './rows.ts';

/** Matches the reasons of `verdict/lengthen/` that ask for a longer fault. */
const ASKS_FOR_TIME = /\ba fault of \d|\bto extrapolate from it$/;
/** Matches its words for a value that is less than two minutes away from its limit. Eight seconds are too few for a trend. */
const NEARS_LIMIT = /\breaches the limit of .* in [\d.]+ m?s$/;

/** Returns the length for the next run of the row, or undefined if more time would not show whether an alert fires. */
export function longerFault({ faultMs = 0, result, clients, alerts }: AuditRow): number | undefined {
  if (clients === undefined || alerts.length === 0 || alerts.some(({ outcome }) => outcome === 'fires'))
    return undefined;
  // Requests that still wait are in no counter and no histogram yet.
  if (!clients.hasHung && !alerts.some(asksForTime)) return undefined;
  // The run of a row that fails is long already, and the row has something more urgent to say.
  const lengths = result === 'fail' ? FAULT_LENGTHS_MS.slice(0, 2) : FAULT_LENGTHS_MS;
  return lengths.find((length) => length > faultMs);
}

function asksForTime({ outcome, reason }: AlertIfFaultLasted): boolean {
  return (outcome === 'unknown' ? ASKS_FOR_TIME : NEARS_LIMIT).test(reason);
}

/** Whether the run with the longer fault takes the place of the other. It neither hides a failure, nor spoils a pass by lacking evidence. */
export function isLongerCounted(shorter: Pick<AuditRow, 'result'>, longer: Pick<AuditRow, 'result'>): boolean {
  const rank = ({ result }: typeof shorter) => ['none', 'inconclusive', 'pass', 'fail'].indexOf(result);
  return rank(longer) >= rank(shorter);
}
