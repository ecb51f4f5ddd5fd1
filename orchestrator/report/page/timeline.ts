/** The timeline of phases, faults and alerts, and the table of recoveries. */
import { groupBy } from '../../../kit/group_by.ts';
import { describeFaultRecord, type FaultRecord, injectionName, type RunRecord } from '../../model/record.ts';
import type { CriterionResult, Span } from '../../model/verdict.ts';
import { formatClock, formatOffset, formatSeconds } from '../format.ts';
import { endOf, originOf, type ReportInput, shownWindowOf, sortedCriteria, tookText } from '../input.ts';
import { type Content, html, type Markup } from '../markup.ts';
import type { FiringInterval } from '../panels.ts';
import { renderTable } from './table.ts';

interface Bar {
  readonly from: number;
  readonly to: number;
  readonly kind: string;
  readonly text: string;
}

interface Lane {
  readonly name: string;
  readonly bars: readonly Bar[];
}

/** Steps between two ticks that read well on a clock, in seconds. */
const TICK_STEPS = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 14_400, 21_600];
const TICKS_MAX = 8;

function faultBars(fault: FaultRecord, end: number): Bar[] {
  if (fault.injectedAt === undefined) return [];
  const healed = fault.healedAt ?? end;
  const text = fault.injection === undefined ? `${fault.kind} ${fault.target}` : injectionName(fault);
  const bars: Bar[] = [{ from: fault.injectedAt, to: healed, kind: 'fault', text }];
  if ((fault.recoveredAt ?? end) > healed)
    bars.push({ from: healed, to: fault.recoveredAt ?? end, kind: 'recovering', text: 'recovering' });
  return bars;
}

function lanes({ record, panels }: ReportInput): Lane[] {
  const end = endOf(record);
  const phases = record.phases.map((phase) => ({
    from: phase.from,
    to: phase.to ?? end,
    kind: `phase ${phase.name}`,
    text: phase.name,
  }));
  // One lane for all injections of a fault.
  const faults = [...groupBy(record.faults, ({ name }) => name)].map(([name, injections]) => ({
    name: `fault: ${name}`,
    bars: injections.flatMap((fault) => faultBars(fault, end)),
  }));
  return [{ name: 'phase', bars: phases }, ...faults, ...alertLanes(record, panels?.firing ?? [])];
}

/**
 * A lane for each alert: criteria first, gravest first. It also shows firing outside a criterion's window, and alerts without a criterion.
 */
function alertLanes(record: RunRecord, recorded: readonly FiringInterval[]): Lane[] {
  const criteria = new Map(sortedCriteria(record).map((criterion) => [criterion.alert, criterion]));
  // Use the scenario's criteria, which exist even if the run was never judged.
  const asked = new Set(record.scenario.criteria.map(({ alert }) => alert));
  const alerts = [...new Set([...criteria.keys(), ...recorded.map((span) => span.alert)])];
  return alerts
    .map((alert) => {
      const criterion = criteria.get(alert);
      const outside = recorded.filter(
        (span) =>
          span.alert === alert &&
          (criterion === undefined || span.to < criterion.window.from || span.from > criterion.window.to),
      );
      return {
        name: `alert: ${alert}${asked.has(alert) ? '' : ' (no criterion)'}`,
        bars: [...(criterion === undefined ? [] : criterionBars(criterion)), ...firingBars(outside, 'noted', 'firing')],
      };
    })
    .filter((entry) => entry.bars.length > 0);
}

/** The bars of a criterion, red if it failed. For a checker they show both when the violation happened and when it was found. */
function criterionBars({ result, firing, pending, provenBy, expr }: CriterionResult): Bar[] {
  const kind = result === 'fail' ? 'firing' : 'noted';
  // Hide the pending spans of a criterion that passed without firing.
  const waiting = result === 'pass' && firing.length === 0 ? [] : firingBars(pending, 'pending', 'pending');
  const text = expr.includes('gameday_checker_pending') ? 'found' : 'firing';
  if (provenBy === undefined) return [...waiting, ...firingBars(firing, kind, text)];
  return [...firingBars([provenBy], kind, 'happened'), ...firingBars(firing, 'pending', 'found')];
}

function firingBars(spans: readonly Span[], kind: string, text: string): Bar[] {
  return spans.map(({ from, to }) => ({ from, to, kind, text }));
}

