/** The tables, metrics and notes of the benchmark. They name a bug by its id, unless its title was asked for. */
import { counted } from '../../basics/counted.ts';
import type { BenchOutcome, BenchSettings, Metric } from '../../orchestrator/model/benchmark.ts';
import { EXIT, type ExitCode } from '../../orchestrator/model/exit_code.ts';
import { columns } from '../../orchestrator/print/columns.ts';
import { alone, beside } from '../bench.ts';
import { CONTENDERS, type Contender, type Subject, type Task } from './plan.ts';
import type { Result } from './results.ts';
import { type Sums, sumsOf } from './sums.ts';

export interface ReportOptions extends Pick<BenchSettings, 'mended' | 'titles'> {
  /** The file of results. */
  readonly file: string;
  /** That of this Gameday. */
  readonly revision: string;
}

/** `pending` counts the searches without a result. */
type Row = Sums & { readonly contender: Contender; readonly pending: number };
type BugRow = Row & Pick<Subject, 'id' | 'half'> & { readonly seeds: string; readonly title?: string };
type HalfRow = Row & Pick<Subject, 'half'>;
type SetRow = Row & { readonly set: string };

const METRICS = {
  found_share: 'share',
  median_seconds: 's',
  verdicts_per_minute: '1/min',
  faults_per_minute: '1/min',
  load_share: 'share',
} as const;

export function report(
  tasks: readonly Task[],
  stored: ReadonlyMap<string, Result>,
  options: ReportOptions,
): BenchOutcome {
  const resultsOf = (some: readonly Task[]) => some.flatMap(({ key }) => stored.get(key) ?? []);
  const rowOf = (some: readonly Task[]): Row => {
    const results = resultsOf(some);
    return { contender: some[0]!.contender, ...sumsOf(results), pending: some.length - results.length };
  };
  const bugs = byContender(tasks, ({ id }) => id).map((some): BugRow => {
    const { id, half, title } = some[0]!.subject;
    const seeds = some.map(({ key }) => seedText(stored.get(key))).join(' ');
    return { id, half, ...rowOf(some), seeds, ...(options.titles && { title }) };
  });
  const results = resultsOf(tasks);
  const notes = notesOn(tasks, results, options);
  if (options.mended) {
    const metrics = [alone('mended_searches_with_finding', sumsOf(results).found, 'searches')];
    return {
      bench: 'search',
      metrics,
      notes,
      tables: { mended: bugs },
      text: mendedTable(bugs),
      exitCode: verdictOn(bugs),
    };
  }
  const halves = byContender(tasks, ({ half }) => half).map(
    (some): HalfRow => ({ half: some[0]!.subject.half, ...rowOf(some) }),
  );
  const sets = byContender(tasks, setOf).map((some): SetRow => ({ set: setOf(some[0]!.subject), ...rowOf(some) }));
  const text = `${bugTable(bugs)}\n\n${setTable(sets)}`;
  return { bench: 'search', metrics: metricsOf(halves), notes, tables: { bugs, halves, sets }, text };
}

/** The result of one search, for the progress. */
export function outcomeText(result: Result, { mended }: Pick<BenchSettings, 'mended'>): string {
  const { outcome, secondsToFinding, problem, listedCrash, folder } = result;
  if (outcome === 'not run') return `could not run: ${beginningOf(problem!)}`;
  if (outcome === 'found')
    return mended ? `FINDING, kept in ${folder}` : `found after ${secondsText(secondsToFinding!)}`;
  if (problem !== undefined) return `${mended ? '' : 'missed, and '}inconclusive: ${beginningOf(problem)}`;
  return mended ? 'no finding' : `missed${listedCrash ? ', but it listed the crash' : ''}`;
}

function setOf({ half }: Pick<Subject, 'half'>): string {
  return half === 'tuning' || half === 'unseen' ? 'seen' : half;
}

/** Groups the tasks by a field of their subject, and each group by contender. */
function byContender(tasks: readonly Task[], field: (subject: Subject) => string): Task[][] {
  return [...Map.groupBy(tasks, ({ subject }) => field(subject)).values()]
    .flatMap((group) => CONTENDERS.map((name) => group.filter(({ contender }) => contender === name)))
    .filter((group) => group.length > 0);
}

/** A mended version passes only if all its searches ran, and were conclusive. */
function verdictOn(rows: readonly Row[]): ExitCode {
  if (rows.some(({ found }) => found > 0)) return EXIT.fail;
  return rows.some((row) => row.not_run + row.inconclusive + row.pending > 0) ? EXIT.inconclusive : EXIT.pass;
}

