/** Chooses the times that are compared after the faults of a run. Pure. */

import { CALM_MS } from '../../model/clients.ts';
import type { FaultRecord, RunRecord } from '../../model/record.ts';
import { SCRAPE_MS } from '../../model/scrape_times.ts';
import { Cells, type Range } from './signal.ts';

/** The first moment of a load opens connections and fills caches. */
const START_MS = 1000;
const IDLE_MS = 3000;
const BEFORE_MS_MAX = 60_000;
const BEFORE_CELLS_MIN = 3;

export interface Windows {
  readonly cells: Cells;
  /** The last seconds before the load. */
  readonly idle: Range;
  /** The healthy load before the first fault. */
  readonly before: Range;
  /** From the last heal to the end of the load. */
  readonly after: Range;
  /** The later half of the time after the recovery, and at least its last seconds. It is compared with `before`. */
  readonly late: Range;
  /** The fault that was healed last. */
  readonly fault: FaultRecord & { readonly healedAt: number };
}

/**
 * Returns undefined if there is nothing to compare: without a healed fault, without load before and after the faults, or after a
 * fault that is never healed.
 */
export function windowsOf(record: RunRecord, end: number): Windows | undefined {
  const { load, scrapeIntervalMs = SCRAPE_MS } = record;
  const faults = record.faults.filter(({ kind, injectedAt }) => injectedAt !== undefined && kind !== 'silence');
  if (load === null || faults.length === 0 || faults.some(({ healedAt = end }) => healedAt >= end)) return undefined;
  const injectedAt = Math.min(...faults.map((each) => each.injectedAt!));
  const fault = faults.reduce((last, each) => (each.healedAt! > last.healedAt! ? each : last)) as Windows['fault'];
  const cellMs = Math.max(SCRAPE_MS, scrapeIntervalMs);
  const cells = new Cells(Math.round(load.from) - IDLE_MS);
  const idle = cells.extend(load.from, SCRAPE_MS, 3);
  cells.extend(Math.max(load.from + START_MS, injectedAt - BEFORE_MS_MAX), START_MS, 5);
  const before = cells.extend(injectedAt, cellMs, 20);
  cells.extend(fault.healedAt, cellMs, 20);
  const after = cells.extend(end, cellMs, 40);
  const readyAt = Math.min(end, fault.nodesReadyAt ?? fault.recoveredAt ?? fault.healedAt);
  const late = { from: Math.max(after.from, cells.at(Math.min((readyAt + end) / 2, end - CALM_MS))), to: after.to };
  if (before.to - before.from < BEFORE_CELLS_MIN || late.to - late.from < 2) return undefined;
  return { cells, idle, before, after, late, fault };
}
