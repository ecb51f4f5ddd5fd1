/**
 * The checkers of a run, each with its alert and its metrics. Runs, `recheck`, the terminal, the reports and the limits of
 * a manifest all read this list.
 */
import type { SystemCheckers } from '../../../api/checkers.ts';
import { grouped } from '../../../basics/counted.ts';
import { type Explainer, HISTORY_CHECKERS, type HistoryChecker } from '../../../checkers/index.ts';
import type { CheckersRecord } from '../../model/checkers.ts';
import { type OwnInput, own } from './own/checker.ts';
import { convergence, type NodesChecker, states } from './replicas.ts';

/** What a run needs to know about a checker besides how it checks. */
interface InRuns<R> {
  /** The alert that fires when the checker finds something wrong. */
  readonly alert: string;
  /** A sentence that says what a correct system does. */
  readonly expected: string;
  /** A title for any finding of the checker. */
  readonly failure: string;
  /** The terminal's status line while the checker runs. */
  readonly progress: string;
  /** The gauges that a run exports once the checker has a result, by name. */
  readonly metrics: Readonly<Record<string, { readonly help: string; value(result: R): number }>>;
  /** The file in the run's directory that lists the operations that the checker marks. */
  readonly casesFile?: string;
  /** An optional function of the manifest's `checkers` that it needs, and the question that stays open without it. */
  readonly requires?: { readonly hook: Exclude<keyof SystemCheckers, 'model'>; readonly question: string };
  /** A field without which a manifest does not have this checker. */
  readonly field?: 'ownCheckers';
}

export type CheckerOfHistory = HistoryChecker<unknown, OwnInput> & InRuns<unknown>;

/** `run.json` holds a checker's result as `checkers.<name>`, and its name is the value of the label `checker`. */
export type Checker = CheckerOfHistory | (NodesChecker & InRuns<unknown>);

function inRuns<R>(checker: HistoryChecker<R, OwnInput> | NodesChecker<R>, members: InRuns<R>): Checker {
  const { casesFile } = members;
  const more = (count: number) => `${grouped(count)} more, in ${casesFile}`;
  const examples: Explainer<R>['examples'] = (result) => ({ more, ...checker.examples!(result) });
  return { ...checker, ...members, ...(casesFile !== undefined && { examples }) };
}

