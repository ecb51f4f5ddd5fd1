/** A figure over many runs, as a small chart that needs no script. Positions are percent of its width and height. */
export interface Trend {
  readonly kind: 'trend';
  readonly title: string;
  /** The value of the last run. */
  readonly last: string;
  /** The value at the upper edge. The lower edge is zero. */
  readonly top: string;
  readonly points: readonly TrendPoint[];
  /** The positions at which the commit changes. */
  readonly commits: readonly number[];
  /** The time and the commit of the first and of the last run. */
  readonly ends: readonly (readonly [time: string, commit: string])[];
}

export interface TrendPoint {
  readonly x: number;
  readonly y: number;
  /** The mark of the run's outcome, such as `pass`. */
  readonly mark: string;
  readonly label: string;
  /** The relative path of the run's report. */
  readonly href?: string | undefined;
}
