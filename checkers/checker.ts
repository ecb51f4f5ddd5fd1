/** The interface of a checker. A new one is a file in `kinds/`, an entry in `scopes.ts`, a line in `list.ts` and an alert rule. */
import type { Model, SystemCheckers } from '../api/checkers.ts';
import type { Claims } from '../api/claims.ts';
import type { Result } from '../orchestrator/model/verdict.ts';
import type { History } from './history/history.ts';
import type { Settled } from './replicas/watch.ts';
import type { Scope } from './scopes.ts';
import type { NodeEntries } from './types/convergence.ts';
import type { NodeState, Occurrences, Operation, Violation } from './types/findings.ts';
import type { OwnCheckersSource } from './types/own_checkers.ts';
import type { TitledAnomaly } from './types/transactions.ts';

export type { EntryModel, Model } from '../api/checkers.ts';
export type { NodeEntries } from './types/convergence.ts';

/** The time that nodes get to catch up after the last heal. No scenario's objective allows a longer recovery. */
export const EQUAL_WITHIN_MS = 30_000;

/** @typeParam R the result, which `run.json` holds as `checkers.<name>` */
export type Checker<R = unknown> = HistoryChecker<R> | NodesChecker<R>;

interface CheckerBase<R> extends Scope {
  /** The name in the report. */
  readonly title: string;
  /** The terminal's status line while the checker runs. */
  readonly progress: string;
  /** The gauges that it exports once it has a result, by name. */
  readonly metrics: Readonly<Record<string, { readonly help: string; value(result: R): number }>>;
  summary(result: R): Summary;
  /** The reason of a criterion whose alert fired because of this result. Null if nothing is wrong. */
  finding(result: R): Finding | null;
  /** The first things that are wrong. The terminal shows one of them, and the report all. */
  examples?(result: R): Examples;
}

/** A checker of recorded operations. `gameday recheck` runs it again on the stored files. */
export interface HistoryChecker<R = unknown> extends CheckerBase<R> {
  /** With `final reads` it has no result unless the nodes could be read after the load. */
  readonly input: 'history' | 'final reads';
  check(input: HistoryInput): R | Promise<R>;
  tally(result: R): Tally;
  /** Says why finding nothing in this history proves nothing, such as that no write was acknowledged. */
  whyVacuous?(input: HistoryInput): NoResult | undefined;
  /** All operations that it found wrong, where it knows each. A run writes them to a file in its directory. */
  cases?(input: HistoryInput): Cases | undefined;
}

export interface Cases {
  readonly file: string;
  readonly operations: readonly Operation[];
}

/** A checker that asks the running nodes. It cannot be repeated later. */
export interface NodesChecker<R = unknown> extends CheckerBase<R> {
  readonly input: 'nodes';
  /** Default: it runs before the final reads. */
  readonly isAfterFinalReads?: true;
  check(input: NodesInput): Promise<{ readonly result: R } | NoResult>;
}

export interface HistoryInput {
  readonly model: Model;
  /** The manifest's `claims` for the run's parameters. */
  readonly claims: Claims;
  /** The operations of all clients, followed by the final reads, whose process is `FINAL_READER`. */
  readonly history: History;
  /**
   * The entries after the load: one state if the nodes agree, otherwise each that differs. Empty if they could not be
   * read, and in a model that has no entries.
   */
  readonly finalStates: readonly NodeEntries[];
  /** Set if the final reads failed. */
  readonly finalProblem?: NoResult;
  /** Absent if the manifest has no `ownCheckers`. */
  readonly own?: OwnCheckersSource | undefined;
  /** With fewer acknowledged writes, a clean result proves nothing. Default: 1. */
  readonly writesMin?: number;
  readonly signal: AbortSignal;
}

export interface NodesInput {
  /** The manifest's `checkers`. */
  readonly hooks: SystemCheckers;
  readonly nodes: readonly { readonly index: number; readonly url: string }[];
  readonly replicas: Replicas;
  /** Whether every operation of the load failed. False also if the load script does not count its operations. */
  hasNothingSucceeded(): boolean;
}

/** How the nodes settled after the load. Each function waits for that, and gives undefined if the run has no such view of them. */
export interface Replicas {
  byState(): Promise<Settled<NodeState> | undefined>;
  /** Only after the final reads. */
  byEntries(): Promise<Settled<NodeEntries> | NoResult | undefined>;
  /** Why they are not expected to converge in this run; undefined if they are. */
  readonly unpromised: string | undefined;
}

/** The reason why a checker has no result. It goes into `checkers.problems` of `run.json`. */
export interface NoResult {
  readonly problem: string;
  /** True if the scenario gives the checker nothing to judge. The alert CheckersMissing then stays silent. */
  readonly isNotAsked?: boolean;
}

/** The counts of a result, by which `recheck` compares it with the recorded one. */
export interface Tally {
  /** The things that `found` counts: `impossible reads`. */
  readonly noun: string;
  readonly found: number;
  /** Whether there may be more than `found`. */
  readonly isLowerBound?: boolean;
  /** The number of operations that were checked. */
  readonly checked: number;
  /** Why nothing could be concluded; null or absent if something was. */
  readonly undecided?: string | null;
}

export interface Summary {
  readonly result: Result;
  /** One line for the terminal. */
  readonly line: string;
  /** One sentence for the report. Default: `line`. */
  readonly sentence?: string;
  /** The duration of the check, which the report adds to the sentence. */
  readonly seconds?: number;
}

export interface Finding {
  /** A clause: `at least 13 acknowledged writes are lost`. */
  readonly text: string;
  /** The number of cases. */
  readonly count: number;
  /** Absent if nothing says when it happened. */
  readonly dated?: Dated;
}

export interface Dated {
  /** The clients' operations that prove the cases: one for each, or for some of them. */
  readonly occurrences: Occurrences;
  /** What happened at those times, as a participle: `acknowledged`. */
  readonly verb: string;
  /** The clause with a time in it: `at least 13 writes acknowledged in the 2 s before kill are lost`. */
  text?(when: string): string;
}

/** A sentence, which is listed, or a violation of linearizability or an anomaly of transactions, which are drawn. */
export type Example = string | Violation | TitledAnomaly;

export interface Examples {
  /** The heading in the report. */
  readonly title: string;
  readonly items: readonly Example[];
  /** The number of all cases, of which `items` are the first. */
  readonly total: number;
  /** Words for the cases that are not shown: `3 more entries`. Default: `3 more`. */
  more?(count: number): string;
}

/** The summary of a result that says whether a property holds, or in `reason` why that is unknown. */
export function summaryOf(
  holds: boolean | 'unknown',
  { reason, seconds }: { readonly reason: string | null; readonly seconds: number },
  words: Pick<Summary, 'line' | 'sentence'>,
): Summary {
  if (holds === 'unknown') return { result: 'inconclusive', line: words.line, sentence: reason ?? words.sentence };
  return { result: holds ? 'pass' : 'fail', ...words, seconds };
}
