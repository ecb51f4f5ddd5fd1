/** What a live page shows: a run, or a standing cluster. */

import { readConfiguredRules } from '../../inputs/rules/configuration.ts';
import type { RuleSet } from '../../inputs/rules/rule_set.ts';
import type { FaultRecord, RunRecord } from '../../model/record.ts';
import type { PromApi } from '../../programs/prometheus/api.ts';
import type { AlertWatch, AlertWatchOptions } from './alert_watch.ts';
import type { TrafficSource } from './traffic.ts';

export interface Subject {
  readonly system: string;
  /** The label `job` of the nodes; the system's name when absent. */
  readonly job?: string | undefined;
  readonly title: string;
  /** Short facts for the line under the headline. */
  readonly facts: readonly string[];
  /** The paths of the dashboards' JSON files. */
  readonly dashboards: readonly string[];
  /** Whether each metric of the nodes gets a panel, since the system has no dashboard. */
  readonly drawsOwnMetrics: boolean;
  /** The system's home, in which the links of runbooks are found; by default Gameday's own. */
  readonly home?: string;
  /** The folders with runbooks. If several have one for an alert, the last one wins. */
  readonly runbooks: readonly string[];
  readonly scrapeIntervalMs: number;
  /** What the large charts show. */
  readonly traffic: TrafficSource;
  /** The run as it is now; absent for a standing cluster. */
  readonly record?: () => RunRecord;
  /** Says where the report is once the run has ended; absent for a standing cluster. */
  readonly whereIsReport?: string;
  readonly faults: () => readonly FaultRecord[];
}

/** The Prometheus that watches the subject. */
export interface Monitoring {
  readonly api: Pick<PromApi, 'query' | 'queryRange'>;
  readonly alerts: Pick<AlertWatch, 'firings' | 'pending' | 'answeredAt'>;
}

/** Reads the rules that a Prometheus is configured with, and when it evaluates them. */
export async function watchedRules(
  configFile: string,
): Promise<Pick<AlertWatchOptions, 'offsetMs' | 'intervalMs'> & { readonly rules: RuleSet }> {
  const { rules, queryOffsetMs } = await readConfiguredRules(configFile);
  const intervalMs = (alert: string) => rules.alerts.get(alert)?.[0]?.group.intervalMs ?? rules.evaluationIntervalMs;
  return { rules, intervalMs, offsetMs: queryOffsetMs };
}
