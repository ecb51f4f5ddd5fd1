/** The alerts of a run or a cluster as they are seen while it runs. */
import type { Excuse } from './findings.ts';

export interface Expectation {
  readonly kind: 'forbidden' | 'expected' | 'allowed' | 'not judged';
  /** The scenario's reason, such as `it must fire during leader-dies`. */
  readonly because: string;
  /** Set if a forbidden firing is known to make the run only inconclusive. */
  readonly excuse?: Excuse;
}

/** One uninterrupted firing of an alert, whatever its labels. */
export interface Firing {
  readonly alert: string;
  readonly severity: string;
  /** The first evaluation at which it fired, and the last one so far. */
  readonly from: number;
  readonly last: number;
  /** When the alert stopped firing. Absent while it fires. */
  readonly resolvedAt?: number;
  readonly nodes: readonly string[];
  /** The rule's annotations, as Prometheus last filled them in; empty if it had resolved before it was seen. */
  readonly summary: string;
  readonly description: string;
  /** What the scenario says of the firing. Absent for a standing cluster. Once a firing is forbidden, it stays so. */
  readonly expectation?: Expectation;
  readonly forbiddenAt?: number;
}

/** A change of a firing. `forbidden` means that the alert has outlasted the time in which the scenario allows it. */
export type FiringStep = 'fired' | 'forbidden' | 'resolved';

export type LiveViewEvent =
  | { readonly type: 'live'; readonly url: string }
  | { readonly type: 'alert'; readonly step: FiringStep; readonly firing: Firing; readonly loadStartedAt: number }
  | { readonly type: 'warning'; readonly message: string };
