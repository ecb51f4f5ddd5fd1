/**
 * The checkers' stage: the load is over and every fault healed. Once the nodes are ready and at one applied index, their states are
 * compared; then everything is read and what the clients saw is judged. A checker without a result exports nothing, so that the rules on
 * it stay without data and the criteria inconclusive; `problems` says why.
 */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { messageOf } from '../../../kit/errors.ts';
import type { SystemCheckers, SystemManifest } from '../../../kit/system.ts';
import { within } from '../../../kit/within.ts';
import { wrongAnswer } from '../../home/manifest/answer.ts';
import type { CheckerName, CheckersRecord, NodeState, StateComparison } from '../../model/checkers.ts';
import { CHECKERS } from '../../model/checkers.ts';
import { hasCode } from '../../model/error.ts';
import { FINAL_READER, type RunRecord } from '../../model/record.ts';
import { answered } from '../../verdict/checkers/answered.ts';
import type { History } from '../../verdict/checkers/history.ts';
import { checkLinearizability } from '../../verdict/checkers/linearizability.ts';
import { MODELS } from '../../verdict/checkers/models.ts';
import { HistoryReader } from '../../verdict/checkers/read_history.ts';
import { compareStates } from '../../verdict/checkers/states.ts';
import {
  FINAL_FILE,
  type FinalState,
  type ReadNode,
  readFinalStates,
  worstDurability,
  writeFinalReads,
} from './final_reads.ts';
import type { CheckerMetrics } from './metrics.ts';

export interface CheckersStageOptions {
  readonly checkers: SystemCheckers;
  readonly nodes: readonly ReadNode[];
  readonly runDirectory: string;
  readonly runId: string;
  /** History files of the load, relative to the run directory; empty when none was recorded. */
  readonly historyFiles: readonly string[];
  /** k6's own summaries, likewise. */
  readonly summaryFiles: readonly string[];
  /** Steps of the orchestrator's own clock during the load, in words. */
  readonly clockSteps: readonly string[];
  readonly metrics: CheckerMetrics;
  /** The nodes were not started for the run: entries may be there that its load did not write, and about which nothing is known. */
  readonly ranBefore: boolean;
  /** Nodes may be behind each other for so long: half a minute unless given. */
  readonly equalWithinMs?: number;
  readonly signal: AbortSignal;
  readonly onProgress: (what: string) => void;
}

/** Nodes that were healed last have to catch up; a recovery takes at most half a minute by any scenario's objective. */
const EQUAL_INDEX_MS_MAX = 30_000;
const POLL_MS = 100;
/** One node's state. */
const STATE_MS_MAX = 10_000;
const TIME_LIMIT_MS = 60_000;

export type CheckersResult = NonNullable<RunRecord['checkers']>;

/** Rejects only when aborted. */
export async function runCheckers(options: CheckersStageOptions): Promise<CheckersResult> {
  const stage = new CheckersStage(options);
  const states = await stage.states();
  const seen = await stage.seen();
  const final = seen === null ? [] : await stage.finalStates(seen);
  const history = seen === null || final.length === 0 ? seen : await stage.withFinalReads(seen, final);
  const { model } = options.checkers;
  const { isLinearizable, reads: checkReads, writes: checkWrites } = MODELS[model];
  const reads =
    checkReads === undefined
      ? undefined
      : await stage.attempt('reads', async () => {
          const result = checkReads(required(history));
          if (result.possible === 'unknown') throw new Error(result.reason ?? 'undecided');
          if (result.possible) assertShown(required(history), 'reads');
          options.metrics.reads(result);
          return result;
        });
  const linearizability = !isLinearizable
    ? null
    : await stage.attempt('linearizability', async () => {
        const result = await checkLinearizability(required(history), {
          signal: options.signal,
          timeLimitMs: TIME_LIMIT_MS,
        });
        if (result.linearizable === 'unknown') throw new Error(result.reason ?? 'undecided');
        // The last reads are enough: without them and without others every order is possible.
        if (result.linearizable) assertShown(required(history), final.length === 0 ? 'reads' : 'writes');
        options.metrics.linearizability(result);
        return result;
      });
  const durability = await stage.attempt('durability', async () => {
    const result = worstDurability(checkWrites, required(final.length === 0 ? null : history), final);
    if (result.durable === 'unknown') throw new Error(result.reason ?? 'undecided');
    if (result.durable) assertShown(required(history), 'writes');
    options.metrics.durability(result);
    return result;
  });
  const results = { linearizability, durability, states, problems: stage.problems };
  return { model, history: origin(history), ...results, reads };
}

/** The scenario asks for nothing that the checker could judge. */
class NothingToCheck extends Error {}

/** A stage before has failed, and has said why. */
class Unavailable extends Error {}

