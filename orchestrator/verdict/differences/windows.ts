/** Chooses the times that are compared: after the faults of a run, and in its incidents. Pure. */

import { CALM_MS } from '../../model/clients.ts';
import { type FaultRecord, injectionName, type RunRecord } from '../../model/record.ts';
import { SCRAPE_MS } from '../../model/scrape_times.ts';
import { lengthOf, subtract } from '../../model/spans.ts';
import type { Incident } from '../../model/timeline/incident.ts';
import { worstFirst } from '../../model/timeline/worst.ts';
import type { Span } from '../../model/verdict.ts';
import { type Groups, groupOf } from './groups.ts';
import { Cells, type Range } from './signal.ts';

/** The first moment of a load opens connections and fills caches. */
const START_MS = 1000;
const IDLE_MS = 3000;
const BEFORE_MS_MAX = 60_000;
const BEFORE_CELLS_MIN = 3;
const TROUBLES_MAX = 3;
/** Of a longer incident, only the beginning is compared. */
const TROUBLE_MS_MAX = 120_000;

export interface Compared {
  readonly cells: Cells;
  /** The healthy load. */
  readonly before: Range;
  /** The time that is held against it. */
  readonly late: Range;
}

/** An incident, or a fault on a dependency that the clients did not notice. */
export interface Trouble extends Compared {
  readonly incident?: Incident;
  readonly fault?: FaultRecord | undefined;
}

/** `before` precedes the first fault. `late` is the later half of the time after the recovery, and at least its last seconds. */
export interface Windows extends Compared {
  /** The last seconds before the load. */
  readonly idle: Range;
  /** From the last heal to the end of the load. */
  readonly after: Range;
  /** The fault that was healed last. */
  readonly fault: FaultRecord & { readonly healedAt: number };
}

/**
 * Returns undefined if there is nothing to compare: without a healed fault, without load before and after the faults, or after a
 * fault that is never healed.
 */
export function windowsOf(record: RunRecord, end: number): Windows | undefined {
  const { load } = record;
  const faults = injected(record);
  if (load === null || faults.length === 0 || faults.some(({ healedAt = end }) => healedAt >= end)) return undefined;
  const injectedAt = Math.min(...faults.map((each) => each.injectedAt!));
  const fault = faults.reduce((last, each) => (each.healedAt! > last.healedAt! ? each : last)) as Windows['fault'];
  const { cells, cellMs, idle, before } = beginning(record, { from: load.from, to: injectedAt });
  cells.extend(fault.healedAt, cellMs, 20);
  const after = cells.extend(end, cellMs, 40);
  const readyAt = Math.min(end, fault.nodesReadyAt ?? fault.recoveredAt ?? fault.healedAt);
  const late = { from: Math.max(after.from, cells.at(Math.min((readyAt + end) / 2, end - CALM_MS))), to: after.to };
  if (before.to - before.from < BEFORE_CELLS_MIN || late.to - late.from < 2) return undefined;
  return { cells, idle, before, after, late, fault };
}

/** Returns the worst few, the worst first. */
export function troublesOf(record: RunRecord, groups: Groups, end: number): Trouble[] {
  const { load, incidents = [] } = record;
  if (load === null) return [];
  const faults = injected(record).map((fault) => ({ fault, from: fault.injectedAt!, to: fault.healedAt ?? end }));
  const noticed = worstFirst(incidents).map((incident) => {
    const { fault, from = incident.from } = faults.find((each) => injectionName(each.fault) === incident.fault) ?? {};
    return { incident, fault, from: Math.min(from, incident.from), to: incident.to };
  });
  const unnoticed = faults.filter(
    ({ fault }) =>
      fault.noEffect === undefined &&
      !noticed.some((each) => each.fault === fault) &&
      !groups.struckBy(fault).some((member) => groups.takesLoad(groupOf(member))),
  );
  const troubles = [...noticed, ...unnoticed].flatMap(({ from, to, ...about }) => {
    const calm = subtract([{ from: load.from, to: from }], [...faults, ...incidents]);
    const healthy = calm.findLast((span) => lengthOf(span) >= START_MS + BEFORE_CELLS_MIN * SCRAPE_MS);
    // Without a fault, the cause builds up before the clients notice it.
    const leadMs =
      about.fault || !healthy
        ? 0
        : Math.min(lengthOf(healthy) / 4, lengthOf(healthy) - START_MS - BEFORE_CELLS_MIN * SCRAPE_MS);
    const { cells, cellMs, idle, before } = beginning(
      record,
      healthy ? { ...healthy, to: healthy.to - leadMs } : { from: load.from, to: load.from },
    );
    cells.extend(from, cellMs, 10);
    const late = cells.extend(Math.min(to, end, from + TROUBLE_MS_MAX), cellMs, 40);
    cells.extend(end, cellMs, 20);
    // A load that was too much from its start is held against the idle time before it.
    const isComparable = late.to - late.from >= 2 && (healthy !== undefined || about.fault === undefined);
    return isComparable ? { ...about, cells, before: healthy ? before : idle, late } : [];
  });
  return troubles.slice(0, TROUBLES_MAX);
}

function injected({ faults }: RunRecord): FaultRecord[] {
  return faults.filter(({ kind, injectedAt }) => injectedAt !== undefined && kind !== 'silence');
}

/** Makes the cells up to the end of a healthy time. Its first moment and all but its last minute are not compared. */
function beginning({ load, scrapeIntervalMs = SCRAPE_MS }: RunRecord, healthy: Span) {
  const cellMs = Math.max(SCRAPE_MS, scrapeIntervalMs);
  const cells = new Cells(Math.round(load!.from) - IDLE_MS);
  const idle = cells.extend(load!.from, SCRAPE_MS, 3);
  cells.extend(Math.max(healthy.from + START_MS, healthy.to - BEFORE_MS_MAX), START_MS, 5);
  return { cells, cellMs, idle, before: cells.extend(healthy.to, cellMs, 20) };
}
