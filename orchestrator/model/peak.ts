/** The peak throughput that a run measures before a load with `of_peak`. */

/** A step is beyond the peak if less than this share of its operations succeeds. */
export const SERVED_MIN = 0.95;
/** A fitted load keeps this share of its written rate in any case, so that a system that has become slow still fails. */
const RATE_SHARE_MIN = 0.25;

export interface PeakRecord {
  /** The highest rate of successful operations in any step, normalised to the machine speed `speed`. */
  readonly perSecond: number;
  /** The machine's mean speed in units of work per second: during the steps, and (`loadSpeed`) during the load. */
  readonly speed?: number;
  readonly loadSpeed?: number;
  readonly steps: readonly PeakStep[];
}

/** One short, steady load. */
export interface PeakStep {
  readonly ratePerSecond: number;
  /** The number of planned operations. Those that k6 did not start have neither succeeded nor failed. */
  readonly planned: number;
  readonly succeeded: number;
  readonly failed: number;
  /** Stale reads and duplicate writes, if there were any. */
  readonly wrongAnswers?: number | undefined;
  /** The time from the first operation to the last response. */
  readonly seconds: number;
  /** Successes a second in the step's second half, if the script counts its operations. */
  readonly settledPerSecond?: number | undefined;
  /** The machine's speed during the step. */
  readonly speed?: number;
}

/**
 * The peak at the machine speed of the fastest step, or the best settled rate if that is higher. The load is a multiple
 * of this value, so that it still exceeds the peak if the machine speeds up, or once the clients have connected.
 */
export function fastestPeak({ perSecond, speed, steps }: PeakRecord): number {
  const atFastest = perSecond * Math.max(1, ...steps.map((step) => speedRatio(step.speed, speed)));
  return Math.max(atFastest, ...steps.map(({ settledPerSecond = 0 }) => settledPerSecond));
}

/** The ratio of two machine speeds; 1 if either is unknown. */
export function speedRatio(speed: number | undefined, usual: number | undefined): number {
  return speed === undefined || usual === undefined ? 1 : speed / usual;
}

/** What a run measures before a load with `of_peak_max`. */
export interface CapacityRecord {
  readonly step: PeakStep;
  /** The scenario's rate before it was fitted. */
  readonly writtenPerSecond: number;
}

/** Says what was measured, and which rate the load got. */
export function capacityText({ step, writtenPerSecond }: CapacityRecord, ratePerSecond: number): string {
  const rate = (perSecond: number) => `${Number(perSecond.toPrecision(3))}/s`;
  const served = `${rate(step.succeeded / step.seconds)} of ${rate(step.ratePerSecond)} were served before the load`;
  if (ratePerSecond === writtenPerSecond) return `${served}, so it keeps its rate of ${rate(ratePerSecond)}`;
  return `${served}, so its rate is ${rate(ratePerSecond)} instead of ${rate(writtenPerSecond)}`;
}

/** Lowers the written rate by the share of the step's rate that was not served. */
export function fittedRate(written: number, { ratePerSecond, succeeded, seconds }: PeakStep): number {
  const share = succeeded / seconds / ratePerSecond;
  if (share >= SERVED_MIN) return written;
  return Math.min(written, Number((written * Math.max(share, RATE_SHARE_MIN)).toPrecision(2)));
}
