/**
 * The checkers' stage, which begins when the load is over and every fault is healed. It compares the nodes' states,
 * makes the final reads, and then runs the other checkers. A checker without a result exports nothing, so that its
 * rules have no data and their criteria are inconclusive; `problems` says why.
 */

import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Claims, SystemCheckers, SystemManifest } from '../../api/system.ts';
import { messageOf } from '../../basics/message_of.ts';
import {
  appliesTo,
  FINAL_READER,
  type History,
  HistoryReader,
  type NoResult,
  withoutFirst,
} from '../../checkers/index.ts';
import { isReaderProcess } from '../../loadtests/workloads/list.ts';
import {
  CHECKERS,
  CHECKERS_IN_RUN_ORDER,
  type Checker,
  type CheckerOfHistory,
  missingHook,
} from '../inputs/checkers/list.ts';
import type { OwnInput } from '../inputs/checkers/own/checker.ts';
import type { CheckerName, CheckersRecord, OwnCheckersSource } from '../model/checkers.ts';
import { type FaultRecord, RUN_FILES, type RunRecord } from '../model/record.ts';
import type { StepFiles } from '../model/segment.ts';
import { readBanks } from './bank_reads.ts';
import { readEntries } from './entry_reads.ts';
import type { FinalReader, FinalReaderInput, FinalReads } from './final_reader.ts';
import { FINAL_FILE, writeFinalReads } from './final_reads.ts';
import { readLists } from './list_reads.ts';
import { hasNothingSucceeded, readCounts, whyIncomplete } from './load_counts.ts';
import { readLogs } from './log_reads.ts';
import { Marks } from './marks.ts';
import type { CheckerMetrics } from './metrics.ts';
import { drainQueues } from './queue_reads.ts';
import { checkConvergence, checkStates, type NodesInput } from './replicas/check_convergence.ts';
import { findDifferingWrites } from './replicas/differing_writes.ts';
import { offersState, watchStates } from './replicas/state_watch.ts';
import { convergenceTerms, EQUAL_WITHIN_MS, type RunTerms } from './replicas/terms.ts';
import { checkShardConvergence, differingShard } from './shards/convergence.ts';
import { readShards } from './shards/readers.ts';

export interface CheckersStageOptions
  extends Pick<FinalReaderInput, 'checkers' | 'nodes' | 'runDirectory' | 'ranBefore' | 'workload' | 'signal'> {
  /** The manifest's `claims` for the run's parameters. */
  readonly claims?: Claims | undefined;
  readonly own?: OwnCheckersSource | undefined;
  /**
   * Why the nodes' data prove nothing. If it is set, the nodes are not asked, and only the clients' history is checked.
   */
  readonly unreadable?: string | undefined;
  /** The number of all nodes. Default: that of `nodes`. */
  readonly clusterSize?: number;
  /** Whether the manifest has `shardOf` or `routes`. */
  readonly isSharded?: boolean;
  /** The number of nodes that are members in the end. Default: `clusterSize`. */
  readonly memberCount?: number;
  readonly faults?: readonly FaultRecord[];
  readonly runId: string;
  /** History files of the load, relative to the run directory; empty when none was recorded. */
  readonly historyFiles: readonly string[];
  /** k6's summaries, relative to the run directory. */
  readonly summaryFiles: readonly string[];
  /** A step before the load. A violation in it counts, but its operations are no evidence for a pass. */
  readonly step?: StepFiles | undefined;
  /** Whether the load was stopped, and the history has the writes that were under way. */
  readonly isClosed?: boolean;
  /** Steps of the orchestrator's own clock during the load, in words. */
  readonly clockSteps: readonly string[];
  readonly metrics: CheckerMetrics;
  /** How long to wait for nodes that are behind. Default: 30 s. */
  readonly equalWithinMs?: number;
  readonly onProgress: (what: string) => void;
}

const FINAL_READERS: Readonly<Record<SystemCheckers['model'], FinalReader>> = {
  register: readEntries,
  replicated: readEntries,
  counter: readEntries,
  ledger: readEntries,
  set: readEntries,
  'list-append': readLists,
  log: readLogs,
  queue: drainQueues,
  bank: readBanks,
};

/** The fields that `run.json` has for every model. Any other checker has a field only where it applies. */
const ALWAYS_RECORDED = { linearizability: null, durability: null, states: null };

export type CheckersResult = NonNullable<RunRecord['checkers']>;

