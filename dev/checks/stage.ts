/** A stage is one row of the table that `npm test` ends with. */
import type { Processes } from './processes.ts';
import type { Selection } from './selection.ts';
import type { SkipPolicy } from './skips.ts';

/** Counts of jest tests; a test file that could not even start counts as one failed test. */
export interface Tally {
  readonly passed: number;
  readonly failed: number;
  readonly skipped: number;
}

export interface StageResult {
  readonly ok: boolean;
  /** A few words for the table. */
  readonly summary: string;
  /** Shown when it failed. */
  readonly output: string;
  /** Lines that are always shown: skipped tests and repeated runs. */
  readonly notes?: readonly string[];
  readonly tally?: Tally;
}

export interface StageContext {
  readonly root: string;
  readonly processes: Processes;
  readonly selection: Selection;
  readonly skipPolicy: SkipPolicy;
  readonly signal: AbortSignal;
  /** Says how far a stage is. */
  readonly onStep: (step: string) => void;
  /** Prints a line at once. */
  readonly onLine: (text: string) => void;
  /** Added to the environment of its tests. */
  readonly variables?: Readonly<Record<string, string>>;
}

export interface Stage {
  readonly name: string;
  /** The stage cleans up when it is interrupted, so the runner waits for it. */
  readonly cleansUp?: true;
  run(context: StageContext): Promise<StageResult>;
}

export function addTallies(tallies: readonly (Tally | undefined)[]): Tally {
  const sum = (key: keyof Tally) => tallies.reduce((total, tally) => total + (tally?.[key] ?? 0), 0);
  return { passed: sum('passed'), failed: sum('failed'), skipped: sum('skipped') };
}

/** Combines the results of several runs of jest. */
export function addResults(results: readonly StageResult[]): StageResult {
  const tally = addTallies(results.map((result) => result.tally));
  return {
    ok: results.every(({ ok }) => ok),
    summary: describeTally(tally),
    output: results.flatMap(({ output }) => output || []).join('\n'),
    notes: results.flatMap(({ notes }) => notes ?? []),
    tally,
  };
}

/** `12 passed, 0 failed, 1 skipped` */
export function describeTally({ passed, failed, skipped }: Tally): string {
  return `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`;
}
