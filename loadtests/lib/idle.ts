/** The times in which no client begins an operation, in seconds from the start of this k6 process's load. Pure. */

/** They are in order, and do not overlap. */
export type IdleTimes = readonly { readonly from: number; readonly to: number }[];

/** Returns the first moment, from `seconds` on, that is not idle. */
export function afterIdle(idle: IdleTimes | undefined, seconds: number): number {
  let moment = seconds;
  for (const { from, to } of idle ?? []) if (from <= moment && moment < to) moment = to;
  return moment;
}