/** A violation stands whatever was acknowledged; that there is none means something only where there could have been one. */
function assertShown(history: History, what: 'reads' | 'writes'): void {
  const { writes, reads } = answered(history, FINAL_READER);
  if (writes.asked === 0) throw new NothingToCheck('the load writes nothing');
  if (writes.answered === 0)
    throw new Error('no write of the load was acknowledged, so none could be lost or overlooked');
  if (what === 'writes') return;
  if (reads.asked === 0) throw new NothingToCheck('the load reads nothing');
  if (reads.answered === 0) throw new Error('no read of the load was answered, so none could be wrong');
}

const STATE = '{ appliedIndex: number, hash: text }';

function isState(it: unknown): boolean {
  const { appliedIndex, hash } = (it ?? {}) as { readonly appliedIndex?: unknown; readonly hash?: unknown };
  return Number.isFinite(appliedIndex) && typeof hash === 'string' && hash !== '';
}

function required<T>(value: T | null): T {
  if (value === null) throw new Unavailable();
  return value;
}

function origin(history: History | null): CheckersRecord['history'] {
  if (history === null) return { operations: 0, files: 0, truncatedLines: 0, clockSteps: [] };
  const { length, files, truncatedLines, clockSteps } = history;
  return { operations: length, files, truncatedLines, clockSteps };
}

class CheckersStage {
  readonly #options: CheckersStageOptions;
  readonly #reader = new HistoryReader();
  readonly problems: Partial<Record<CheckerName, string>> = {};

  constructor(options: CheckersStageOptions) {
    this.#options = options;
  }

  /** The work's result, or null with the reason noted. */
  async attempt<T>(checker: CheckerName, work: () => Promise<T>): Promise<T | null> {
    const { signal, metrics, onProgress } = this.#options;
    onProgress(PROGRESS[checker]);
    try {
      return await work();
    } catch (error) {
      signal.throwIfAborted();
      if (!(error instanceof Unavailable)) this.problems[checker] ??= messageOf(error);
      if (error instanceof NothingToCheck) metrics.notAsked(checker);
      else metrics.gaveUp(checker);
      return null;
    }
  }

  /** Waits until all nodes have applied as much; different hashes at one index are an answer at once. */
  states(): Promise<StateComparison | null> {
    if (this.#options.checkers.state === undefined) {
      this.problems.states = 'the manifest has no `checkers.state`';
      return Promise.resolve(null);
    }
    const begin = performance.now();
    const deadline = begin + (this.#options.equalWithinMs ?? EQUAL_INDEX_MS_MAX);
    return this.attempt('states', async () => {
      if (this.#options.nodes.length === 1) throw new NothingToCheck('one node alone has nothing to differ from');
      for (;;) {
        const states = await this.#readStates();
        const comparison = states.length === this.#options.nodes.length ? compareStates(states) : null;
        if (comparison !== null && comparison.result !== 'not comparable') {
          if (comparison.result === 'equal' && this.#hasNothingSucceeded())
            throw new Error('no operation of the load succeeded, so the nodes had nothing to differ in');
          this.#options.metrics.states(comparison, (performance.now() - begin) / 1000);
          return comparison;
        }
        if (performance.now() > deadline) throw new Error(this.#notComparable(states, comparison));
        await delay(POLL_MS, undefined, { signal: this.#options.signal });
      }
    });
  }

  /** False also where the load script does not count its operations. */
  #hasNothingSucceeded(): boolean {
    const { summaryFiles, runDirectory } = this.#options;
    const counts = summaryFiles.map((file) => readSummary(join(runDirectory, file)).operations_succeeded?.count);
    return counts.length > 0 && counts.every((count) => count === 0);
  }

  async #readStates(): Promise<NodeState[]> {
    const { nodes, checkers, signal } = this.#options;
    const asked = nodes.map(async ({ index: node, url }) => {
      const state = await within(STATE_MS_MAX, '`checkers.state`', () => checkers.state!(url, signal), signal);
      if (!isState(state)) throw wrongAnswer('checkers.state', STATE, state);
      return { node, index: state.appliedIndex, hash: state.hash };
    });
    const states = await Promise.allSettled(asked);
    for (const state of states)
      if (state.status === 'rejected' && hasCode(state.reason, 'MANIFEST_ANSWER')) throw state.reason;
    return states.flatMap((state) => (state.status === 'fulfilled' ? [state.value] : []));
  }

  #notComparable(states: readonly NodeState[], comparison: StateComparison | null): string {
    const waited = `after ${EQUAL_INDEX_MS_MAX / 1000} s`;
    if (comparison !== null) return `${comparison.reason} ${waited}`;
    return `only ${states.length} of ${this.#options.nodes.length} nodes reported their state ${waited}`;
  }

  /** What the clients saw; null when it proves nothing, with the reason noted for both checkers that need it. */
  async seen(): Promise<History | null> {
    const { historyFiles, summaryFiles, runDirectory, clockSteps } = this.#options;
    return this.#ofBoth(async () => {
      if (historyFiles.length === 0) throw new Error('the scenario records no history (`history: false`)');
      const counted = readCounts(summaryFiles.map((file) => join(runDirectory, file)));
      const seen = await this.#read(historyFiles);
      const missing = incompleteness(seen, counted);
      if (missing !== null) throw new Error(missing);
      const steps = [...clockSteps, ...seen.clockSteps.map(({ detail }) => `a client saw ${detail}`)];
      if (steps.length === 0) return seen;
      throw new Error(
        `the clock of this machine jumped during the load, so the order of operations is not known: ${steps[0]}`,
      );
    });
  }

  /** Everything that is stored now; none when it cannot be read, with the reason noted. */
  async finalStates(seen: History): Promise<FinalState[]> {
    const { checkers, nodes, signal, onProgress, ranBefore, equalWithinMs = EQUAL_INDEX_MS_MAX } = this.#options;
    onProgress('reading all entries');
    try {
      const select = (entries: FinalState['entries']) => (ranBefore ? entriesOfLoad(entries, seen) : entries);
      return await readFinalStates({ checkers, nodes, signal, select, equalWithinMs, known: seen.keyCount });
    } catch (error) {
      signal.throwIfAborted();
      this.problems.durability = `the final state could not be read: ${messageOf(error)}`;
      return [];
    }
  }

  /** With the last reads as operations, which the others have to explain. */
  async withFinalReads({ keyNames }: History, states: readonly FinalState[]): Promise<History | null> {
    const { runDirectory, runId } = this.#options;
    return this.#ofBoth(async () => {
      writeFinalReads(join(runDirectory, FINAL_FILE), runId, states, keyNames);
      return this.#read([FINAL_FILE]);
    });
  }

  #read(files: readonly string[]): Promise<History> {
    const { runDirectory, signal } = this.#options;
    return this.#reader.read(
      files.map((file) => join(runDirectory, file)),
      signal,
    );
  }

  async #ofBoth(work: () => Promise<History>): Promise<History | null> {
    const { checkers, signal } = this.#options;
    try {
      return await work();
    } catch (error) {
      signal.throwIfAborted();
      const { isLinearizable, reads } = MODELS[checkers.model];
      if (isLinearizable || reads) this.problems[isLinearizable ? 'linearizability' : 'reads'] = messageOf(error);
      this.problems.durability ??= messageOf(error);
      return null;
    }
  }
}

