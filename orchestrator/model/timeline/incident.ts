/** An incident, as `run.json` stores it. */
import type { EpochMs } from '../verdict.ts';

/**
 * - `errors`: requests or checks fail.
 * - `no answers`: requests wait, and are never answered.
 * - `slowness`: requests take much longer.
 * - `not ready`: no replica of a service is ready.
 */
export type Symptom = 'errors' | 'no answers' | 'slowness' | 'not ready';

/** A stretch in which clients are clearly worse off than in the healthy part of the run, or no replica of a service is ready. */
export interface Incident {
  readonly from: EpochMs;
  /** Its end or, if it is open, the end of the load. */
  readonly to: EpochMs;
  /** Set if the run does not show that it ended. */
  readonly isOpen?: true;
  /** A fault, a rise in load, or nothing that Gameday did. */
  readonly cause: 'fault' | 'load' | 'none';
  /** With the cause `fault`: the name of the injection. */
  readonly fault?: string;
  /** The gravest first. */
  readonly symptoms: readonly Symptom[];
  /** The routes and checks that were worse off, the worst first. */
  readonly routes: readonly string[];
  /** The services of which no replica was ready. */
  readonly unready?: readonly string[];
}
