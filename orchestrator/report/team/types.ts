/** The remarks on a team's dashboards, with what only the page draws. */
import type { DashboardRemarks, FaultMovements } from '../../model/dashboards.ts';
import type { PanelData } from '../panels.ts';

export interface FaultView extends FaultMovements {
  /** The charts of the first panels that moved, and the times of their points. */
  readonly charts: readonly PanelData[];
  readonly times: readonly number[];
}

export interface Review extends DashboardRemarks {
  readonly faults: readonly FaultView[];
}