const PROGRESS: Readonly<Record<CheckerName, string>> = {
  linearizability: 'checking linearizability',
  reads: 'checking that every read was possible',
  durability: 'checking that no acknowledged write is lost',
  states: 'comparing the states of the nodes',
};

/** Those that the load knew, and those that hold what it wrote: of a create without an answer nobody knows the key. */
function entriesOfLoad(entries: FinalState['entries'], { keyNames, valueNames }: History): FinalState['entries'] {
  const keys = new Set(keyNames);
  const values = new Set(valueNames);
  return new Map([...entries].filter(([key, value]) => keys.has(key) || values.has(value)));
}

const COUNTERS = ['iterations_begun', 'iterations_ended', 'operations_succeeded', 'history_lines'] as const;
type Counts = Readonly<Record<(typeof COUNTERS)[number], number>>;

function readSummary(file: string): Readonly<Record<string, { readonly count?: number } | undefined>> {
  return (JSON.parse(readFileSync(file, 'utf8')) as { readonly metrics: ReturnType<typeof readSummary> }).metrics;
}

/** What the script counted, by k6's summary. Throws when it did not. */
function readCounts(summaryFiles: readonly string[]): Counts {
  const summaries = summaryFiles.map(readSummary);
  const count = (name: string): number => {
    let sum = 0;
    for (const metrics of summaries) {
      const value = metrics[name]?.count;
      if (value === undefined)
        throw new Error(`the load script does not count ${name}: it has to use the functions of Gameday's k6 library`);
      sum += value;
    }
    return sum;
  };
  return Object.fromEntries(COUNTERS.map((name) => [name, count(name)])) as Counts;
}

/** What the load did and the history does not show, in words: from what is missing anything may follow. Null when it is whole. */
function incompleteness({ length, clockSteps, files }: History, counts: Counts): string | null {
  const cutOff = counts.iterations_begun - counts.iterations_ended;
  if (cutOff > 0) return `${cutOff} iterations of the load were cut off, so the history is not complete`;
  const lines = files + length + clockSteps.length;
  if (lines !== counts.history_lines)
    return `the history has ${lines} lines, but the load wrote ${counts.history_lines}: was the disk full?`;
  if (length === 0) return 'the load recorded no operations';
  if (length < counts.operations_succeeded)
    return `${counts.operations_succeeded} operations succeeded, but the history has only ${length}: the load script does not record all of them`;
  return null;
}

/** The checkers that will have a result, if all goes well. */
export function expectedCheckers({ checkers }: SystemManifest): readonly CheckerName[] {
  if (checkers === undefined) return [];
  const { isLinearizable, reads } = MODELS[checkers.model];
  const has = { linearizability: isLinearizable, reads, durability: true, states: checkers.state };
  return CHECKERS.filter((name) => has[name] !== undefined);
}
