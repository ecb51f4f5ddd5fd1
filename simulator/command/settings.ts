/** The values of the flags of `simulate`. */
import type { Calm } from '../reduction.ts';

export interface SimulateFlags {
  readonly seeds: number;
  readonly from: number;
  /** The time for which seeds are run, in milliseconds. */
  readonly duration?: number;
  readonly seed?: number;
  readonly bug?: string;
  /** Names of searches, separated by commas; true for all. */
  readonly exhaustive?: string | true;
  readonly workers?: number;
  readonly keepGoing: boolean;
  readonly coverage: boolean;
  readonly shrink: boolean;
  readonly trace: boolean;
  readonly json: boolean;
  // These flags reduce the plan that the seed generates.
  readonly onlyFaults?: readonly number[];
  readonly onlyOperations?: readonly number[];
  readonly calm?: readonly Calm[];
  readonly nodes?: number;
  readonly healAt?: number;
}
