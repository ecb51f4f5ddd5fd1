/** The peak throughput that a run measures before a load with `of_peak`. */

export interface PeakRecord {
  /** The most operations a second that succeeded in a step. */
  readonly perSecond: number;
  readonly steps: readonly PeakStep[];
}

/** One short, steady load. */
export interface PeakStep {
  readonly ratePerSecond: number;
  /** Operations. Those that k6 did not start have neither succeeded nor failed. */
  readonly planned: number;
  readonly succeeded: number;
  readonly failed: number;
  /** From the first operation to the last answer. */
  readonly seconds: number;
}
