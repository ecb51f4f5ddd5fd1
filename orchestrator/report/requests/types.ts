/** What a report says about the requests of a plain k6 script. */
import type { Span } from '../../model/verdict.ts';
import type { ChartData } from '../../print/page/data.ts';
import type { PanelModel } from '../dashboards.ts';
import type { Failures } from './breakdown.ts';

export interface Requests {
  readonly worst: readonly Worst[];
  readonly charts: readonly RequestChart[];
  /** Only the tables that have rows. */
  readonly tables: readonly RequestTable[];
  /** The most frequent error comes first. */
  readonly failures: readonly Failures[];
  /** When requests failed, or were slow if a threshold on their latency was crossed. */
  readonly badTimes: readonly Span[];
}

export type Worst = readonly [label: string, text: string];

export interface RequestChart extends Pick<PanelModel, 'title' | 'description'> {
  readonly id: string;
  readonly data: ChartData;
  readonly crossed: number;
  /** The number of thresholds for which the chart has no room. */
  readonly leftOut: number;
}

export interface RequestTable {
  readonly title: string;
  readonly columns: readonly string[];
  readonly rows: readonly (readonly string[])[];
  readonly notes: readonly string[];
}