/** The position of a time in percent of the window's width, so that the SVG needs no fixed size. */
function position(time: number, window: { from: number; to: number }): number {
  return Number(Math.min(100, Math.max(0, ((time - window.from) / (window.to - window.from)) * 100)).toFixed(3));
}

function ticks(window: { from: number; to: number }, origin: number): number[] {
  const seconds = (window.to - window.from) / 1000;
  const step =
    TICK_STEPS.find((candidate) => seconds / candidate <= TICKS_MAX) ?? Math.ceil(seconds / TICKS_MAX / 3600) * 3600;
  const first = Math.ceil((window.from - origin) / 1000 / step) * step;
  const found: number[] = [];
  for (let offset = first; origin + offset * 1000 <= window.to; offset += step) found.push(origin + offset * 1000);
  return found;
}

function lane(
  { name, bars }: Lane,
  window: { from: number; to: number },
  origin: number,
  marks: readonly number[],
): Markup {
  const drawn = bars
    .filter((bar) => bar.to >= window.from && bar.from <= window.to)
    .map((bar) => {
      const x = position(bar.from, window);
      const width = Math.max(0.4, position(bar.to, window) - x);
      const label = `${bar.text} ${formatOffset(bar.from - origin)} to ${formatOffset(bar.to - origin)}`;
      // Label a bar only if its text fits. On a narrow screen only the widest bars have room.
      const text =
        width > Math.max(6, bar.text.length * 0.9) &&
        html`<text class="${width > bar.text.length * 2.2 ? 'roomy' : 'tight'}" x="${x + width / 2}%" y="15" text-anchor="middle">${bar.text}</text>`;
      return html`<rect class="${bar.kind}" x="${x}%" width="${width}%" y="2" height="18" rx="3"><title>${label}</title></rect>${text}`;
    });
  const spoken = bars
    .map((bar) => `${bar.text} ${formatOffset(bar.from - origin)} to ${formatOffset(bar.to - origin)}`)
    .join('; ');
  return html`<div class="lane"><span class="lane-name">${name}</span><svg role="img" aria-label="${name}: ${spoken === '' ? 'nothing' : spoken}" height="22">${marks.map(
    (mark) => html`<line class="tick" x1="${position(mark, window)}%" x2="${position(mark, window)}%" y1="0" y2="22"/>`,
  )}${drawn}</svg></div>`;
}

/** Two time axes: offsets from the start of the load, as in the scenario, and the time of day, as in logs. */
function axis(window: { from: number; to: number }, origin: number, marks: readonly number[]): Markup {
  const line = (name: string, textOf: (mark: number) => string) =>
    html`<div class="lane axis" aria-hidden="true"><span class="lane-name">${name}</span><svg height="15">${marks.map(
      (mark, index) => {
        const x = position(mark, window);
        const anchor = x < 3 ? 'start' : x > 97 ? 'end' : 'middle';
        return html`<text${index % 2 === 1 && html` class="tight"`} x="${x}%" y="12" text-anchor="${anchor}">${textOf(mark)}</text>`;
      },
    )}</svg></div>`;
  return html`${line('since load start', (mark) => formatOffset(mark - origin))}${line('UTC', formatClock)}`;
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
    at(fault.healedAt),
    tookText(injectedAt, fault.serviceRecoveredAt),
    tookText(fault.healedAt, fault.recoveredAt),
    html`${fault.healthBefore ?? '–'} / ${fault.healthAfter ?? '–'}${fault.error !== undefined && html`<p class="error">${fault.error}</p>`}`,
  ];
}

export function renderTimeline(input: ReportInput): Markup {
  const window = shownWindowOf(input.record);
  const origin = originOf(input.record);
  const marks = ticks(window, origin);
  return html`<section id="timeline" aria-label="Timeline"><div class="timeline">${lanes(input).map((entry) => lane(entry, window, origin, marks))}${axis(window, origin, marks)}</div></section>`;
}

/** Renders the table of faults and recoveries, or nothing if the run has no faults. */
export function renderFaults({ record, panels }: ReportInput): Markup | false {
  if (record.faults.length === 0) return false;
  const origin = originOf(record);
  const { to } = shownWindowOf(record);
  const rows = record.faults.map((fault) => faultRow(fault, origin, to, panels !== null));
  return html`<section id="faults"><h2>Faults and recoveries</h2>${renderTable(
    FAULT_COLUMNS,
    rows,
    'Clients: from the injection until requests succeed again. Nodes: from the heal until all are ready.',
  )}</section>`;
}
