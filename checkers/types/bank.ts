/** The result of the checker of the model `bank`. */
import type { Occurrences } from './findings.ts';

/** The cases of one kind of mistake. */
export interface BankFindings {
  readonly count: number;
  /** A sentence for each of the first cases. */
  readonly examples: readonly string[];
  /** The clients' reads among the cases. */
  readonly occurrences?: Occurrences;
}

/**
 * `wrongFinalBalance` counts accounts whose balance after the load is not what the transfers make. The others count
 * reads, each under its first mistake.
 */
export const BANK_MISTAKES = ['missingBalance', 'wrongTotal', 'negativeBalance', 'wrongFinalBalance'] as const;
export type BankMistake = (typeof BANK_MISTAKES)[number];

export interface BankResult extends Readonly<Record<BankMistake, BankFindings>> {
  /** Why the history cannot be judged; otherwise null. */
  readonly reason: string | null;
  readonly operations: number;
  /** The transfers by their outcome. */
  readonly committed: number;
  readonly refused: number;
  readonly unknown: number;
  /** The reads that were judged, with the final ones. */
  readonly reads: number;
  /** The least and the most by which the total of a read was off. Absent if none was. */
  readonly offBy?: readonly [least: number, most: number];
  /** The claimed isolation level, if it allows a wrong total. */
  readonly weakIsolation?: string;
  readonly seconds: number;
}
