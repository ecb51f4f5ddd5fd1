/** The timeline of phases, faults and alerts, and the table of recoveries. */

import { counted } from '../../../basics/counted.ts';
import { groupBy } from '../../../basics/group_by.ts';
import { type Content, html, type Markup } from '../../../basics/markup.ts';
import type { Moment } from '../../../checkers/index.ts';
import type { CriterionResult, Span } from '../../model/index.ts';
import {
  describeFaultRecord,
  type FaultRecord,
  formatClock,
  formatOffset,
  formatSeconds,
  injectionName,
  type RunRecord,
  recoveryStart,
  union,
} from '../../model/index.ts';
import { loadStart, type ReportInput, reportWindow, runEnd, sortedCriteria, tookText } from '../input.ts';
import type { FiringInterval } from '../panels.ts';
import type { PageInput } from './input.ts';
import { renderOperations } from './operations.ts';
import { renderTable } from './table.ts';
import { position, renderTickLines, renderTimeAxis, type TimeAxis, timeAxis } from './time_axis.ts';

interface Bar {
  readonly from: number;
  readonly to: number;
  readonly kind: string;
  readonly text: string;
  /** Whether the text stands beside the bar if it does not fit in. */
  readonly isAlwaysNamed?: boolean;
}

interface Lane {
  readonly name: string;
  readonly bars: readonly Bar[];
}

/** With more faults than this, they share lanes, so that the alerts stay on the first screen. */
const FAULT_LANES_MAX = 3;
/** Violating operations that are closer than this share of the width are drawn as one bar. */
const GAP_SHARE_MIN = 0.02;

function faultBars(fault: FaultRecord, end: number, text: string): Bar[] {
  if (fault.injectedAt === undefined) return [];
  const healed = fault.healedAt ?? end;
  const bars: Bar[] = [{ from: fault.injectedAt, to: healed, kind: 'fault', text }];
  if ((fault.recoveredAt ?? end) > healed)
    bars.push({ from: healed, to: fault.recoveredAt ?? end, kind: 'recovering', text: 'recovering' });
  return bars;
}

/** Returns a lane for each fault. If there are many faults, they share as few lanes as possible without overlapping. */
function faultLanes(record: RunRecord): Lane[] {
  const end = runEnd(record);
  const byName = [...groupBy(record.faults, ({ name }) => name)];
  const textOf = (fault: FaultRecord) =>
    fault.injection === undefined ? `${fault.kind} ${fault.target}` : injectionName(fault);
  if (byName.length <= FAULT_LANES_MAX)
    return byName.map(([name, injections]) => ({
      name: `fault: ${name}`,
      bars: injections.flatMap((fault) => faultBars(fault, end, textOf(fault))),
    }));
  const shared: Bar[][] = [];
  for (const fault of record.faults.toSorted((a, b) => (a.injectedAt ?? 0) - (b.injectedAt ?? 0))) {
    const bars = faultBars(fault, end, injectionName(fault));
    if (bars[0] === undefined) continue;
    const free = shared.find((taken) => taken.at(-1)!.to <= bars[0]!.from);
    if (free === undefined) shared.push(bars);
    else free.push(...bars);
  }
  return shared.map((bars) => ({ name: 'faults', bars }));
}

function lanes({ record, panels }: ReportInput): Lane[] {
  const end = runEnd(record);
  const phases = record.phases.map(({ name, from, to = end }) => ({ from, to, kind: 'phase', text: name }));
  // A run on an existing system starts no load, so it has no phases to show.
  const phaseLanes = record.observed === undefined ? [{ name: 'phase', bars: phases }] : [];
  return [...phaseLanes, ...faultLanes(record), ...alertLanes(record, panels?.firing ?? [])];
}

/**
 * Returns a lane for each alert, starting with the most severe criterion. The lanes also show firings outside a
 * criterion's window, and alerts without a criterion.
 */
