/** The entry of `gameday`: the types of a manifest, and of all that its functions get and return. */

export type {
  OwnChecker,
  OwnCheckerInput,
  OwnFinding,
  RecordedOperation,
  ReportedState,
  SystemCheckers,
} from './checkers.ts';
export type { ByParameters, Claims, IsolationLevel, SearchSpace, SearchUpgrade } from './claims.ts';
export type { CommandHost, CommandModule } from './commands.ts';
export type {
  Balances,
  Connection,
  LogMessages,
  StoredEntries,
  TransactionAnswers,
  TransactionStep,
} from './connection.ts';
export * from './faults.ts';
export type { KubernetesChart } from './kubernetes.ts';
export * from './manifest.ts';
export type { Membership } from './membership.ts';
export type { Command, Group, GroupPlace, Plan, System } from './short_form.ts';
export type { StandIn, StandInAnswers } from './stand_ins.ts';
export type { WatchColumn, WatchPoll, WatchRow, WatchText, WatchView } from './watch.ts';
