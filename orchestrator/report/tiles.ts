/** The value, name and objective of a tile, which is the report's form of a stat panel. */

import { orUndefined } from '../../basics/or_undefined.ts';
import { CHECKERS } from '../inputs/checkers/list.ts';
import { parseExpression, selectorsOf } from '../inputs/rules/expression.ts';
import { formatDuration } from '../model/duration.ts';
import { formatValue } from '../model/format.ts';
import { type Reason, reasonsOf } from '../model/reasons.ts';
import type { RunRecord } from '../model/record.ts';
import { recoveryOf, slowestRecovery } from '../model/recovery.ts';
import type { Objective } from '../model/scenario.ts';
import { findingsSoFar } from '../verdict/index.ts';
import type { Figures } from './figures.ts';
import { outcomeOf } from './input.ts';
import { hasData, type PanelData, type Panels } from './panels.ts';

const OF_LOSSES = ['durability', 'message_delivery'];
const OF_CONSISTENCY = CHECKERS.map(({ name }) => name).filter((name) => !OF_LOSSES.includes(name));
const STALE = ['StaleRead', 'stale_reads'];

/** The subjects and kinds of findings that the shared tiles with a colour are about. Each checker counts in one of the first two. */
const SUBJECTS = new Map<string, readonly string[]>([
  ['Consistency violations', [...OF_CONSISTENCY, ...STALE, 'WriteDuplicated', 'duplicate_writes']],
  ['Acknowledged writes lost', OF_LOSSES],
  ['Stale reads', STALE],
  ['Error budget used', ['availability', 'operations', 'ErrorBudgetSpent', 'AvailabilityBelowObjective', 'recovery']],
]);

export interface TileValue {
  readonly text: string;
  readonly value: number | null;
  /** The colour of the panel's thresholds at this value: `bad` for red, `good` for green without a caveat. */
  readonly state: 'good' | 'bad' | 'plain';
}

/** The tiles at the top of a report: those of the first dashboard's first row that say something about this run. */
export function topTiles(panels: Panels | null, record: RunRecord): readonly PanelData[] {
  const tiles = (panels?.dashboards[0]?.rows[0]?.panels ?? []).filter(
    (panel) => panel.kind === 'stat' && hasData(panel) && applies(panel, record),
  );
  return tiles.every((tile) => tile.title === 'Alerts that fired' && reduce(tile) === 0) ? [] : tiles;
}

function applies(tile: PanelData, record: RunRecord): boolean {
  if (tile.title === 'Recovery') return record.faults.some(({ injectedAt }) => injectedAt !== undefined);
  if (tile.title !== 'Unfinished checkers') return true;
  const haveBegun = outcomeOf(record) !== 'none' || record.checkers !== undefined;
  return haveBegun && reduce(tile) !== 0;
}

/**
 * Replaces the values of tiles that query k6's series with the exact figures of the operations. Those series have
 * latencies in buckets 9 % wide, and lack what k6 could not send. If no Prometheus watched the run, the number of
 * alerts comes from the verdict. What the checkers found comes from the findings.
 */