function alertLanes(record: RunRecord, recorded: readonly FiringInterval[]): Lane[] {
  const axis = reportWindow(record);
  const criteriaOf = groupBy(sortedCriteria(record), ({ alert }) => alert);
  // Use the scenario's criteria, which exist even if the run was never judged.
  const asked = new Set([...record.scenario.criteria.map(({ alert }) => alert), ...criteriaOf.keys()]);
  const recordedOf = groupBy(recorded, ({ alert }) => alert);
  const alerts = [...new Set([...criteriaOf.keys(), ...recordedOf.keys()])];
  return alerts
    .map((alert) => {
      const criteria = criteriaOf.get(alert) ?? [];
      const outside = (recordedOf.get(alert) ?? []).filter((span) =>
        criteria.every(({ window }) => span.to < window.from || span.from > window.to),
      );
      // The most severe criterion is drawn last, over the others.
      const bars = [
        ...mergedBars(outside, 'noted', 'firing'),
        ...criteria.toReversed().flatMap((each) => [...criterionBars(each, axis), ...silenceBars(each, record)]),
      ];
      return { name: `alert: ${alert}${asked.has(alert) ? '' : ' (no criterion)'}`, bars: distinct(bars) };
    })
    .filter((entry) => entry.bars.length > 0);
}

/** Keeps the last of the bars that cover the same time, as those of several criteria do. */
function distinct(bars: readonly Bar[]): Bar[] {
  return [...new Map(bars.map((bar) => [`${bar.from} ${bar.to}`, bar])).values()];
}

/** The bars of a criterion, solid if it failed. For a checker they show both when the violation happened and when it was found. */
function criterionBars(criterion: CriterionResult, axis: Span): Bar[] {
  const { result, expect, firing, pending, provenBy, expr, ifLasted } = criterion;
  const kind = result === 'fail' ? 'firing' : 'noted';
  // Hide the pending spans of a criterion that passed without firing.
  const waiting = result === 'pass' && firing.length === 0 ? [] : mergedBars(pending, 'pending', 'pending');
  const state = ifLasted ? 'would fire' : 'firing';
  const fired = result === 'pass' ? `${state}, as it ${expect === 'firing' ? 'must' : 'may'}` : state;
  const text = expr.includes('gameday_checker_pending') ? 'found' : fired;
  if (provenBy === undefined) return [...waiting, ...mergedBars(firing, kind, text)];
  return [...proofBars(provenBy, kind, expr, axis), ...mergedBars(firing, 'found', 'found')];
}

/** The time in which an alert had to fire, if it failed by never firing. */
function silenceBars({ result, expect, firing, during, window }: CriterionResult, record: RunRecord): Bar[] {
  if (result !== 'fail' || expect !== 'firing' || firing.length > 0) return [];
  const faults = record.faults.flatMap(({ name, injectedAt, healedAt = window.to }) =>
    name === during && injectedAt !== undefined ? [{ from: injectedAt, to: healedAt }] : [],
  );
  return mergedBars(during === undefined ? [window] : faults, 'missed', 'did not fire');
}

/** Returns bars at the start times of the operations that prove a violation. */
function proofBars(proof: NonNullable<CriterionResult['provenBy']>, kind: string, expr: string, axis: Span): Bar[] {
  if (proof.moments === undefined) return mergedBars([proof], kind, 'happened');
  const bursts: Moment[] = [];
  for (const moment of proof.moments) {
    const last = bursts.at(-1);
    if (last === undefined || moment.from - last.to > (axis.to - axis.from) * GAP_SHARE_MIN) bursts.push(moment);
    else bursts[bursts.length - 1] = { from: last.from, to: moment.to, count: last.count + moment.count };
  }
  const isLoss = expr.includes('gameday_acknowledged_writes_lost');
  return bursts.map(({ from, to, count }) => ({
    from,
    to,
    kind,
    text: isLoss ? counted(count, 'lost write') : counted(count, 'violation'),
    isAlwaysNamed: bursts.length === 1,
  }));
}

/** Returns bars for the spans. Spans that overlap, as those of several nodes do, become one bar. */
function mergedBars(spans: readonly Span[], kind: string, text: string): Bar[] {
  // One evaluation or one operation may be a span without a length.
  const lasting = spans.map(({ from, to }) => ({ from, to: Math.max(to, from + 1) }));
  return union(lasting).map(({ from, to }) => ({ from, to, kind, text }));
}

