/** Computes a load's figures from k6's summary and history, and formats them. */

import { parseJson } from '../../../../basics/or_undefined.ts';
import {
  type Colors,
  EXIT,
  type ExitCode,
  type LoadSummary,
  type Verification,
} from '../../../../orchestrator/index.ts';
import { type ChaosEvent, countKills } from './chaos.ts';

export interface LoadResult {
  readonly planned: number;
  /** Operations that ended, with whatever result. */
  readonly operations: number;
  readonly succeeded: number;
  readonly failed: number;
  readonly success_rate: number;
  /** From the start of the first operation to the end of the last. */
  readonly seconds: number;
  readonly operations_per_second: number;
  /** The latency of whole operations, retries included. Null when none ended. */
  readonly latency_ms: Readonly<Record<'p50' | 'p95' | 'p99' | 'max', number>> | null;
  /** Single requests by outcome; those that never happened are left out. */
  readonly attempts: Readonly<Record<string, number>>;
  /** Acknowledged writes that were looked for and not found, and creates that were executed twice. */
  readonly stale_reads: number;
  readonly duplicate_writes: number;
}

export function loadResult(summary: LoadSummary, planned: number, seconds: number): LoadResult {
  const values = new Map(summary.metrics.map((metric) => [metric.name, metric.values]));
  const count = (name: string) => values.get(name)?.count ?? 0;
  const succeeded = count('operations{outcome:ok}');
  const failed = count('operations{outcome:failed}');
  const trend = values.get('operation_duration');
  const attempts = summary.metrics.flatMap(({ name, values: { count: times = 0 } }) => {
    const outcome = /^attempts\{outcome:(\w+)\}$/.exec(name)?.[1];
    return outcome !== undefined && times > 0 ? [[outcome, times] as const] : [];
  });
  const operations = succeeded + failed;
  return {
    planned,
    operations,
    succeeded,
    failed,
    success_rate: succeeded / planned,
    seconds: rounded(seconds),
    operations_per_second: seconds > 0 ? rounded(operations / seconds) : 0,
    latency_ms: trend === undefined || operations === 0 ? null : latency(trend),
    attempts: Object.fromEntries(attempts.sort(([, a], [, b]) => b - a)),
    stale_reads: count('stale_reads'),
    duplicate_writes: count('duplicate_writes'),
  };
}

function latency(trend: Readonly<Record<string, number>>): NonNullable<LoadResult['latency_ms']> {
  const of = (name: string) => rounded(trend[name] ?? Number.NaN);
  return { p50: of('med'), p95: of('p(95)'), p99: of('p(99)'), max: of('max') };
}

/** Rounds to three decimals; the measurement is no more exact. */
function rounded(value: number): number {
  return Math.round(value * 1000) / 1000;
}

/** Returns the seconds from the first start to the last end in a history, or undefined if it has no operations. */
export function historySeconds(lines: Iterable<string>): number | undefined {
  let first = Number.POSITIVE_INFINITY;
  let last = Number.NEGATIVE_INFINITY;
  for (const line of lines) {
    const { start, end, process } = parseLine(line);
    // Process 0 is the preparation, before the load.
    if (start === undefined || process === 0) continue;
    first = Math.min(first, start);
    last = Math.max(last, end ?? start);
  }
  return last > first ? (last - first) / 1000 : undefined;
}

function parseLine(line: string): { readonly start?: number; readonly end?: number | null; readonly process?: number } {
  return parseJson<ReturnType<typeof parseLine>>(line) ?? {};
}

/** Whether every planned operation succeeded, without stale reads or duplicate writes. */
export function isClean({ planned, succeeded, stale_reads, duplicate_writes }: LoadResult): boolean {
  return succeeded === planned && stale_reads === 0 && duplicate_writes === 0;
}

export function loadExitCode(outcome: {
  readonly run: { readonly result: LoadResult };
  readonly verification: Verification;
  readonly chaos: readonly ChaosEvent[] | undefined;
  readonly promised: number | undefined;
}): ExitCode {
  const { run, verification, promised = 0, chaos } = outcome;
  if (!isClean(run.result) || verification.result === 'different') return EXIT.fail;
  return verification.result === 'inconclusive' || countKills(chaos) < promised ? EXIT.inconclusive : EXIT.pass;
}

export function resultLines(result: LoadResult, colors: Colors): string[] {
  const { planned, succeeded, seconds, operations_per_second: rate, latency_ms: latency, attempts } = result;
  const requests = Object.values(attempts).reduce((sum, times) => sum + times, 0);
  const outcomes = Object.entries(attempts).map(([outcome, times]) => `${times} ${outcome}`);
  const share = `${percent(succeeded, planned)} succeeded`;
  const faults = [
    ...(result.stale_reads > 0 ? [`${result.stale_reads} acknowledged writes were not found by a later read`] : []),
    ...(result.duplicate_writes > 0 ? [`${result.duplicate_writes} creates were executed twice`] : []),
  ];
  return [
    row('operations', `${succeeded} of ${planned}, ${(succeeded === planned ? colors.green : colors.red)(share)}`),
    row('throughput', `${rate < 10 ? rate.toFixed(1) : Math.round(rate)} operations/s over ${seconds.toFixed(1)} s`),
    ...(latency === null
      ? []
      : [
          row(
            'latency',
            (['p50', 'p95', 'p99', 'max'] as const).map((name) => `${name} ${milliseconds(latency[name])}`).join('   '),
          ),
        ]),
    row('attempts', `${requests}: ${outcomes.join(', ')}`),
    ...faults.map((text) => row('', colors.red(`✘ ${text}`))),
  ];
}

export function row(name: string, text: string): string {
  return `${name.padEnd(12)} ${text}`;
}

/** Never rounds up to 100. */
function percent(part: number, whole: number): string {
  return part === whole ? '100 %' : `${(Math.floor((part / whole) * 10_000) / 100).toFixed(2)} %`;
}

function milliseconds(value: number): string {
  return `${value < 10 ? value.toFixed(1) : Math.round(value)} ms`;
}