/** The figures of the current search, beside those of each other contender. */
function metricsOf(halves: readonly HalfRow[]): Metric[] {
  return halves
    .filter(({ contender }) => contender === 'current')
    .flatMap((own) =>
      (Object.keys(METRICS) as (keyof typeof METRICS)[]).flatMap((figure) => {
        const [name, value, unit] = [`${own.half}_${figure}`, own[figure], METRICS[figure]];
        if (value === null) return [];
        const peers = halves.filter((row) => row.half === own.half && row !== own && row[figure] !== null);
        if (peers.length === 0) return [alone(name, value, unit)];
        return peers.map((peer) => beside(name, value, unit, peer.contender, peer[figure]!));
      }),
    );
}

function notesOn(tasks: readonly Task[], results: readonly Result[], options: ReportOptions): string[] {
  const { file, revision, mended } = options;
  const revisions = CONTENDERS.flatMap((name) => {
    const all = new Set(results.filter(({ contender }) => contender === name).map((result) => result.revision));
    return all.size === 0 ? [] : `${name} ${[...all].join(', ')}`;
  });
  const isStale = results.some((result) => result.contender !== 'old' && result.revision !== revision);
  const remarkable = results.filter(({ outcome, problem }) => problem !== undefined || (mended && outcome === 'found'));
  const missing = tasks.length - results.length;
  return [
    `each search has ${tasks[0]!.minutes} min; the results are in ${file}`,
    ...(revisions.length === 0 ? [] : [`revisions: ${revisions.join('; ')}`]),
    ...(isStale ? [`this Gameday is ${revision}: to measure it alone, name a new file with --results`] : []),
    ...(missing === 0 ? [] : [`${counted(missing, 'search has', 'searches have')} no result yet`]),
    ...remarkable.map(
      (result) => `${result.id}, ${result.contender}, seed ${result.seed}: ${outcomeText(result, options)}`,
    ),
  ];
}

function bugTable(rows: readonly BugRow[]): string {
  return columns([
    ['bug', 'set', 'contender', 'found', 'median', 'seconds by seed', 'verdicts/min', ''],
    ...rows.map((row) => [
      ...[row.id, setOf(row), row.contender, foundText(row), medianText(row)],
      ...[row.seeds, paceText(row), remarks(row)],
    ]),
  ]);
}

function setTable(rows: readonly SetRow[]): string {
  return columns([
    ['set', 'contender', 'found', 'median', 'found by most seeds', 'by any', 'verdicts/min', ''],
    ...rows.map((row) => [
      ...[row.set, row.contender, foundText(row), medianText(row)],
      ...[row.bugs_found_by_most, row.bugs_found_by_any].map((count) => `${count} of ${row.bugs}`),
      paceText(row),
      remarks(row),
    ]),
  ]);
}

function mendedTable(rows: readonly BugRow[]): string {
  const words: Partial<Record<ExitCode, string>> = { [EXIT.pass]: 'no finding', [EXIT.fail]: 'FINDING' };
  return columns([
    ['fixed version of', 'contender', 'result', 'minutes', 'verdicts/min', ''],
    ...rows.map((row) => [
      ...[row.id, row.contender, words[verdictOn([row])] ?? 'unknown', row.minutes.toFixed(1)],
      paceText(row),
      remarks(row),
    ]),
  ]);
}

function remarks(row: Row & { readonly title?: string }): string {
  const counts = [
    [row.not_run, 'could not run'],
    [row.pending, 'pending'],
    [row.inconclusive, 'inconclusive'],
    [row.crash_listed, 'only listed the crash'],
    [row.other_findings, 'with a different or late finding'],
  ] as const;
  return [...counts.flatMap(([count, text]) => (count === 0 ? [] : `${count} ${text}`)), row.title ?? []]
    .flat()
    .join('; ');
}

function seedText(result: Result | undefined): string {
  if (result === undefined || result.outcome === 'not run') return '?';
  return result.outcome === 'found' ? String(Math.round(result.secondsToFinding!)) : 'miss';
}

function foundText({ found, searches, found_share }: Sums): string {
  return found_share === null ? '–' : `${found} of ${searches} (${percent(found_share)})`;
}

function medianText({ median_seconds, searches }: Sums): string {
  if (searches === 0) return '–';
  return median_seconds === null ? 'miss' : secondsText(median_seconds);
}

function paceText({ verdicts_per_minute }: Sums): string {
  return verdicts_per_minute?.toFixed(1) ?? '–';
}

function percent(share: number): string {
  return `${Math.round(share * 100)} %`;
}

function secondsText(seconds: number): string {
  return `${Math.round(seconds)} s`;
}

function beginningOf(text: string): string {
  return text
    .split('\n')
    .slice(0, 2)
    .map((line) => line.trim())
    .join(' ');
}
