/** Compares the figures of a run with published ones. The status of a row comes from its alert rules, never from the published figure. */

import { formatValue } from '../model/format.ts';
import type { RunRecord } from '../model/record.ts';
import type { Objective } from '../model/scenario.ts';
import type { CriterionResult, Result } from '../model/verdict.ts';
import { OUTCOMES } from '../print/document.ts';
import { formatObjective } from './expectations.ts';
import type { ReportInput } from './input.ts';
import type { PanelData } from './panels.ts';
import type { Reference, ReferenceRow } from './reference.ts';
import { tileText, tileValue } from './tiles.ts';

/** The section as the HTML and the Markdown report show it. */
export interface Baseline {
  readonly title: string;
  /** Names the source, and says whether its figures are measurements or limits. */
  readonly lead: string;
  readonly columns: readonly string[];
  readonly rows: readonly BaselineRow[];
}

export interface BaselineRow {
  readonly test: string;
  readonly result: string;
  readonly target: string;
  readonly status: string;
  readonly published: string;
  /** The run's figure divided by the published one. */
  readonly ratio: string;
}

const NONE = '–';

/** A user's reference file may name a shared panel by an earlier title. */
const RENAMED = new Map<string | undefined, string>([
  ['Impossible results', 'Consistency violations'],
  ['Acknowledged writes lost, at least', 'Acknowledged writes lost'],
  ['Checkers without a result', 'Unfinished checkers'],
  ['Longest outage of the service', 'Longest outage or wait'],
  ['Longest outage', 'Longest outage or wait'],
]);

const WORDING = {
  measurements: { title: 'Published measurements', column: 'Published measurement', figures: 'measurements' },
  limits: { title: 'Published limits', column: 'Published limit', figures: 'expected limits' },
  unstated: { title: 'Published baseline', column: 'Published baseline', figures: 'figures' },
};

/**
 * Compares the run with its system's published figures. Returns null if there are none, or if the run judged none of
 * them.
 */
export function compareWithPublished({ record, panels, reference }: ReportInput): Baseline | null {
  if (!reference?.rows.some(({ alerts }) => criteriaOn(alerts, record).length > 0)) return null;
  const all = panels?.dashboards.flatMap(({ rows }) => rows.flatMap((row) => row.panels)) ?? [];
  const { title, column, figures } = WORDING[reference.kind ?? 'unstated'] ?? WORDING.unstated;
  return {
    title,
    lead: introduction(reference, figures),
    columns: ['Test', 'Result', 'Target', 'Status', column, 'Ratio'],
    rows: reference.rows.map((row) => compare(row, all, record)),
  };
}

/** The texts of a row, in the order of the columns. */
export function baselineCells({ test, result, target, status, published, ratio }: BaselineRow): string[] {
  return [test, result, target, status, published, ratio];
}

function introduction({ source, kind, note }: Reference, figures: string): string {
  const sentences = [
    `This run next to the ${figures} that ${source === undefined ? 'were published for such a system' : `${source} published`}.`,
    kind === 'limits' && 'They are not measurements.',
    note,
    "The status comes from this run's alert rules.",
  ];
  return sentences.filter(Boolean).join(' ');
}

function compare(row: ReferenceRow, panels: readonly PanelData[], record: RunRecord): BaselineRow {
  const { documented, bound } = row;
  const judged = criteriaOn(row.alerts, record);
  const outcome = worst(judged);
  const panel = panels.find(({ title }) => title === row.panel || title === RENAMED.get(row.panel));
  const value = panel === undefined ? null : tileValue(panel).value;
  const isMeasured = outcome !== null && panel !== undefined && value !== null;
  const isVerified = row.panel === undefined && outcome === 'pass';
  // The figure covers the whole run, so it may miss a target that holds only outside faults.
  const scope = judged.some(({ outside }) => outside !== undefined) ? ' outside faults' : '';
  const figure = typeof documented === 'string' ? documented : formatValue(documented, panel?.unit ?? 'none');
  return {
    test: row.test,
    result: isMeasured ? tileText(panel, record) : isVerified ? 'verified' : NONE,
    target: row.target ?? targetText(record.scenario.objectives[row.objective ?? '']),
    status: outcome === null ? 'not in this run' : `${OUTCOMES[outcome].word}${scope}`,
    published: bound === undefined ? figure : `${bound} ${figure}`,
    ratio: isMeasured && typeof documented === 'number' ? formatRatio(value / documented) : NONE,
  };
}

/** Returns the criteria that expect these alerts to be silent. The list is empty unless each alert has one. */
function criteriaOn(alerts: readonly string[], { verdict }: RunRecord): readonly CriterionResult[] {
  const silent = (verdict?.criteria ?? []).filter(({ expect }) => expect === 'silent');
  const found = alerts.flatMap((name) => silent.find(({ alert }) => alert === name) ?? []);
  return found.length === alerts.length ? found : [];
}

function worst(criteria: readonly CriterionResult[]): Result | null {
  return (['fail', 'inconclusive', 'pass'] as const).find((it) => criteria.some(({ result }) => result === it)) ?? null;
}

function targetText(objective: Objective | undefined): string {
  if (objective === undefined) return NONE;
  return `${objective.unit === 'seconds' ? '<' : '≥'} ${formatObjective(objective)}`;
}

function formatRatio(ratio: number): string {
  return ratio >= 100 ? Math.round(ratio).toLocaleString('en') : String(Number(ratio.toPrecision(3)));
}