export function withFigures(panels: Panels | null, figures: Figures | null, record: RunRecord): Panels | null {
  if (panels === null) return null;
  const ofOperations = figures?.counted === 'operations' ? figures : undefined;
  const values = new Map([
    ['Availability', ofOperations?.availability],
    ['Error budget used', budgetUsed(ofOperations?.availability ?? null, record.scenario.objectives.availability)],
    ['Write p99', ofOperations?.writeLatency?.p99],
    ['Read p99', ofOperations?.readLatency?.p99],
  ]);
  const exact = (panel: PanelData): PanelData => {
    const reads = (series: string) => panel.kind === 'stat' && panel.queries.some((query) => query.includes(series));
    const withValue = (value: number, source: string) => ({
      ...panel,
      series: [{ name: panel.title, values: panels.times.map(() => value) }],
      description: `${panel.description} ${source}`,
    });
    const cases = reads('gameday_') ? casesOf(panel, record) : 0;
    if (cases > 0) return withValue(cases, "From the checkers' findings.");
    const fired = panel.title === 'Alerts that fired' && reads('ALERTS') ? unwatchedAlerts(record, panels) : undefined;
    const title = record.verdict?.criteria.some(({ ifLasted }) => ifLasted) ? 'Alerts that would fire' : panel.title;
    if (fired !== undefined) return { ...withValue(fired, 'From the verdict.'), title };
    const recovery = panel.title === 'Recovery' && reads('recovering') ? slowestRecovery(record.faults) : undefined;
    if (recovery?.isOver && record.faults.every(({ recoveredAt }) => recoveredAt !== undefined))
      return withValue(recovery.judgedMs / 1000, 'From the fault table.');
    if (panel.title === 'Slowest full recovery' && reads('recover')) {
      const all = record.faults.filter(({ injectedAt }) => injectedAt).map((fault) => recoveryOf(fault, record.faults));
      // Its metric stops at the first success, even if most requests go on failing.
      if (all.length === 0 || all.some(({ isOver }) => !isOver)) return { ...panel, series: [] };
      return withValue(Math.max(...all.map(({ fullMs }) => fullMs!)) / 1000, 'From the fault table.');
    }
    if (!values.has(panel.title) || !reads('k6_operation')) return panel;
    const value = values.get(panel.title) ?? Number.NaN;
    if (Number.isNaN(value)) return { ...panel, description: `${panel.description} From k6's series.` };
    return withValue(value, ofOperations!.source);
  };
  const withCaveat = (panel: PanelData) =>
    panel.kind === 'stat' && tileValue(panel).state === 'good' ? { ...panel, caveat: caveatOf(panel, record) } : panel;
  const dashboards = panels.dashboards.map((dashboard) => ({
    ...dashboard,
    rows: dashboard.rows.map((row) => ({
      ...row,
      panels: row.panels.map(exact).map(withCaveat),
    })),
  }));
  return { ...panels, dashboards };
}

/** The number of alerts that fired, if `ALERTS` lacks some: no Prometheus watched the run, or their time was stretched. */
function unwatchedAlerts({ simulated, observed, verdict }: RunRecord, panels: Panels): number | undefined {
  if (verdict === undefined) return undefined;
  const fired = verdict.criteria.filter(({ firing }) => firing.length > 0);
  if (simulated === undefined && observed === undefined && fired.every(({ stretch = 1 }) => stretch === 1))
    return undefined;
  return new Set([...fired, ...panels.firing].map(({ alert }) => alert)).size;
}

/** The share of the allowed failures that is used. An objective of 100 % allows none. */
function budgetUsed(availability: number | null, objective: Objective | undefined): number | null {
  if (availability === null || objective === undefined) return null;
  return availability === 1 ? 0 : (1 - availability) / (1 - objective.value);
}

function reduce(panel: PanelData): number | null {
  const values = (panel.series[0]?.values ?? []).filter((value) => value !== null);
  if (values.length === 0) return null;
  return panel.reduce === 'max' ? values.reduce((a, b) => Math.max(a, b)) : (values.at(-1) ?? null);
}

export function tileValue(panel: PanelData): TileValue {
  const value = reduce(panel);
  if (value === null) return { text: 'no data', value, state: 'plain' };
  const step = panel.thresholds.filter((threshold) => threshold.value === null || value >= threshold.value).at(-1);
  const state = step?.color === 'red' ? 'bad' : step?.color === 'green' && !panel.caveat ? 'good' : 'plain';
  return { text: valueText(panel, value), value, state };
}

function valueText({ title, unit, decimals }: PanelData, value: number): string {
  if (/^(Slowest full r|R)ecovery$/.test(title) && value > 0) return formatDuration(value * 1000);
  if (title === 'Availability') return formatValue(value, unit, decimals).replace(/(\.\d+?)0+ %$/, '$1 %');
  if (title !== 'Error budget used' || value < 2) return formatValue(value, unit, decimals);
  return Number.isFinite(value) ? `${formatValue(value, 'none')}×` : 'all';
}

