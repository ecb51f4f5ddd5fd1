/** All that is read of a stored run, and the texts and times that the parts of its result share. */

import { expandTemplate, labelsText } from '../inputs/rules/text.ts';
import { noVerdictText } from '../model/early_end.ts';
import { formatOffset } from '../model/format.ts';
import type { SampledThreshold } from '../model/k6_thresholds.ts';
import { type Reason, reasonsOf } from '../model/reasons.ts';
import { loadedMs, type RunRecord } from '../model/record.ts';
import { union } from '../model/spans.ts';
import type { CriterionResult, Interval, Span } from '../model/verdict.ts';
import type { Outcome } from '../print/document.ts';
import type { LoadSummary } from '../programs/k6/summary.ts';
import { compareFindings } from '../verdict/index.ts';
import type { FailedAttempts } from './attempts.ts';
import type { Figures } from './figures.ts';
import type { Panels } from './panels.ts';
import type { Performance } from './performance.ts';
import type { Reference } from './reference.ts';
import type { Requests } from './requests/types.ts';
import type { Review } from './team/types.ts';

export interface ReportInput {
  readonly record: RunRecord;
  /** How Gameday is called where the report is made, for the commands in it; `gameday` unless given. */
  readonly program?: string;
  /** Null when there was no Prometheus to ask. */
  readonly panels: Panels | null;
  /** Absent if the team has no dashboards. */
  readonly review?: Review | undefined;
  readonly load: LoadSummary | null;
  /** Only a script without Gameday's k6 library has this. */
  readonly requests?: Requests;
  /** Published figures to compare the run with. */
  readonly reference?: Reference | null;
  readonly figures?: Figures | null;
  readonly performance?: Performance | null;
  readonly attempts?: readonly FailedAttempts[];
  /** Runbooks by the name of their alert, as Markdown. */
  readonly runbooks: ReadonlyMap<string, string>;
  /** The script's thresholds, if Gameday has judged them in place of k6. */
  readonly sampled?: readonly SampledThreshold[] | undefined;
}

/** Describes the progress of a run, such as `Load: 0:25 of 1:00`. */
export function progressText(record: RunRecord, now: number): string {
  const phase = record.phases.at(-1)?.name;
  if (phase !== 'loading') return phase === 'starting' ? 'The nodes are starting' : 'The load is over';
  const clock = (ms: number) => formatOffset(ms).slice(1);
  const { durationMs } = record.scenario.load;
  const doneMs = loadedMs(record, now);
  return durationMs === 0
    ? `Load: ${clock(doneMs)}`
    : `Load: ${clock(Math.min(doneMs, durationMs))} of ${clock(durationMs)}`;
}

/** Describes the pauses of a resumed run. Undefined for any other run. */
export function pausesText(record: RunRecord): string | undefined {
  const spans = record.pauses?.map((pause) => spanText(pause, loadStart(record))).join(', ');
  return spans && `The run was resumed. Not judged, and added to the load: ${spans}.`;
}

export function outcomeOf(record: RunRecord): Outcome {
  return record.verdict?.result ?? 'none';
}

/** The first line of an error message. A log may follow it, which the page shows elsewhere. */
function firstLine(message: string): string {
  return message.trim().split('\n')[0] ?? '';
}

/**
 * All reasons why the run did not pass: the verdict's, most severe first, then errors, interruptions and other doubts.
 */
export function reasonsOfRun(record: RunRecord): readonly Reason[] {
  const { verdict, error, interrupted, inconclusive } = record;
  const judged = verdict === undefined ? [] : reasonsOf(verdict);
  const besides = [
    ...(error === undefined
      ? []
      : [[firstLine(error.message), `The run failed: ${firstLine(error.message)}`] as const]),
    ...(interrupted === undefined ? [] : [[interrupted.signal, noVerdictText(record)] as const]),
    ...inconclusive.map((text) => [text, text] as const),
  ];
  const unsaid = besides.filter(([core]) => !judged.some(({ text }) => text.includes(core)));
  return [...judged, ...unsaid.map(([, text]) => ({ kind: 'run', text, result: 'inconclusive' }) as const)];
}

/** Returns the failed criteria, then the inconclusive and the passed ones, each with the most severe first. */
export function sortedCriteria(record: RunRecord): readonly CriterionResult[] {
  return (record.verdict?.criteria ?? [])
    .map((criterion) => ({ kind: 'alert' as const, result: criterion.result, text: criterion.reason, criterion }))
    .sort(compareFindings)
    .map(({ criterion }) => criterion);
}