/** The order is that of the report. */
export const CHECKERS: readonly Checker[] = [
  inRuns(HISTORY_CHECKERS.linearizability, {
    alert: 'NotLinearizable',
    expected: 'Each entry behaves like a single copy: a read returns the latest acknowledged write.',
    failure: 'Operations are not linearizable',
    progress: 'checking linearizability',
    metrics: {
      gameday_linearizability_violations: {
        help: 'Entries whose operations are not linearizable.',
        value: ({ violatingKeys }) => violatingKeys,
      },
      gameday_linearizability_operations_checked: {
        help: 'Operations in the history that was checked.',
        value: ({ operations }) => operations,
      },
    },
  }),
  inRuns(HISTORY_CHECKERS.reads, {
    alert: 'ImpossibleRead',
    expected: 'A read returns only a value that the node could have held at that time.',
    failure: 'Reads return impossible values',
    progress: 'checking that every read was possible',
    metrics: {
      gameday_impossible_reads: {
        help: 'Reads of values that the node could not have held.',
        value: ({ impossibleReads }) => impossibleReads,
      },
      gameday_reads_checked: { help: 'Reads that were compared with the operations.', value: ({ reads }) => reads },
    },
  }),
  inRuns(HISTORY_CHECKERS.durability, {
    alert: 'AcknowledgedWriteLost',
    expected: 'Every acknowledged write is still there after the load, unless a later write replaced it.',
    failure: 'Acknowledged writes are lost',
    progress: 'checking that no acknowledged write is lost',
    casesFile: 'lost-writes.ndjson',
    metrics: {
      gameday_acknowledged_writes_lost: {
        help: 'Acknowledged writes that are lost: exact for a set, and otherwise a lower bound.',
        value: ({ lostWrites }) => lostWrites,
      },
      gameday_acknowledged_writes_checked: {
        help: 'Acknowledged writes that were checked.',
        value: ({ writes }) => writes,
      },
    },
  }),
  inRuns(HISTORY_CHECKERS.message_delivery, {
    alert: 'MessageLost',
    expected: 'Every acknowledged message is delivered.',
    failure: 'Acknowledged messages are lost',
    progress: 'checking that no acknowledged message is lost',
    casesFile: 'lost-messages.ndjson',
    metrics: {
      gameday_messages_lost: {
        help: 'Acknowledged messages that are in no log, or that a queue never delivered.',
        value: ({ lost }) => lost!.count,
      },
    },
  }),
  inRuns(HISTORY_CHECKERS.message_integrity, {
    alert: 'MessageUnexpected',
    expected: 'Only messages that were sent are delivered, and no more often than the system promises.',
    failure: 'Messages are duplicated or made up',
    progress: 'checking that no message is duplicated or made up',
    metrics: {
      gameday_messages_duplicated: {
        help: 'Messages delivered more often than the manifest allows.',
        value: ({ duplicated }) => duplicated!.count,
      },
      gameday_messages_never_sent: {
        help: 'Messages that a log or queue delivered, but nobody sent.',
        value: ({ neverSent }) => neverSent!.count,
      },
    },
  }),
  inRuns(HISTORY_CHECKERS.message_order, {
    alert: 'MessageReordered',
    expected: 'Messages are delivered in the order in which they were sent.',
    failure: 'Messages are out of order',
    progress: 'checking the order of the messages',
    metrics: {
      gameday_messages_reordered: {
        help: 'Messages delivered after a message that was sent later.',
        value: ({ reordered }) => reordered!.count,
      },
    },
  }),
  inRuns(HISTORY_CHECKERS.log_agreement, {
    alert: 'LogsDisagree',
    expected: 'After the load, all nodes hold the same messages.',
    failure: 'The nodes hold different logs',
    progress: "comparing the nodes' logs",
    metrics: {
      gameday_logs_disagreeing: {
        help: 'Logs that differ between nodes.',
        value: ({ disagreeing }) => disagreeing!.count,
      },
    },
  }),
  inRuns(states, {
    alert: 'StatesDiverged',
    expected: 'Nodes that have applied the same log hold the same data.',
    failure: 'The states of the nodes diverge',
    progress: 'comparing the states of the nodes',
    requires: { hook: 'state', question: 'whether the nodes have the same state' },
    metrics: {
      gameday_state_hashes_distinct: {
        help: 'Different state hashes of the nodes at one applied index.',
        value: ({ distinct }) => distinct ?? 0,
      },
    },
  }),
  inRuns(convergence, {
    alert: 'NotConverged',
    expected: 'After the load and the faults, all replicas converge to the same data.',
    failure: 'The replicas do not converge',
    progress: 'waiting for the replicas to converge',
    metrics: {
      gameday_replicas_not_converged: {
        help: 'Replicas that stay different from the others after the load.',
        value: ({ odd }) => odd.length,
      },
    },
  }),
  inRuns(HISTORY_CHECKERS.transactions, {
    alert: 'IsolationViolated',
    expected: 'Transactions show no anomaly that their isolation level forbids.',
    failure: 'Transactions violate their isolation level',
    progress: 'checking the isolation of transactions',
    metrics: {
      gameday_isolation_anomalies: {
        help: 'Anomalies of transactions that the claimed isolation level forbids: a lower bound.',
        value: (result) => HISTORY_CHECKERS.transactions.tally(result).found,
      },
    },
  }),
  inRuns(HISTORY_CHECKERS.bank, {
    alert: 'BalancesWrong',
    expected: 'Every read of the accounts shows the same total, and each balance matches the transfers.',
    failure: 'Transfers leave wrong balances',
    progress: 'checking the balances',
    metrics: {
      gameday_bank_violations: {
        help: 'Reads with a wrong total or a missing or negative balance, and final balances that do not match the transfers.',
        value: (result) => HISTORY_CHECKERS.bank.tally(result).found,
      },
    },
  }),
  inRuns(own, {
    alert: 'OwnCheckerFailed',
    expected: "The invariants in the manifest's `ownCheckers` hold.",
    failure: 'An invariant of the system is violated',
    progress: "running the manifest's checkers",
    field: 'ownCheckers',
    metrics: {
      gameday_own_checker_findings: {
        help: "Findings of the manifest's own checkers.",
        value: (result) => own.tally(result).found,
      },
    },
  }),
];

export const CHECKER_NAMES: readonly string[] = CHECKERS.map(({ name }) => name);

/** The comparison of states comes first: it waits until the nodes have caught up, and the final reads rely on that. */
export const CHECKERS_IN_RUN_ORDER: readonly Checker[] = [
  ...CHECKERS.filter(({ name }) => name === states.name),
  ...CHECKERS.filter(({ name }) => name !== states.name),
];

/** Returns the checker's result in a record: null if it has none, and undefined if the record does not know the checker. */
export function recordedResult(record: CheckersRecord | undefined, { name }: Checker): unknown {
  return (record as Readonly<Record<string, unknown>> | undefined)?.[name];
}

/** Returns what the checker found wrong; null if it found nothing, or has no result. */
export function recordedFinding(record: CheckersRecord | undefined, checker: Checker) {
  const result = recordedResult(record, checker);
  return result == null ? null : checker.finding(result);
}

/** Returns the name of the function that the checker needs and the manifest lacks, if there is one. */
export function missingHook({ requires }: Checker, hooks: SystemCheckers): string | undefined {
  return requires !== undefined && hooks[requires.hook] === undefined ? requires.hook : undefined;
}