/** Returns the objective that has the tile's name: "Write p99" has `write_p99`. */
export function tileObjective(tile: PanelData, record: RunRecord): Objective | undefined {
  const name = tile.title.toLowerCase().replaceAll(' ', '_');
  const { objectives, faults } = record.scenario;
  // A tile covers the whole run, so it has no objective if a fault overrides that objective.
  return faults.some((fault) => fault.objectives?.[name] !== undefined) ? undefined : objectives[name];
}

/** Whether the tile is a latency that includes faults. A criterion may leave those out, so the objective does not apply. */
export function isLatencyUnderFault(panel: PanelData, record: RunRecord): boolean {
  return / p\d+$/.test(panel.title) && record.faults.some((fault) => fault.injectedAt !== undefined);
}

/**
 * The tile's value as text. A recovery is "not seen" if it was never observed, which gives the metric 0, or if only the
 * containers came back and the clients were not served.
 */
export function tileText(panel: PanelData, record: RunRecord): string {
  const { text, value } = tileValue(panel);
  const durability = record.checkers?.durability;
  const isLowerBound = panel.title === 'Acknowledged writes lost' && durability && durability.isExact !== true;
  if (isLowerBound && value) return `≥ ${text}`;
  const unseen = record.faults.some(
    ({ injectedAt, recoveredAt }) => injectedAt !== undefined && recoveredAt === undefined,
  );
  const isUnserved = record.faults.some(
    ({ notBack, impact }) => notBack !== undefined || impact?.outages.at(-1)?.isOpen,
  );
  return panel.title === 'Recovery' && (isUnserved || (unseen && !value)) ? 'not seen' : text;
}

/** The tile's title, with a note if a latency includes faults, or the run is incomplete. */
export function tileName(panel: PanelData, record: RunRecord): string {
  const faults = isLatencyUnderFault(panel, record) ? ', faults included' : '';
  return `${panel.title}${faults}${outcomeOf(record) === 'none' ? ', so far' : ''}`;
}

// Ties a tile to the findings on its subject, so that the two cannot contradict each other.

/** Returns the number of cases that the checkers of the tile found, whether or not the scenario allows them. */
function casesOf({ title }: PanelData, record: RunRecord): number {
  return (SUBJECTS.get(title) ?? []).reduce((sum, name) => {
    const findings = record.verdict?.findings ?? findingsSoFar(record);
    // A checker has a finding for each criterion on its alert.
    return sum + (findings.find(({ kind, subject }) => kind === 'checker' && subject === name)?.count ?? 0);
  }, 0);
}

/** Words the gravest reason on the tile's subject. Any tile, a user's too, is about the alerts that read one of its metrics. */
function caveatOf({ title, queries }: PanelData, { verdict }: RunRecord): string | undefined {
  const subjects = SUBJECTS.get(title) ?? [];
  const metrics = queries.flatMap(metricsIn);
  // Wrong data concern both tiles of the checkers: a lost write is a violation, and a replica may lack acknowledged writes.
  const isOfCheckers = CHECKERS.some(({ name }) => subjects.includes(name));
  const isAbout = ({ kind, result, subject = '', criterion }: Reason) =>
    (isOfCheckers && (kind === 'history' || (kind === 'checker' && result === 'fail'))) ||
    subjects.includes(kind) ||
    (kind !== 'fault' && subjects.includes(subject.split('{')[0]!)) ||
    metricsIn(criterion?.expr ?? '').some((name) => metrics.includes(name));
  const reason = verdict && reasonsOf(verdict).find(isAbout);
  if (reason === undefined) return undefined;
  return `but ${reason.alert ?? `the ${reason.kind}`} ${reason.result === 'fail' ? 'failed' : 'is inconclusive'}`;
}

/** Many queries read these only to know that there is a run, or to fill in a 0. */
const AUXILIARY = /^gameday_(run_info|phase|objective_|checker_pending)/;

function metricsIn(query: string): string[] {
  // If the query is invalid, its panel shows the error.
  const selectors = orUndefined(() => selectorsOf(parseExpression(query))) ?? [];
  return selectors.flatMap(({ name }) => (name && !AUXILIARY.test(name) ? name : []));
}
