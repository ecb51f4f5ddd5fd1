/** What each checker is for. Scenarios and manifests are checked against this table, without loading any checker. */
import { ENTRY_MODELS, type Model, type SystemCheckers } from '../api/checkers.ts';

export interface Scope {
  /** The key in `run.json`, and the value of the label `checker`. */
  readonly name: string;
  /** The alert that fires when it finds something wrong. */
  readonly alert: string;
  /** The models that it applies to. Default: all. */
  readonly models?: readonly Model[];
  /** An optional function of the manifest's `checkers` that it needs, and the question that stays open without it. */
  readonly requires?: { readonly hook: Exclude<keyof SystemCheckers, 'model'>; readonly question: string };
  /** A field without which a manifest does not have this checker, and does not miss it. */
  readonly field?: 'ownCheckers';
  /** The keys of its `metrics`. */
  readonly metricNames: readonly string[];
}

/** In the order of `CHECKERS`. */
export const SCOPES = {
  linearizability: {
    name: 'linearizability',
    alert: 'NotLinearizable',
    models: ['register'],
    metricNames: ['gameday_linearizability_violations', 'gameday_linearizability_operations_checked'],
  },
  reads: {
    name: 'reads',
    alert: 'ImpossibleRead',
    models: ['counter', 'replicated', 'set'],
    metricNames: ['gameday_impossible_reads', 'gameday_reads_checked'],
  },
  durability: {
    name: 'durability',
    alert: 'AcknowledgedWriteLost',
    models: ENTRY_MODELS,
    metricNames: ['gameday_acknowledged_writes_lost', 'gameday_acknowledged_writes_checked'],
  },
  message_delivery: {
    name: 'message_delivery',
    alert: 'MessageLost',
    models: ['log', 'queue'],
    metricNames: ['gameday_messages_lost'],
  },
  message_integrity: {
    name: 'message_integrity',
    alert: 'MessageUnexpected',
    models: ['log', 'queue'],
    metricNames: ['gameday_messages_duplicated', 'gameday_messages_never_sent'],
  },
  message_order: {
    name: 'message_order',
    alert: 'MessageReordered',
    models: ['log', 'queue'],
    metricNames: ['gameday_messages_reordered'],
  },
  log_agreement: {
    name: 'log_agreement',
    alert: 'LogsDisagree',
    models: ['log'],
    metricNames: ['gameday_logs_disagreeing'],
  },
  states: {
    name: 'states',
    alert: 'StatesDiverged',
    models: ['register', 'replicated', 'counter', 'ledger'],
    requires: { hook: 'state', question: 'whether the nodes have the same state' },
    metricNames: ['gameday_state_hashes_distinct'],
  },
  convergence: {
    name: 'convergence',
    alert: 'NotConverged',
    // The copies of logs have a checker of their own.
    models: [...ENTRY_MODELS, 'list-append', 'queue'],
    metricNames: ['gameday_replicas_not_converged'],
  },
  transactions: {
    name: 'transactions',
    alert: 'IsolationViolated',
    models: ['list-append'],
    metricNames: ['gameday_isolation_anomalies'],
  },
  own: {
    name: 'own',
    alert: 'OwnCheckerFailed',
    field: 'ownCheckers',
    metricNames: ['gameday_own_checker_findings'],
  },
} as const satisfies Record<string, Scope>;

export const ALL_SCOPES: readonly Scope[] = Object.values(SCOPES);

export function appliesTo({ models }: Scope, model: Model): boolean {
  return models?.includes(model) ?? true;
}

/** The function that the checker needs and the manifest lacks, if there is one. */
export function missingHook({ requires }: Scope, hooks: SystemCheckers): string | undefined {
  return requires !== undefined && hooks[requires.hook] === undefined ? requires.hook : undefined;
}
