import type { Samples } from './samples.ts';
import type { Summary } from './summary.ts';

/** The output of one run of k6 against one side. */
export interface LoadResult {
  readonly summary: Summary;
  /** The samples are present only if the load was sampled. */
  readonly samples?: Samples;
  /** The exceptions that iterations or their callbacks threw. */
  readonly errors: readonly { readonly scenario: string; readonly message: string }[];
  /** Whether some iterations were cut off, or never began. */
  readonly isCutShort: boolean;
}
