/** The interface of a checker. A new one is a file in `kinds/` and a line in `kinds/list.ts`. */
import type { Model } from '../api/checkers.ts';
import type { Claims } from '../api/claims.ts';
import type { History } from './history/history.ts';
import type { Mark, NodeEntries, Occurrences, Violation } from './types/findings.ts';
import type { TitledAnomaly } from './types/transactions.ts';

/** Puts the results of one checker into words. @typeParam R the result, which survives a round trip through JSON */
export interface Explainer<R = unknown> {
  readonly name: string;
  /** The name for people. */
  readonly title: string;
  /** The models that the checker applies to. Default: all. */
  readonly models?: readonly Model[];
  summary(result: R): Summary;
  /** Says what is wrong. Returns null if nothing is. */
  finding(result: R): CheckerFinding | null;
  /** Describes the first cases that are wrong. */
  examples?(result: R): Examples;
}

export interface HistoryChecker<R = unknown, Input extends HistoryInput = HistoryInput> extends Explainer<R> {
  /** A checker of `final reads` can only judge a history that shows what the nodes held in the end. */
  readonly input: 'history' | 'final reads';
  check(input: Input): R | Promise<R>;
  tally(result: R): Tally;
  /** Says why finding nothing in this history proves nothing, for example because no write was acknowledged. */
  whyVacuous?(input: Input): NoResult | undefined;
}

export interface HistoryInput {
  readonly model: Model;
  readonly claims: Claims;
  /** The operations of all clients, followed by the final reads. */
  readonly history: History;
  /** The entries that the final reads found, for each node that differs. It is empty in a model without entries. */
  readonly finalStates: readonly NodeEntries[];
  /** Why the history has no final reads, if they were tried and failed. */
  readonly finalProblem?: NoResult;
  /** The number of operations that the clients began. If it is given, a share of their writes must be acknowledged. */
  readonly attempted?: number | undefined;
  /** Tells the clients that only read beside the load. What they saw is judged, but does not make up for a thin load. */
  readonly isReader?: ((process: number) => boolean) | undefined;
  /** Is called for every operation of a client that is behind a finding. A result describes only the first few. */
  readonly mark?: Mark | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** The reason why a checker has no result. */
export interface NoResult {
  readonly problem: string;
  /** True if the checker had nothing to judge, so that no result is missing. */
  readonly isNotAsked?: boolean;
  /** What the history has too little of, so that the caller can say how to get more. */
  readonly lacks?: 'writes' | 'reads' | 'current reads' | 'contention' | 'answered takes' | 'answered transfers';
}

export function appliesTo({ models }: Pick<Explainer, 'models'>, model: Model): boolean {
  return models?.includes(model) ?? true;
}

/** The counts of a result, by which two results can be compared. */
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
  readonly result: 'pass' | 'fail' | 'inconclusive';
  /** One line for the terminal. */
  readonly line: string;
  /** One sentence for the report. Default: `line`. */
  readonly sentence?: string;
  /** The duration of the check, which the report adds to the sentence. */
  readonly seconds?: number;
}

export interface CheckerFinding {
  /** A clause: `at least 13 acknowledged writes are lost`. */
  readonly text: string;
  /** The number of cases. */
  readonly count: number;
  /** When the cases happened. It is absent if nothing shows that. */
  readonly dated?: Dated;
}

export interface Dated {
  /** The clients' operations that prove the cases: one for each, or for some of them. */
  readonly occurrences: Occurrences;
  /** What the operations are, if they are not the cases themselves: `node 2 lacks 36 writes`. */
  readonly subject?: string;
  /** The beginning of the finding's text, if the times belong only to that, and the number of cases that it names. */
  readonly lead?: Pick<CheckerFinding, 'text' | 'count'>;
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

/** Builds the summary of a result that says whether a property holds, or in `reason` why that is unknown. */
export function summarize(
  holds: boolean | 'unknown',
  { reason, seconds }: { readonly reason: string | null; readonly seconds: number },
  words: Pick<Summary, 'line' | 'sentence'>,
): Summary {
  if (holds === 'unknown') return { result: 'inconclusive', line: words.line, sentence: reason ?? words.sentence };
  return { result: holds ? 'pass' : 'fail', ...words, seconds };
}