/** Returns the alerts that fired without having a criterion. They did not affect the verdict. */
export function firedWithoutCriterion({ record, panels }: ReportInput): readonly string[] {
  const asked = new Set(record.scenario.criteria.map((criterion) => criterion.alert));
  return [...new Set(panels?.firing.map((span) => span.alert))].filter((alert) => !asked.has(alert));
}

/**
 * Returns the spans in which alerts fired. For a checker's alert that is the time of the operations that prove the
 * violation. Firings in stretched time come from the verdict, since `ALERTS` lacks them.
 */
export function firingSpans({ record, panels }: ReportInput): readonly (Span & { readonly alert: string })[] {
  const proven = (record.verdict?.criteria ?? []).flatMap(({ alert, provenBy }) =>
    provenBy === undefined ? [] : [{ alert, from: provenBy.from, to: provenBy.to }],
  );
  const stretched = (record.verdict?.criteria ?? []).flatMap(({ alert, stretch = 1, firing }) =>
    stretch === 1 ? [] : union(firing).map(({ from, to }) => ({ alert, from, to })),
  );
  const judged = [...proven, ...stretched];
  const names = new Set(judged.map(({ alert }) => alert));
  const others = (panels?.firing ?? []).filter(({ alert }) => !names.has(alert));
  return [...judged, ...others];
}

/**
 * Returns the start of the load. Scenarios count the times of faults from it, and so does every `+m:ss` of a report.
 */
export function loadStart(record: RunRecord): number {
  return record.load?.from ?? record.phases.find((phase) => phase.name === 'loading')?.from ?? record.startedAt;
}

/** The latest time in the record, in epoch milliseconds. */
export function runEnd(record: RunRecord): number {
  const times = record.phases.flatMap((phase) => [phase.from, phase.to ?? phase.from]);
  return Math.max(record.startedAt, record.interrupted?.at ?? 0, record.load?.to ?? 0, ...times);
}

/** The window of charts, tiles and timeline, in epoch milliseconds: the load and the settling after it. */
export function reportWindow(record: RunRecord): { readonly from: number; readonly to: number } {
  const settled = record.phases.find((phase) => phase.name === 'settling')?.to;
  const from = Math.max(record.startedAt, loadStart(record));
  return { from, to: Math.max(settled ?? runEnd(record), from + 1_000) };
}

/** Formats a span as in `+0:25 – +0:31`, or as `+0:25` if it starts and ends in the same second. */
export function spanText(span: Span, origin: number): string {
  const from = formatOffset(span.from - origin);
  const to = formatOffset(span.to - origin);
  return from === to ? from : `${from} – ${to}`;
}

/** The firing that the criterion's reason begins with. */
function firstFiring({ firing, subjects }: CriterionResult): Interval | undefined {
  const wanted = JSON.stringify(subjects?.[0]);
  return firing.find(({ labels }) => JSON.stringify(labels) === wanted) ?? firing[0];
}

/**
 * Expands the rule's summary with the labels of the firing or pending alert. A template names one node, so the others
 * follow it: `The disk of node 0 is slow. The same holds for nodes 1 and 2.`
 */
export function expandSummary(criterion: CriterionResult): string {
  const { annotations, firing, pending, subjects = firing.map(({ labels }) => labels) } = criterion;
  const template = annotations.summary ?? '';
  const first = firstFiring(criterion) ?? pending[0];
  const summary = expandTemplate(template, first);
  const others = subjects.filter(
    (labels) => expandTemplate(template, { labels, peak: first?.peak ?? null }) !== summary,
  );
  const named = others.map((labels) =>
    Object.fromEntries(Object.entries(labels).filter(([name]) => template.includes(`.${name}`))),
  );
  const rest = labelsText(...named);
  return rest === '' ? summary : `${asSentence(summary)} The same applies to ${rest}.`;
}

export function asSentence(text: string): string {
  return text.trim().replace(/[^.!?]$/, '$&.');
}

/** Gives a clause its capital letter, unless it begins with a name. */
export function withCapital(text: string): string {
  return text.replace(/^(the|none|no|fault|only|all|it) /, (word) => word[0]!.toUpperCase() + word.slice(1));
}

/** Expands the rule's description with the labels of its first firing. Returns null if it did not fire. */
export function expandDescription(criterion: CriterionResult): string | null {
  const { description } = criterion.annotations;
  const first = firstFiring(criterion);
  return first === undefined || description === undefined ? null : expandTemplate(description, first);
}

/** Names the release from which the nodes were upgraded, such as `started from 0.1.0 (v0.1.0)`. */
export function startedFromText({ startedFrom }: RunRecord): string | false {
  return startedFrom !== undefined && `started from ${startedFrom.version} (${startedFrom.ref})`;
}
