/** What is different at the end of a run, or in an incident, than in its healthy time. `verdict/differences/` finds it. */

/** The terminal has at most this many lines of differences. */
const DIFFERENCES_SHOWN_MAX = 5;

/**
 * - `stopped`: work went on before a fault, and stands still after it.
 * - `backlog`: a queue has been rising since a fault.
 * - `errors`: errors began with a fault, and go on after the heal.
 * - `changed`: another figure is far from what it was before a fault.
 * - `moved`: a figure was far from its healthy value during an incident or a fault, and was not the fault's target.
 * - `growth`: a figure rises under a steady load, and does not level off.
 * - `stored`: it rises with the data that the load has stored.
 * - `too short`: it rises, and the run cannot tell that from a warm-up.
 */
export type DifferenceKind = 'stopped' | 'backlog' | 'errors' | 'changed' | 'moved' | 'growth' | 'stored' | 'too short';

export interface Difference {
  readonly kind: DifferenceKind;
  /** The member, the group or the route that it is about. */
  readonly subject: string;
  /** One sentence with what was seen. It begins with the subject. */
  readonly text: string;
  /** The time in which it was seen, in epoch milliseconds. */
  readonly span: { readonly from: number; readonly to: number };
  /** Set if it is in the reports, and too plain or too unsure for the terminal. */
  readonly isDetail?: true;
  readonly chart: DifferenceChart;
}

/** The most telling signal of a difference, over the whole load. */
export interface DifferenceChart {
  /** Such as `memory` or `lines "job done"`. */
  readonly title: string;
  readonly unit: 'bytes' | 'bytes/s' | 'count' | 'count/s' | 'seconds' | 'cores' | 'ratio';
  /** At most 120, in the order of time. The value is null where the signal had none. */
  readonly points: readonly (readonly [at: number, value: number | null])[];
}

/** Returns those that the terminal and the top of the reports show. */
export function tellingDifferences(differences: readonly Difference[] = []): Difference[] {
  return differences.filter(({ isDetail }) => !isDetail).slice(0, DIFFERENCES_SHOWN_MAX);
}
