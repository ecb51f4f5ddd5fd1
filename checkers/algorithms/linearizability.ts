/** Checks that every register behaved like a single copy that does one operation at a time. */
import { availableParallelism } from 'node:os';
import type { History } from '../history/history.ts';
import type { LinearizabilityResult, Mark, Violation } from '../types/findings.ts';
import { dateViolations } from './dating.ts';
import { groupByKey, type RowsByKey, rowsOf } from './order.ts';
import { Search, type SearchResult } from './search.ts';
import { WindowFinder } from './window.ts';
import { UNDECIDED, VIOLATED, Zones } from './zones.ts';

export interface CheckOptions {
  /** The time limit for all keys together. Default: a minute. */
  readonly timeLimitMs?: number;
  /** The memory that the search may take in one thread. Default: 256 MB. */
  readonly memoryLimitBytes?: number;
  /** Whether to find the smallest window of the first violations. Default: true. */
  readonly describe?: boolean;
  readonly mark?: Mark | undefined;
}

export interface LinearizabilityOptions extends CheckOptions {
  /** Threads for keys that need a search. Default: one for each processor. */
  readonly workers?: number;
  /** Whether the threads share `memoryLimitBytes`. By default each has that much. */
  readonly sharesMemory?: boolean;
  /** With more operations than this to search, threads begin at once. Default: 200,000. */
  readonly operationsWithoutThreads?: number;
  readonly signal?: AbortSignal;
}

const TIME_LIMIT_MS = 60_000;
/** A result describes this many violations, and only counts the others. */
const DESCRIBED_MAX = 10;
const DESCRIPTION_LIMIT_MS = 3_000;
/** A search within these limits ends before threads would have started and made up for that. */
const OPERATIONS_WITHOUT_THREADS = 200_000;
const STEPS_WITHOUT_THREADS = 20_000;
const STEPS_PER_OPERATION_WITHOUT_THREADS = 4;
/** After this many keys that need more steps, the rest is left to the threads. */
const HARD_KEYS_MAX = 4;

/**
 * Checks linearizability key by key: a history is linearizable exactly if that of each object is (Herlihy and Wing,
 * 1990, theorem 1). Keys whose writes are told apart by their values take log-linear time on this thread (`zones.ts`),
 * the others a search (`search.ts`), which large ones do on threads. The answer is `unknown` when time or memory ran
 * out, the clock stepped, or what looks wrong may be explained by lines that were cut off; it is never a guess.
 */
export async function checkLinearizability(
  history: History,
  options: LinearizabilityOptions = {},
): Promise<LinearizabilityResult> {
  const { workers = availableParallelism(), signal, timeLimitMs = TIME_LIMIT_MS, sharesMemory } = options;
  const check = new Check(history, options);
  if (check.isVoid) return check.conclude();
  const open = check.decideSmall(options.operationsWithoutThreads ?? OPERATIONS_WITHOUT_THREADS);
  if (open.length > 0) {
    const { searchOnThreads } = await import('./search_threads.ts');
    const shares = sharesMemory ? Math.min(workers, open.length) : 1;
    const memoryLimitBytes = options.memoryLimitBytes && options.memoryLimitBytes / shares;
    const left = Math.max(0, timeLimitMs - check.elapsedMs);
    check.take(
      await searchOnThreads(history, check.byKey, open, { workers, signal, timeLimitMs: left, memoryLimitBytes }),
    );
  }
  return check.conclude();
}

/**
 * Does the same as {@link checkLinearizability} on the calling thread. It suits histories of a few thousand operations.
 */
export function checkLinearizabilityAtOnce(history: History, options: CheckOptions = {}): LinearizabilityResult {
  const check = new Check(history, options);
  if (!check.isVoid) check.decideAll();
  return check.conclude();
}

class Check {
  readonly #history: History;
  readonly #options: CheckOptions;
  readonly #begin = performance.now();
  readonly #deadline: number;
  readonly #zones: Zones | undefined;
  readonly #undecided: number[] = [];
  readonly #violated: number[] = [];
  readonly #unfinished: (readonly [key: number, why: string])[] = [];
  #byKey: RowsByKey | undefined;
  #search: Search | undefined;

