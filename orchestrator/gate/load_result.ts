import type { Samples } from './samples.ts';
import type { Summary } from './summary.ts';

/** The output of one run of k6 against one side. */
export interface LoadResult {
  readonly summary: Summary;
  /** Absent unless the load was sampled. */
  readonly samples?: Samples;
  /** Exceptions of iterations, also those of callbacks. */
  readonly errors: readonly { readonly scenario: string; readonly message: string }[];
  /** Iterations were cut off, or never began. */
  readonly isCutShort: boolean;
}
