/** The data that the page passes to its script. Times are epoch seconds, as uPlot expects. */

export interface ChartSeries {
  readonly name: string;
  readonly values: readonly (number | null)[];
  /** The name of a colour in the style sheet. By default it follows from the series' name. */
  readonly color?: string;
}

export interface ChartData {
  readonly kind: 'timeseries' | 'heatmap';
  readonly unit: string;
  readonly decimals?: number;
  readonly min?: number;
  readonly max?: number;
  readonly stacked: boolean;
  readonly steps: boolean;
  /** The height in CSS pixels, for a chart that is higher or lower than the others. */
  readonly height?: number;
  /** The extreme that the legend shows: `max` unless given. */
  readonly extreme?: 'min' | 'max';
  /** A chart about one rule has its own times and firings, which replace those of the page. */
  readonly times?: readonly number[];
  readonly firing?: readonly Mark[];
  /** A heatmap has one series for each bucket, lowest first. */
  readonly series: readonly ChartSeries[];
}

export interface Mark {
  readonly name: string;
  readonly from: number;
  readonly to: number;
}

export interface PageData {
  /** The start of the load, which is the zero of the axes. With 0, the axes show the time of day. */
  readonly origin: number;
  readonly times: readonly number[];
  readonly faults: readonly Mark[];
  readonly phases: readonly Mark[];
  readonly firing: readonly Mark[];
  readonly charts: Readonly<Record<string, ChartData>>;
}
