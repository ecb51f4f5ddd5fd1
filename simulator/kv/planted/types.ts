import type { KvVariation } from '../types.ts';

/**
 * A mistake that the simulator must find: a small decorator over the production code, used by tests and `gameday simulate --bug` only.
 * If one of these goes unnoticed, passing runs prove nothing.
 */
export interface PlantedBug {
  readonly name: string;
  /** The faulty behaviour, worded to complete the sentence "a program in which …". */
  readonly mistake: string;
  /** The rule that forbids the mistake. Section numbers refer to Ongaro's thesis. */
  readonly forbiddenBy: string;
  /** The first invariant to fail must be one of these. */
  readonly caughtBy: readonly string[];
  /** The bug must be caught within this many seeds, starting from seed 1. */
  readonly seedsMax: number;
  /** Made anew for every run, since it may keep state. */
  readonly variation: () => KvVariation;
}
