/** What the result of a run is made of: its input, and the data that only the page draws. */
import type { CriterionResult } from '../../model/verdict.ts';
import type { CriterionCharts } from '../criterion_charts.ts';
import type { ReportInput } from '../input.ts';
import type { RunLogs } from '../logs/collect.ts';
import type { OperationDots } from '../timeline/dots.ts';

export interface PageInput extends ReportInput {
  /** Null if the run has no history; absent if it was not read. */
  readonly operations?: OperationDots | null;
  readonly logs?: RunLogs;
  readonly criterionCharts?: ReadonlyMap<CriterionResult, CriterionCharts>;
}
