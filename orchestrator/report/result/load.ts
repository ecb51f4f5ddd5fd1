/** What the load saw: its requests, its throughput in each part of the run, and k6's own summary. */
import { counted, grouped } from '../../../basics/counted.ts';
import { formatSeconds, formatValue } from '../../model/format.ts';
import { memberLabels } from '../../model/members.ts';
import type { Mark, Piece } from '../../print/document.ts';
import { type Block, badge, type Cell, PAGE, present, REPORTS, type Section } from '../../print/document.ts';
import type { LoadMetric } from '../../programs/k6/summary.ts';
import { errorsText, nodesText, outcomeText } from '../attempts.ts';
import { baselineCells, compareWithPublished } from '../baseline.ts';
import { loadStart, outcomeOf, type ReportInput, spanText } from '../input.ts';
import { PERFORMANCE_COLUMNS, performanceRow } from '../performance.ts';
import { isRising } from '../periods.ts';
import { loadName } from '../setup_facts.ts';

/** The statistics of a trend, in the order of the table's columns. */
const TREND_COLUMNS = ['min', 'avg', 'med', 'p(90)', 'p(95)', 'p(99)', 'p(99.9)', 'max', 'count'] as const;

export function requestCharts({ requests }: ReportInput): Block[] {
  return (requests?.charts ?? []).map(({ id, title, data, crossed, leftOut }) => ({
    kind: 'chart',
    id,
    data,
    title: present<string | Piece>([
      `${title} `,
      crossed > 0 && { text: `✘ ${counted(crossed, 'threshold')} crossed `, mark: 'fail' },
      leftOut > 0 && { text: `${counted(leftOut, 'threshold')} not drawn`, href: '#load' },
    ]),
  }));
}

export function requestsSection({ record, requests }: ReportInput): Section | undefined {
  return (
    requests && {
      id: 'requests',
      title: 'Requests',
      link: 'Requests',
      gist: `by route, by error${record.incidents?.length ? ', and around each incident' : ''}`,
      isOpen: Boolean(record.incidents?.length) || (outcomeOf(record) !== 'pass' && requests.worst.length > 0),
      formats: REPORTS,
      blocks: requests.tables.flatMap(({ title, columns, rows, notes }) =>
        present<Block>([
          { kind: 'table', caption: title, columns, rows },
          notes.length > 0 && { kind: 'text', look: 'note', text: notes.join(' ') },
        ]),
      ),
    }
  );
}

export function attemptsSection({ record, attempts = [] }: ReportInput): Section | false {
  const rows = attempts.map((failed): Cell[] => [
    failed.outcome,
    grouped(failed.count),
    spanText(failed, loadStart(record)),
    nodesText(failed.nodes, memberLabels(record)),
    present([outcomeText(failed.outcome, record), ...errorsText(failed)]).join('; '),
  ]);
  const columns = ['Outcome', 'Requests', 'When', 'At', 'Why'];
  return (
    attempts.length > 0 && {
      id: 'attempts',
      title: 'Failed requests',
      link: 'Failed requests',
      gist: attempts.map(({ outcome, count }) => `${outcome}: ${grouped(count)}`).join(' · '),
      isOpen: outcomeOf(record) !== 'pass',
      formats: REPORTS,
      blocks: [{ kind: 'table', caption: 'Requests that failed, retries included', columns, rows }],
    }
  );
}

export function performanceSection({ record, performance }: ReportInput): Section | null | undefined {
  return (
    performance && {
      id: 'performance',
      title: 'Throughput and latency',
      link: 'Throughput',
      gist: performance.periods.length > 1 ? 'in each part of the run' : '',
      // A rising load is run for this table.
      isOpen: isRising(record),
      formats: REPORTS,
      blocks: [
        { kind: 'text', look: 'lead', text: performance.sentence },
        { kind: 'table', columns: PERFORMANCE_COLUMNS, rows: performance.periods.map(performanceRow) },
      ],
    }
  );
}

export function baselineSection(input: ReportInput): Section | null {
  const baseline = compareWithPublished(input);
  return (
    baseline && {
      id: 'reference',
      title: baseline.title,
      link: 'Baseline',
      gist: 'this run next to published figures',
      formats: REPORTS,
      blocks: [
        { kind: 'text', look: 'lead', text: baseline.lead },
        { kind: 'table', columns: baseline.columns, rows: baseline.rows.map(baselineCells) },
      ],
    }
  );
}