/** Labels a bar only if its text fits. On a narrow screen only the widest bars have room. `x` and `width` are percent. */
function barText({ text, isAlwaysNamed }: Bar, x: number, width: number): Markup | false {
  const isRoomy = width > text.length * 2.2;
  const fits = width > Math.max(5, text.length * 0.75);
  if (isAlwaysNamed && !fits && Math.max(x, 100 - x - width) > text.length * 2.2) {
    const [at, anchor] = x > text.length * 2.2 ? [x - 0.5, 'end'] : [x + width + 0.5, 'start'];
    return html`<text class="beside" x="${at}%" y="14" text-anchor="${anchor}">${text}</text>`;
  }
  return (
    fits &&
    html`<text class="${isRoomy ? 'roomy' : 'tight'}" x="${x + width / 2}%" y="14" text-anchor="middle">${text}</text>`
  );
}

function lane({ name, bars }: Lane, axis: TimeAxis): Markup {
  const labelOf = ({ text, from, to }: Bar) =>
    `${text} ${formatOffset(from - axis.origin)} to ${formatOffset(to - axis.origin)}`;
  const drawn = bars
    .filter((bar) => bar.to >= axis.from && bar.from < axis.to)
    .map((bar) => {
      const x = position(bar.from, axis);
      const width = Math.max(0.4, position(bar.to, axis) - x);
      return html`<rect class="${bar.kind}" x="${x}%" width="${width}%" y="2" height="16" rx="3"><title>${labelOf(bar)}</title></rect>${barText(bar, x, width)}`;
    });
  const spoken = bars.map(labelOf).join('; ') || 'nothing';
  return html`<div class="lane"><span class="lane-name">${name}</span><svg role="img" aria-label="${name}: ${spoken}" height="20">${renderTickLines(axis)}${drawn}</svg></div>`;
}

const FAULT_COLUMNS = [
  'Fault',
  'What',
  'Injected',
  'Healed',
  'Service back after',
  'All nodes ready after the heal',
  'Nodes ready before / after',
];

function faultRow(fault: FaultRecord, origin: number, end: number, zoomable: boolean): Content[] {
  const at = (time: number | undefined) =>
    time === undefined ? '–' : html`${formatOffset(time - origin)} <span class="labels">${formatClock(time)}</span>`;
  const { injectedAt } = fault;
  const zoom =
    zoomable &&
    injectedAt !== undefined &&
    html` <button type="button" class="zoom" data-from="${injectedAt - 5000}" data-to="${(fault.recoveredAt ?? fault.healedAt ?? end) + 5000}">zoom charts</button>`;
  const late = fault.lateMs !== undefined && ` (${formatSeconds(fault.lateMs / 1000)} late)`;
  return [
    html`${injectionName(fault)}${zoom}`,
    describeFaultRecord(fault),
    html`${at(injectedAt)}${late}`,
    fault.isPermanent ? 'never' : at(fault.healedAt),
    tookText(injectedAt, fault.serviceRecoveredAt ?? fault.clientsServedAt),
    tookText(recoveryStart(fault), fault.recoveredAt),
    html`${fault.healthBefore ?? '–'} / ${fault.healthAfter ?? '–'}${fault.error !== undefined && html`<p class="error">${fault.error}</p>`}`,
  ];
}

export function renderTimeline(input: PageInput): Markup {
  const axis = timeAxis(input.record);
  return html`<section id="timeline" aria-label="Timeline"><div class="timeline">${lanes(input).map((entry) => lane(entry, axis))}${renderTimeAxis(axis)}${renderOperations(input, axis)}</div></section>`;
}

/** Renders the table of faults and recoveries, or nothing if the run has no faults. */
export function renderFaults({ record, panels }: ReportInput): Markup | false {
  if (record.faults.length === 0) return false;
  const origin = loadStart(record);
  const { to } = reportWindow(record);
  const rows = record.faults.map((fault) => faultRow(fault, origin, to, panels !== null));
  return html`<section id="faults"><h2>Faults and recoveries</h2>${renderTable(
    FAULT_COLUMNS,
    rows,
    'Clients: from the injection until requests succeed again. Nodes: from the heal until all are ready.',
  )}</section>`;
}