type Outcome = { readonly result: unknown } | NoResult;

/** The input of the checkers of the history. */
interface Recorded extends OwnInput {
  /** The history without the step before the load. */
  readonly ofLoad: History;
  readonly watch?: FinalReads['watch'];
  readonly readEach?: FinalReads['readEach'];
  readonly shards?: FinalReads['shards'];
}

/** The next step for a load whose history has too little of something. */
const REMEDIES: Readonly<Record<NonNullable<NoResult['lacks']>, string>> = {
  writes: 'make the load longer, or the faults shorter',
  reads: 'give reads a share of the `mix`, and check that the connection finds the accounts',
  'current reads': 'check that the connection does not read from a cache or an old snapshot',
  contention: 'give the load `concurrency: 10` and no `rate`, or fewer `keys`',
  'answered takes': 'make the load longer, or raise its `deadline`',
  'answered transfers': 'give the load more `keys`, or a low `concurrency` and no `rate`, or make the faults shorter',
};

/** Names the checkers that will have a result if all goes well. */
export function expectedCheckers({ checkers: hooks, ownCheckers }: SystemManifest): readonly CheckerName[] {
  if (hooks === undefined) return [];
  const applicable = CHECKERS.filter((checker) => isApplicable(checker, hooks, ownCheckers !== undefined));
  return applicable.filter((checker) => !missingHook(checker, hooks)).map(({ name }) => name);
}

function isApplicable(checker: Checker, { model }: SystemCheckers, hasOwn: boolean): boolean {
  return appliesTo(checker, model) && (checker.field === undefined || hasOwn);
}

/** Runs the stage, and returns `checkers` of `run.json`. Rejects only when it is aborted. */
export async function runCheckers(options: CheckersStageOptions): Promise<CheckersResult> {
  const { checkers: hooks, claims, own, runDirectory } = options;
  // A resumed run may have been killed during this stage.
  await rm(join(runDirectory, RUN_FILES.markedOperations), { force: true });
  const stage = new CheckersStage(options);
  const checkers = CHECKERS_IN_RUN_ORDER.filter((checker) => isApplicable(checker, hooks, own !== undefined));
  const states = checkers.find(({ name }) => name === 'states');
  if (states !== undefined) await stage.run(states, () => stage.checkNodes(checkStates));
  const recorded = await stage.collect();
  for (const checker of checkers.filter((each) => each !== states))
    await stage.run(checker, () =>
      checker.input === 'nodes'
        ? stage.checkNodes((input) => stage.compareReplicas(input, recorded), recorded)
        : checkHistory(checker, recorded, options),
    );
  if (!('problem' in recorded)) await stage.dateDifferences(checkers, recorded);
  const { results, problems, finalReads, ownKeys } = stage;
  const history = historyRecord(recorded);
  return { model: hooks.model, claims, history, finalReads, ownKeys, ...ALWAYS_RECORDED, ...results, problems };
}

async function checkHistory(
  checker: CheckerOfHistory,
  input: Recorded | NoResult,
  { runDirectory, onProgress }: CheckersStageOptions,
): Promise<Outcome> {
  if ('problem' in input) return input;
  if (checker.input === 'final reads' && input.finalProblem !== undefined) return input.finalProblem;
  const marks = new Marks();
  const result = await checker.check({ ...input, mark: marks.add });
  const { found, undecided, isLowerBound } = checker.tally(result);
  if (undecided != null) return { problem: undecided };
  // A violation always counts. Finding none counts only if there could have been one.
  const vacuous = found > 0 ? undefined : checker.whyVacuous?.({ ...input, history: input.ofLoad });
  if (vacuous?.lacks !== undefined) return { problem: `${vacuous.problem}: ${REMEDIES[vacuous.lacks]}` };
  if (vacuous !== undefined) return vacuous;
  // The result stands even if the disk is full.
  const warn = (error: unknown) => onProgress(`could not store the operations behind a finding: ${messageOf(error)}`);
  await marks.store(runDirectory).catch(warn);
  // An empty file would say that nothing is lost, which only an exact count can show.
  if (checker.casesFile !== undefined && (marks.count > 0 || !isLowerBound))
    await marks.writeOperations(join(runDirectory, checker.casesFile)).catch(warn);
  return { result };
}