export function loadSection(input: ReportInput): Section {
  const { record, load } = input;
  const section = (title: string, gist: string, text: string, ...blocks: Block[]): Section => {
    return { id: 'load', title, link: 'Load', gist, formats: PAGE, blocks: [{ kind: 'text', text }, ...blocks] };
  };
  const metrics = load?.metrics ?? [];
  if (record.observed !== undefined)
    return section('Load', 'none', 'No load was started: an existing system was judged.');
  if (record.simulated !== undefined) {
    const text = `Simulated clients took the place of k6 and ${record.scenario.load.script}.`;
    return section('Load', 'simulated', text, otherMetrics(metrics));
  }
  if (load === null) return { ...section('Load (k6)', '', `${startedText(input)} k6 wrote no summary.`), isOpen: true };
  const thresholds = thresholdsOf(input);
  const crossed = thresholds.filter(({ state }) => state === 'crossed').length;
  const rows = thresholds.map(({ metric, expression, state }): Cell[] => [
    badge(MARKS[state], state),
    metric,
    { text: expression, look: 'code' },
  ]);
  const all = [
    trends(metrics.filter(({ type }) => type === 'trend')),
    otherMetrics(metrics.filter(({ type }) => type !== 'trend')),
  ];
  return section(
    'Load (k6)',
    `${rows.length === 0 ? '' : `${counted(rows.length, 'threshold')}, ${crossed} crossed; `}all k6 metrics`,
    startedText(input),
    { kind: 'table', caption: 'k6 thresholds', columns: ['Result', 'Metric', 'Threshold'], rows },
    { kind: 'group', look: 'fold', title: 'All k6 metrics', blocks: all },
  );
}

const MARKS = { met: 'pass', crossed: 'fail', suspended: 'none', unclear: 'inconclusive' } satisfies Record<
  string,
  Mark
>;

/** Where Gameday has judged the thresholds in place of k6, its findings say how each did. */
function thresholdsOf({ load, sampled, record }: ReportInput) {
  const findings = record.verdict?.findings.filter(({ kind }) => kind === 'threshold') ?? [];
  const stateOf = (metric: string, expression: string): keyof typeof MARKS => {
    const own = findings.filter(({ subject }) => subject === metric);
    const reason = own.find(({ text, result }) => result !== 'pass' && text.includes(`\`${expression}\``));
    if (reason !== undefined) return reason.result === 'fail' ? 'crossed' : 'unclear';
    if (record.verdict === undefined) return 'unclear';
    return own.some(({ result }) => result === 'not judged') ? 'suspended' : 'met';
  };
  return (
    sampled?.map(({ metric, expression }) => ({ metric, expression, state: stateOf(metric, expression) })) ??
    load!.thresholds.map(({ ok, ...threshold }) => ({
      ...threshold,
      state: ok ? ('met' as const) : ('crossed' as const),
    }))
  );
}

function startedText({ record: { load, scenario } }: ReportInput): string {
  if (load === null) return 'The load was not started.';
  const earlier = load.earlierSummaryPaths?.length ?? 0;
  const chain = ` The load had ${earlier + 1} k6 processes in a row: counts are totals, while times and rates come from the worst process.`;
  return `${loadName(scenario.load)}, profile ${scenario.load.profile}, exit code ${load.exitCode ?? 'none'}.${earlier === 0 ? '' : chain}`;
}

function trends(metrics: readonly LoadMetric[]): Block {
  const columns = TREND_COLUMNS.filter((column) => metrics.some((metric) => column in metric.values));
  const cell = ({ values, contains }: LoadMetric, column: string) => {
    const value = values[column];
    return value !== undefined && contains === 'time' && column !== 'count'
      ? formatSeconds(value / 1000)
      : formatValue(value, 'short');
  };
  const rows = metrics.map((metric) => [metric.name, ...columns.map((column) => cell(metric, column))]);
  const caption = 'Durations and other distributions';
  return { kind: 'table', look: 'numbers', caption, columns: ['Metric', ...columns], rows };
}

function otherMetrics(metrics: readonly LoadMetric[]): Block {
  const rows = metrics.map(({ name, type, values }) => {
    const texts = Object.entries(values).map(([field, value]) => {
      if (field !== 'rate') return `${field} ${formatValue(value, 'short')}`;
      return type === 'rate' ? `rate ${formatValue(value, 'percentunit')}` : formatValue(value, 'ops');
    });
    return [name, texts.join(', ')];
  });
  return { kind: 'table', caption: 'Counters, rates and gauges', columns: ['Metric', 'Value'], rows };
}
