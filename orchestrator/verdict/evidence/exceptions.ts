/** Finds iterations that the script did not complete. Their later requests and checks were never made. */

import { counted, grouped } from '../../../basics/counted.ts';
import { totalOf, usesLibrary } from '../../programs/k6/summary.ts';
import { isTooMany } from './failures.ts';
import { type Load, missing, type RawFinding, shown } from './inputs.ts';

/** The share of iterations that may throw. A rare exception is a failed operation; more of them hide what failed. */
const THROWN_MAX = 0.01;

export function exceptionFindings(load: Load): RawFinding[] {
  const { summary, thrown, exception } = load;
  const iterations = totalOf(summary, 'iterations');
  // The library does not throw during faults. A plain script throws when it cannot connect or parse a response.
  const isHiding = usesLibrary(summary)
    ? thrown > iterations * THROWN_MAX
    : isTooMany(thrown, iterations, load, THROWN_MAX);
  if (!isHiding) return thrown === 0 ? [] : [shown(`${counted(thrown, 'iteration')} ended with an exception`)];
  const share = `${grouped(thrown)} of ${grouped(iterations)} iterations`;
  if (exception !== undefined) return [missing(`the load script threw an exception in ${share}: ${exception}`)];
  return [missing(`the load script did not reach its end in ${share}: look for a promise that is never settled`)];
}
