/**
 * The checkers of a run, each with its alert and its metrics. Runs, `recheck`, the terminal, the reports and the limits of
 * a manifest all read this list.
 */
import type { SystemCheckers } from '../../../api/checkers.ts';
import { grouped } from '../../../basics/counted.ts';
import { type Explainer, HISTORY_CHECKERS, type HistoryChecker } from '../../../checkers/index.ts';
import type { CheckersRecord } from '../../model/index.ts';
import { type OwnInput, own } from './own/checker.ts';
import { convergence, type NodesChecker, states } from './replicas.ts';

/** What a run needs to know about a checker besides how it checks. */
interface InRuns<R> {
  /** The alert that fires when the checker finds something wrong. */
  readonly alert: string;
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
    progress: 'checking that every read was possible',
    metrics: {
      gameday_impossible_reads: {
        help: 'Reads of values that the node cannot have had.',
        value: ({ impossibleReads }) => impossibleReads,
      },
      gameday_reads_checked: { help: 'Reads that were compared with the operations.', value: ({ reads }) => reads },
    },
  }),
  inRuns(HISTORY_CHECKERS.durability, {
    alert: 'AcknowledgedWriteLost',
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
    progress: 'checking that no acknowledged message is lost',
    casesFile: 'lost-messages.ndjson',
    metrics: {
      gameday_messages_lost: {
        help: 'Acknowledged messages that no log holds, or that a queue never gave.',
        value: ({ lost }) => lost!.count,
      },
    },
  }),
  inRuns(HISTORY_CHECKERS.message_integrity, {
    alert: 'MessageUnexpected',
    progress: 'checking that no message is duplicated or made up',
    metrics: {
      gameday_messages_duplicated: {
        help: 'Messages that came more often than the manifest allows.',
        value: ({ duplicated }) => duplicated!.count,
      },
      gameday_messages_never_sent: {
        help: 'Messages that came from a log or a queue, and that nobody sent.',
        value: ({ neverSent }) => neverSent!.count,
      },
    },
  }),
  inRuns(HISTORY_CHECKERS.message_order, {
    alert: 'MessageReordered',
    progress: 'checking the order of the messages',
    metrics: {
      gameday_messages_reordered: {
        help: 'Messages that came after one that was sent later.',
        value: ({ reordered }) => reordered!.count,
      },
    },
  }),
  inRuns(HISTORY_CHECKERS.log_agreement, {
    alert: 'LogsDisagree',
    progress: "comparing the nodes' logs",
    metrics: {
      gameday_logs_disagreeing: {
        help: 'Logs of which the nodes keep different copies.',
        value: ({ disagreeing }) => disagreeing!.count,
      },
    },
  }),
  inRuns(states, {
    alert: 'StatesDiverged',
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
    progress: 'waiting until the replicas hold the same',
    metrics: {
      gameday_replicas_not_converged: {
        help: 'Replicas that stay different from the others after the load.',
        value: ({ odd }) => odd.length,
      },
    },
  }),
  inRuns(HISTORY_CHECKERS.transactions, {
    alert: 'IsolationViolated',
    progress: 'checking the isolation of transactions',
    metrics: {
      gameday_isolation_anomalies: {
        help: 'Anomalies of transactions that the claimed isolation level forbids: a lower bound.',
        value: (result) => HISTORY_CHECKERS.transactions.tally(result).found,
      },
    },
  }),
  inRuns(own, {
    alert: 'OwnCheckerFailed',
    progress: "running the manifest's checkers",
    field: 'ownCheckers',
    metrics: {
      gameday_own_checker_findings: {
        help: 'Findings of the checkers that the manifest brings.',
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

/** Returns the name of the function that the checker needs and the manifest lacks, if there is one. */
export function missingHook({ requires }: Checker, hooks: SystemCheckers): string | undefined {
  return requires !== undefined && hooks[requires.hook] === undefined ? requires.hook : undefined;
}
