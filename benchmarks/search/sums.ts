/** Adds up the results of searches. */
import { median } from '../bench.ts';
import type { Result } from './results.ts';

/** A figure is null if no search ran. */
export type Sums = {
  /** The searches that ran. Only these are in the figures. */
  readonly searches: number;
  readonly not_run: number;
  readonly found: number;
  readonly found_share: number | null;
  /** A miss counts as longer than any time, so this is null unless more than half of the searches found their bug. */
  readonly median_seconds: number | null;
  /** The bugs that were searched; those that any seed found; and those that more than half of their seeds found. */
  readonly bugs: number;
  readonly bugs_found_by_any: number;
  readonly bugs_found_by_most: number;
  /** This and the next count misses. */
  readonly crash_listed: number;
  readonly inconclusive: number;
  /** The searches with a finding that did not count. */
  readonly other_findings: number;
  readonly minutes: number;
  readonly verdicts_per_minute: number | null;
  readonly faults_per_minute: number | null;
  readonly load_share: number | null;
};

export function sumsOf(results: readonly Result[]): Sums {
  const ran = results.filter(({ outcome }) => outcome !== 'not run');
  const total = (figure: (result: Result) => number) => ran.reduce((sum, result) => sum + figure(result), 0);
  const seconds = total((result) => result.seconds);
  const shares = [...Map.groupBy(ran, ({ id }) => id).values()].map(
    (ofBug) => ofBug.filter(isFound).length / ofBug.length,
  );
  const middle = median(ran.map(({ secondsToFinding = Number.POSITIVE_INFINITY }) => secondsToFinding));
  const found = ran.filter(isFound).length;
  return {
    searches: ran.length,
    not_run: results.length - ran.length,
    found,
    found_share: ratio(found, ran.length),
    median_seconds: Number.isFinite(middle) ? middle : null,
    bugs: shares.length,
    bugs_found_by_any: shares.filter((share) => share > 0).length,
    bugs_found_by_most: shares.filter((share) => share > 1 / 2).length,
    crash_listed: ran.filter(({ listedCrash }) => listedCrash).length,
    inconclusive: ran.filter(({ problem }) => problem !== undefined).length,
    other_findings: ran.filter(({ otherFindings }) => otherFindings.length > 0).length,
    minutes: seconds / 60,
    verdicts_per_minute: ratio(
      total(({ judgedTrials = 0 }) => judgedTrials),
      total((result) => (result.judgedTrials === undefined ? 0 : result.seconds / 60)),
    ),
    faults_per_minute: ratio(
      total(({ faults }) => faults),
      seconds / 60,
    ),
    load_share: ratio(
      total(({ loadSeconds }) => loadSeconds),
      seconds,
    ),
  };
}

function isFound({ outcome }: Result): boolean {
  return outcome === 'found';
}

function ratio(part: number, whole: number): number | null {
  return whole === 0 ? null : part / whole;
}