  constructor(history: History, options: CheckOptions) {
    this.#history = history;
    this.#options = options;
    this.#deadline = this.#begin + (options.timeLimitMs ?? TIME_LIMIT_MS);
    if (this.isVoid) return;
    this.#zones = new Zones(history);
    for (const [key, verdict] of this.#zones.verdicts.entries()) {
      if (verdict === VIOLATED) this.#violated.push(key);
      if (verdict === UNDECIDED) this.#undecided.push(key);
    }
  }

  get isVoid(): boolean {
    return this.#history.clockSteps.length > 0;
  }

  get elapsedMs(): number {
    return performance.now() - this.#begin;
  }

  get byKey(): RowsByKey {
    this.#byKey ??= groupByKey(this.#history.keys, this.#history.keyCount);
    return this.#byKey;
  }

  get #searcher(): Search {
    this.#search ??= new Search(this.#history, this.#options.memoryLimitBytes);
    return this.#search;
  }

  /** Searches briefly on this thread, unless there are very many operations. Returns the keys that remain undecided. */
  decideSmall(operationsMax: number): number[] {
    const operations = this.#undecided.reduce((sum, key) => sum + this.#rows(key).length, 0);
    if (operations > operationsMax) return this.#undecided;
    let hardKeys = 0;
    return this.#undecided.filter((key) => {
      if (hardKeys === HARD_KEYS_MAX) return true;
      const rows = this.#rows(key);
      const stepsMax = STEPS_WITHOUT_THREADS + STEPS_PER_OPERATION_WITHOUT_THREADS * rows.length;
      const result = this.#searcher.run(rows, 'absent', { deadline: this.#deadline, stepsMax });
      if (typeof result === 'string') {
        hardKeys++;
        return true;
      }
      this.take([[key, result]]);
      return false;
    });
  }

  decideAll(): void {
    if (this.#undecided.length > 0) this.take(this.#searcher.runEach(this.#undecided, this.byKey, this.#deadline));
  }

  take(results: Iterable<readonly [key: number, result: SearchResult]>): void {
    for (const [key, result] of results) {
      if (result === false) this.#violated.push(key);
      else if (result !== true) this.#unfinished.push([key, result]);
    }
  }

  conclude(): LinearizabilityResult {
    const seconds = this.elapsedMs / 1000;
    const reason = this.#reason();
    this.#violated.sort((a, b) => a - b);
    const violations = this.#describe();
    return {
      linearizable: reason !== null ? 'unknown' : this.#violated.length === 0,
      reason,
      operations: this.#history.length,
      keys: this.#history.keyCount,
      seconds,
      violatingKeys: this.#violated.length,
      violations,
      ...dateViolations(this.#history, this.#violated, (key) => this.#rows(key), violations, this.#options.mark),
    };
  }

  #describe(): Violation[] {
    if (this.#violated.length === 0 || this.#options.describe === false) return [];
    const deadline = performance.now() + DESCRIPTION_LIMIT_MS;
    return this.#violated.slice(0, DESCRIBED_MAX).map((key) => {
      const rows = this.#rows(key);
      const conflict = this.#zones?.verdicts[key] === VIOLATED ? this.#zones.conflict(key, rows).rows : [];
      return new WindowFinder(this.#history, rows, this.#searcher, deadline).find(conflict);
    });
  }

  /** Returns the reason why the result is unknown, or null. A violation counts even if other keys are undecided. */
  #reason(): string | null {
    const { clockSteps, truncatedLines, keyNames } = this.#history;
    const [step] = clockSteps;
    if (step !== undefined)
      return `the clock of this machine jumped during the load, so the order of operations is not known (${step.file}:${step.line}: ${step.detail}): repeat the run when nothing sets the clock`;
    if (this.#violated.length > 0)
      return truncatedLines === 0
        ? null
        : `${this.#violated.length} keys look wrong, but the history was cut off (its writer was killed), and what is missing may explain them: repeat the run`;
    const [first] = this.#unfinished;
    if (first === undefined) return null;
    const [key, why] = first;
    return `${this.#unfinished.length} of ${keyNames.length} keys not decided, e.g. ${keyNames[key]}: the search ran ${why}`;
  }

  #rows(key: number): Int32Array {
    return rowsOf(this.byKey, key);
  }
}