function historyRecord(input: Recorded | NoResult): CheckersRecord['history'] {
  if ('problem' in input) return { operations: 0, files: 0, truncatedLines: 0, clockSteps: [] };
  const { length, files, truncatedLines, clockSteps } = input.history;
  const besideLoad = { readers: 0, finalReads: 0 };
  for (const process of input.history.processes.subarray(0, length)) {
    if (process === FINAL_READER) besideLoad.finalReads += 1;
    else if (input.isReader?.(process)) besideLoad.readers += 1;
  }
  return { operations: length, besideLoad, files, truncatedLines, clockSteps };
}

class CheckersStage {
  readonly #options: CheckersStageOptions;
  readonly #reader = new HistoryReader();
  readonly #terms: RunTerms;
  #byState: ReturnType<NodesInput['byState']> | undefined;
  #stepOperations = 0;
  readonly results: Record<CheckerName, unknown> = {};
  readonly problems: Record<CheckerName, string> = {};
  /** See `CheckersRecord.finalReads`. */
  finalReads: string | undefined;
  ownKeys: FinalReads['ownKeys'];

  constructor(options: CheckersStageOptions) {
    const { claims = {}, equalWithinMs = EQUAL_WITHIN_MS } = options;
    this.#options = options;
    this.#terms = convergenceTerms({ ...options, claims, equalWithinMs });
  }

