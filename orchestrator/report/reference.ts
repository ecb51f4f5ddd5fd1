/**
 * Compares the figures of a run with those that were published for its system. The status of a row comes from the alert rules on it; a row that the
 * run did not judge says so.
 */
import { readFile } from 'node:fs/promises';
import type { RunRecord } from '../model/record.ts';
import type { Objective } from '../model/scenario.ts';
import type { CriterionResult, Result } from '../model/verdict.ts';
import { formatValue } from './format.ts';
import { OUTCOMES, type ReportInput } from './input.ts';
import { tileText, tileValue } from './page/tiles.ts';

/** A file that `files.reference` of a manifest names. */
export interface Reference {
  /** Who published the figures; shown where it is given. */
  readonly source?: string;
  readonly rows: readonly ReferenceRow[];
}

export interface ReferenceRow {
  readonly test: string;
  /** Title of the dashboards' panel that has the figure; absent where the rules' word is the result. */
  readonly panel?: string;
  /** The objective that is the target; or the target in words. */
  readonly objective?: string;
  readonly target?: string;
  /** The rules that judge it: all of them must have been met. */
  readonly alerts: readonly string[];
  /** The published figure in the unit of the panel, or a word. */
  readonly documented: number | string;
}

/** One text for each column. */
export interface ComparedRow {
  readonly test: string;
  readonly result: string;
  readonly target: string;
  readonly status: string;
  readonly baseline: string;
  readonly ratio: string;
}

export const REFERENCE_COLUMNS = ['Test', 'Result', 'Target', 'Status', 'Published baseline', 'Ratio'] as const;

const NONE = '–';

export async function loadReference(file: string | undefined): Promise<Reference | null> {
  return file === undefined ? null : (JSON.parse(await readFile(file, 'utf8')) as Reference);
}

/** Empty when there is nothing to compare with, or the run has judged nothing of it. */
export function compareWithReference({ record, panels, reference }: ReportInput): ComparedRow[] {
  const all = panels?.dashboards.flatMap(({ rows }) => rows.flatMap((row) => row.panels)) ?? [];
  const rows = (reference?.rows ?? []).map((row) => {
    const judged = criteriaOn(row.alerts, record);
    const outcome = worst(judged);
    const panel = all.find(({ title }) => title === row.panel);
    const value = panel === undefined ? null : tileValue(panel).value;
    const isMeasured = outcome !== null && panel !== undefined && value !== null;
    const { documented } = row;
    const result = isMeasured
      ? tileText(panel, record)
      : row.panel === undefined && outcome === 'pass'
        ? 'verified'
        : NONE;
    return {
      isJudged: outcome !== null,
      test: row.test,
      result,
      target: row.target ?? targetOf(record.scenario.objectives[row.objective ?? '']),
      // The figure is one of the whole run, and may be beyond the target in a fault.
      status: `${outcome === null ? 'not in this run' : OUTCOMES[outcome].word}${judged.some(({ outside }) => outside !== undefined) ? ' outside faults' : ''}`,
      baseline: typeof documented === 'string' ? documented : formatValue(documented, panel?.unit ?? 'none'),
      ratio: isMeasured && typeof documented === 'number' ? formatRatio(value / documented) : NONE,
    };
  });
  return rows.some(({ isJudged }) => isJudged) ? rows.map(({ isJudged: _, ...row }) => row) : [];
}

/** The criteria that these alerts are silent; none unless there is one on each. */
function criteriaOn(alerts: readonly string[], { verdict }: RunRecord): readonly CriterionResult[] {
  const silent = (verdict?.criteria ?? []).filter(({ expect }) => expect === 'silent');
  const found = alerts.flatMap((name) => silent.find(({ alert }) => alert === name) ?? []);
  return found.length === alerts.length ? found : [];
}

function worst(criteria: readonly CriterionResult[]): Result | null {
  return (['fail', 'inconclusive', 'pass'] as const).find((it) => criteria.some(({ result }) => result === it)) ?? null;
}

function targetOf(objective: Objective | undefined): string {
  if (objective === undefined) return NONE;
  const unit = { seconds: 's', ratio: 'percentunit', per_second: 'ops' }[objective.unit];
  const bound = objective.unit === 'seconds' ? '<' : '≥';
  return `${bound} ${formatValue(objective.value, unit)}`;
}

function formatRatio(ratio: number): string {
  return ratio >= 100 ? Math.round(ratio).toLocaleString('en') : String(Number(ratio.toPrecision(3)));
}
