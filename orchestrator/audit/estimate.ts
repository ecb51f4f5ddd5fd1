/** Says how long rows take, and which of them fit into a budget. Pure. */

import { type Experiment, ROWS } from './row_kinds.ts';

/** What is known of the project and the machine. */
export interface Pace {
  /** The time from the start of a run until its load begins. */
  readonly startMs: number;
  readonly faultMs: number;
  /** The length of the team's own load. */
  readonly loadMs: number;
  /** How many rows run at a time. */
  readonly lanes: number;
}

/** The load before and after a fault. Some rows fail or are repeated, and then take longer than the 12 s of a quick recovery. */
const AROUND_FAULT_MS = 28_000;
/** Stopping the members, judging and reporting. */
const END_MS = 9000;

/** Rows start and are judged more slowly beside others, and wait for room. */
const CROWDING = 1.35;

export function rowMs({ fault, faultMs }: Experiment & Partial<Pick<Pace, 'faultMs'>>, pace: Pace): number {
  const loadMs = ROWS[fault].loadMs ?? (fault === 'load' ? pace.loadMs : AROUND_FAULT_MS + (faultMs ?? pace.faultMs));
  return pace.startMs + loadMs + END_MS;
}

export function auditMs(rows: readonly Experiment[], pace: Pace): number {
  const timesOf = (isAlone: boolean) =>
    rows.filter(({ fault }) => (ROWS[fault].runsAlone ?? false) === isAlone).map((row) => rowMs(row, pace));
  const sum = (times: readonly number[]) => times.reduce((total, ms) => total + ms, 0);
  const shared = timesOf(false);
  // The second lane begins when the first has started, and the last one ends about half a row after the others.
  const edgesMs = pace.lanes > 1 && shared.length > 1 ? pace.startMs + Math.min(...shared) / 2 : 0;
  const crowding = pace.lanes > 1 && shared.length > 2 ? CROWDING : 1;
  return Math.max(0, ...shared, (crowding * sum(shared)) / pace.lanes + edgesMs) + sum(timesOf(true));
}

/** Returns the most telling rows that end within the budget. The first is always among them. */
export function fitting<Row extends Experiment>(rows: readonly Row[], pace: Pace, budgetMs: number): Row[] {
  const kept = rows.slice(0, 1);
  for (const row of rows.slice(1)) if (auditMs([...kept, row], pace) <= budgetMs) kept.push(row);
  return kept;
}