  /**
   * Runs a checker that asks the nodes.
   * @param recorded absent before the final reads
   */
  async checkNodes(check: (input: NodesInput) => Promise<Outcome>, recorded?: Recorded | NoResult): Promise<Outcome> {
    const { checkers: hooks, nodes, unreadable, summaryFiles, signal } = this.#options;
    if (unreadable !== undefined) return { problem: unreadable };
    const { exemption } = this.#terms;
    return check({
      hooks,
      nodes,
      exemption,
      hasNothingSucceeded: () => hasNothingSucceeded(this.#paths(summaryFiles)),
      byState: () => (this.#byState ??= watchStates(hooks, nodes, this.#terms, signal)),
      async byEntries(stillMsMax) {
        if (recorded === undefined) return undefined;
        // The checker of durability has the same problem, and reports that a result is missing.
        if ('problem' in recorded) return { ...recorded, isNotAsked: true };
        if (recorded.finalProblem !== undefined) return { ...recorded.finalProblem, isNotAsked: true };
        return recorded.watch?.settle(exemption === undefined, stillMsMax);
      },
    });
  }

  /** Compares all nodes, or those of each shard. */
  async compareReplicas(input: NodesInput, recorded: Recorded | NoResult): Promise<Outcome> {
    const { nodes, isSharded, signal } = this.#options;
    if (!isSharded) return checkConvergence(input);
    if ('problem' in recorded) return { ...recorded, isNotAsked: true };
    if (recorded.finalProblem !== undefined) return { ...recorded.finalProblem, isNotAsked: true };
    return checkShardConvergence(recorded.shards!, input, { nodes, terms: this.#terms, signal });
  }

  /** Runs one checker, and records and exports its result or the reason why it has none. */
  async run(checker: Checker, check: () => Promise<Outcome>): Promise<void> {
    const { checkers: hooks, metrics, onProgress } = this.#options;
    this.results[checker.name] = null;
    const hook = missingHook(checker, hooks);
    if (hook !== undefined) {
      // The checker of convergence compares the hashes of a connection's `state()`.
      if (await this.#connectionHas(hook)) this.results[checker.name] = undefined;
      else this.problems[checker.name] = `the manifest has no \`checkers.${hook}\``;
      return;
    }
    onProgress(checker.progress);
    const begin = performance.now();
    const outcome = await this.#orProblem(check);
    if ('result' in outcome) {
      this.results[checker.name] = outcome.result;
      metrics.concluded(checker, outcome.result, (performance.now() - begin) / 1000);
      return;
    }
    this.problems[checker.name] = outcome.problem;
    if (outcome.isNotAsked) metrics.notAsked(checker);
    else metrics.gaveUp(checker);
  }

  /** Reads the clients' history, then all entries of the nodes, and adds those to the history as the final reads. */
  async collect(): Promise<Recorded | NoResult> {
    const { checkers, claims = {}, own, runDirectory, runId, signal } = this.#options;
    const clients = await this.#orProblem(() => this.#readClientHistory());
    if ('problem' in clients) return clients;
    const isReader = this.#options.workload === undefined ? undefined : isReaderProcess;
    const common = { model: checkers.model, claims, own, attempted: this.#attempted(), isReader, signal };
    const { unreadable: problem } = this.#options;
    const final = problem === undefined ? await this.#orProblem(() => this.#readFinal(clients)) : { problem };
    if ('problem' in final) {
      const finalProblem = { problem: `the final state could not be read: ${final.problem}` };
      return { ...common, history: clients, ofLoad: this.#ofLoad(clients), finalStates: [], finalProblem };
    }
    const { operations, states: finalStates = [], text, watch, readEach, shards } = final;
    this.ownKeys = final.ownKeys;
    this.finalReads = text;
    return this.#orProblem(async () => {
      writeFinalReads(join(runDirectory, FINAL_FILE), runId, operations);
      const history = await this.#reader.read(this.#paths([FINAL_FILE]), signal);
      return { ...common, history, ofLoad: this.#ofLoad(history), finalStates, watch, readEach, shards };
    });
  }

  /** Adds the writes in which the replicas differ to the results that say that they do. */
  async dateDifferences(checkers: readonly Checker[], recorded: Recorded): Promise<void> {
    const { model, history, readEach, shards = [] } = recorded;
    const { results } = this;
    const failed = checkers.filter(
      ({ input, name, finding }) => input === 'nodes' && results[name] && finding(results[name]),
    );
    if (failed.length === 0) return;
    // The findings stand without a date.
    await this.#orProblem(async () => {
      const odd = failed.flatMap(({ name }) => (results[name] as { odd: readonly number[] }).odd);
      const watch = recorded.watch ?? (await differingShard(shards))?.watch;
      const replicas = (await watch?.settle(false))?.replicas ?? (await readEach?.()) ?? [];
      const marks = new Marks();
      const writes = findDifferingWrites(model, history, replicas, odd, marks.add);
      for (const { name } of failed) results[name] = { ...(results[name] as object), writes };
      await marks.store(this.#options.runDirectory);
    });
  }

  async #connectionHas(hook: string): Promise<boolean> {
    const { nodes, signal } = this.#options;
    return hook === 'state' && (await offersState(nodes, signal));
  }

  async #readClientHistory(): Promise<History | NoResult> {
    const { historyFiles, summaryFiles, step, clockSteps, isClosed, signal } = this.#options;
    if (historyFiles.length === 0) return { problem: 'the scenario records no history (`history: false`)' };
    const counts = readCounts(this.#paths(step ? [step.summary, ...summaryFiles] : summaryFiles), isClosed);
    if ('problem' in counts) return counts;
    if (step) this.#stepOperations = (await this.#reader.read(this.#paths([step.history]), signal)).length;
    const history = await this.#reader.read(this.#paths(historyFiles), signal);
    const problem = whyIncomplete(history, counts, isClosed);
    if (problem !== null) return { problem };
    const [jump] = [...clockSteps, ...history.clockSteps.map(({ detail }) => `a client saw ${detail}`)];
    if (jump === undefined) return history;
    return {
      problem: `the clock of this machine jumped during the load, so the order of operations is not known: ${jump}`,
    };
  }

  #ofLoad(history: History): History {
    return this.#stepOperations === 0 ? history : withoutFirst(history, this.#stepOperations);
  }

  /** Counts the operations that a ready-made workload began. Each of its iterations is one operation. */
  #attempted(): number | undefined {
    const { workload, summaryFiles } = this.#options;
    if (workload === undefined) return undefined;
    const counts = readCounts(this.#paths(summaryFiles));
    return 'problem' in counts ? undefined : counts.iterations_begun;
  }

  #readFinal(history: History): Promise<FinalReads> {
    const { checkers, claims = {}, onProgress, equalWithinMs = EQUAL_WITHIN_MS, ...rest } = this.#options;
    onProgress('reading all entries');
    const input = { ...rest, checkers, claims, equalWithinMs, history, terms: this.#terms };
    const read = FINAL_READERS[checkers.model];
    return rest.isSharded ? readShards(input, read) : read(input);
  }

  #paths(files: readonly string[]): string[] {
    return files.map((file) => join(this.#options.runDirectory, file));
  }

  /** Turns a failure of the work into a problem. Rejects only when aborted. */
  async #orProblem<T>(work: () => Promise<T>): Promise<T | NoResult> {
    try {
      return await work();
    } catch (error) {
      this.#options.signal.throwIfAborted();
      return { problem: messageOf(error) };
    }
  }
}
