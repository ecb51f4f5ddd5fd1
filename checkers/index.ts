/** `gameday/checkers`: histories in, findings out. README.md says how to use it. */

// The public interface, which keeps working from release to release.
export type { Model } from '../api/checkers.ts';
export type { Claims, IsolationLevel } from '../api/claims.ts';
export { type CheckFinding, type CheckOptions, type CheckResult, check, type Results } from './check.ts';
export type { Example } from './checker.ts';
export { FINAL_READER } from './history/final_reads.ts';
export type { History } from './history/history.ts';
export { HistoryError, readHistory } from './history/read_history.ts';
export { checkJepsen, type JepsenOptions } from './jepsen/check.ts';
export type { Judgement } from './jepsen/judge.ts';
export type { BankResult } from './types/bank.ts';
export type {
  ClockStep,
  DurabilityResult,
  LinearizabilityResult,
  Moment,
  Occurrences,
  Operation,
  ReadsResult,
  Violation,
} from './types/findings.ts';
export type { MessagesRecord } from './types/messages.ts';
export type {
  AnomalyExample,
  CycleLink,
  DependencyKind,
  TitledAnomaly,
  TransactionsResult,
} from './types/transactions.ts';

// The names below serve Gameday's orchestrator, and may change in any release. A run calls the checkers one by one,
// asks during its final reads whether something is still missing, and explains stored results. `gameday history` exports a run.

export { withValue } from './algorithms/ledger.ts';
export { type ExpectedBank, expectedBanks } from './bank/final_state.ts';
export {
  appliesTo,
  type CheckerFinding,
  type CheckerFinding as Finding,
  type Dated,
  type Examples,
  type Explainer,
  type HistoryChecker,
  type HistoryInput,
  type NoResult,
  type Tally,
} from './checker.ts';
export { finalEntries, processName, withoutFirst } from './history/final_reads.ts';
export { eachOperation, identityOf } from './history/history.ts';
export { atNode, isNode, NO_NODE, nodeName } from './history/nodes.ts';
export { occurrencesOf } from './history/occurrences.ts';
export { HistoryReader } from './history/read_history.ts';
export { toJepsen } from './jepsen/writing/export.ts';
export { lacksWrites, missingWrites } from './kinds/durability.ts';
export { HISTORY_CHECKERS } from './kinds/list.ts';
export { checkLog, type LogCopy } from './messages/log.ts';
export { checkQueue } from './messages/queue.ts';
export type { Mark, MarkedOperation, NodeEntries } from './types/findings.ts';
