/** The peak throughput that a run measures before a load with `of_peak`. */

export interface PeakRecord {
  /** The most operations a second that succeeded in a step, had the machine run at `speed` in all of them. */
  readonly perSecond: number;
  /** Of the machine, in pieces of work a second: the mean of the steps, and of the load. */
  readonly speed?: number;
  readonly loadSpeed?: number;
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
  /** Of the machine meanwhile. */
  readonly speed?: number;
}

/** The peak at the speed of the fastest step. The load is a multiple of this one, so that a machine which gets faster is still beyond its peak. */
export function fastestPeak({ perSecond, speed, steps }: PeakRecord): number {
  return perSecond * Math.max(1, ...steps.map((step) => speedRatio(step.speed, speed)));
}

/** 1 if one of them is not known. */
export function speedRatio(speed: number | undefined, usual: number | undefined): number {
  return speed === undefined || usual === undefined ? 1 : speed / usual;
}
