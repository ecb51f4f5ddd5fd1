/**
 * The orchestrator's own metrics: phase, objectives, faults and recoveries. Rules join them with the system's metrics.
 */

import { createMetrics, type Metrics } from '../../basics/metrics.ts';
import { type CheckerMetrics, createCheckerMetrics } from '../checking/metrics.ts';
import { createRecoveryMetrics, type RecoveryMetricsOptions } from '../faults/recovery_metrics.ts';
import type { CheckerName } from '../model/checkers.ts';
import { objectivesAt } from '../model/fault_objectives.ts';
import { parseThreshold, selectionText } from '../model/k6_thresholds.ts';
import { type PeakRecord, speedRatio } from '../model/peak.ts';
import { lostNodes, stopsNodes } from '../model/permanent_faults.ts';
import { type FaultRecord, initialFaultRecords, injectionName, isInForce } from '../model/record.ts';
import { type LoadPlan, objectiveMetricName, type Scenario } from '../model/scenario.ts';
import { canFail } from '../verdict/index.ts';

/** The window for the machine's speed. It equals the range over which rules compute the goodput. */
const SPEED_SECONDS = 10;

const METRIC_PHASES = ['starting', 'loading', 'settling'] as const;
export type MetricPhase = (typeof METRIC_PHASES)[number];

export interface RunMetrics {
  phase(phase: MetricPhase): void;
  fault(outcome: FaultRecord): void;
  readonly checkers: CheckerMetrics;
  /** The registry, for components that add their own metrics. */
  readonly metrics: Metrics;
  exposition: Metrics['exposition'];
}

export interface RunMetricsOptions extends RecoveryMetricsOptions {
  readonly runId: string;
  readonly version: string;
  /** The number of targets to expect; undefined if the nodes are not scraped. */
  readonly nodes: number | undefined;
  /** Takes the place of `nodes` where only the first scrapes show which nodes are targets. */
  readonly scrapedNodes?: (() => number) | undefined;
  /** Returns how many of `nodes` are no members now. */
  readonly outside?: () => number;
  /** How often the nodes are scraped; undefined if no Prometheus scrapes them. */
  readonly scrapeIntervalMs?: number;
  /** The checkers that will run. */
  readonly checkers: readonly CheckerName[];
  /** Returns the values before the first fault, or undefined until they are measured. */
  readonly healthy?: () => Readonly<Record<string, number>> | undefined;
  /** Returns the peak, or undefined until it is measured. */
  readonly peak?: () => PeakRecord | undefined;
  /** Returns the machine's mean speed over the last `seconds`. */
  readonly speed?: (seconds: number) => number | undefined;
}

export function createRunMetrics(options: RunMetricsOptions): RunMetrics {
  const { scenario } = options;
  const metrics = createMetrics({
    info: { system: 'gameday', node: 'orchestrator', version: options.version },
    runtime: false,
  });
  const phases = metrics.gauge({
    name: 'gameday_phase',
    help: '1 for the phase that the run is in.',
    labels: ['phase'],
  });
  const setPhase = (phase: MetricPhase) => {
    for (const name of METRIC_PHASES) phases.set({ phase: name }, name === phase ? 1 : 0);
  };
  metrics
    .gauge({
      name: 'gameday_run_info',
      help: 'Always 1; the labels say which run this is.',
      labels: ['run_id', 'scenario', 'system'],
    })
    .set({ run_id: options.runId, scenario: scenario.id, system: scenario.system }, 1);
  if (options.scrapeIntervalMs !== undefined)
    metrics
      .gauge({
        name: 'gameday_scrape_info',
        help: "Always 1; the label is the run's scrape interval. Dashboards use it in place of their data source's.",
        labels: ['interval'],
      })
      .set({ interval: `${options.scrapeIntervalMs}ms` }, 1);
  const outcomes = new Map<string, FaultRecord>();
  if ((options.scrapedNodes ?? options.nodes) !== undefined) {
    const expected = metrics.gauge({
      name: 'gameday_nodes_expected',
      help: 'Nodes that the scenario asks for, without those that it has stopped for good, has removed or has yet to add.',
      collect: () =>
        expected.set(
          expectedNodes(options.scrapedNodes?.() ?? options.nodes! - (options.outside?.() ?? 0), scenario, [
            ...outcomes.values(),
          ]),
        ),
    });
  }
  for (const [name, objective] of Object.entries(scenario.objectives)) {
    const gauge = metrics.gauge({
      name: objectiveMetricName(name, objective),
      help: `The scenario's objective "${name}".`,
      // NaN suspends the objective, because no `<` or `>` comparison with it is true.
      collect: () =>
        gauge.set(
          objectivesAt(scenario, [...outcomes.values()], options.now(), options.healthy?.())[name]?.value ?? Number.NaN,
        ),
    });
  }
  if (scenario.load.ofPeak !== undefined) {
    const peak = metrics.gauge({
      name: 'gameday_load_peak_per_second',
      help: 'Peak rate of successful operations per second, measured before the load.',
      collect: () => peak.set(options.peak?.()?.perSecond ?? Number.NaN),
    });
    const speed = metrics.gauge({
      name: 'gameday_machine_speed_ratio',
      help: `The speed of the machine in the last ${SPEED_SECONDS} s, compared with its speed when the peak was measured.`,
      collect: () => speed.set(speedRatio(options.speed?.(SPEED_SECONDS), options.peak?.()?.speed)),
    });
  }
  createThresholdMetrics(metrics, scenario.load);
  setPhase('starting');
  return {
    phase: setPhase,
    fault: createFaultMetrics(metrics, options, outcomes),
    checkers: createCheckerMetrics(metrics, options.checkers),
    metrics,
    exposition: metrics.exposition,
  };
}

/**
 * Returns the number of targets to expect. A node that was stopped for good is not counted, unless the scenario expects
 * TargetMissing to report it.
 */
function expectedNodes(nodes: number, { criteria }: Scenario, faults: readonly FaultRecord[]): number {
  if (criteria.some(({ alert, expect }) => alert === 'TargetMissing' && expect === 'firing')) return nodes;
  const stopped = lostNodes(faults.filter(({ kind }) => stopsNodes(kind)));
  // The positions of backing servers follow those of the nodes.
  return nodes - [...stopped].filter((position) => position < nodes).length;
}

function createFaultMetrics(
  metrics: Metrics,
  options: RunMetricsOptions,
  outcomes: Map<string, FaultRecord>,
): (outcome: FaultRecord) => void {
  const active = metrics.gauge({
    name: 'gameday_fault_active',
    help: '1 from the injection of a fault to its heal; the series exists from the start of the run.',
    labels: ['fault', 'kind', 'target'],
  });
  const count = metrics.counter({
    name: 'gameday_faults_injected_total',
    help: 'Faults injected.',
    labels: ['fault', 'kind'],
  });
  createRecoveryMetrics(metrics, options, () => [...outcomes.values()]);
  const record = (outcome: FaultRecord) => {
    const { name: fault, kind, target, injectedAt } = outcome;
    const wasInjected = outcomes.get(injectionName(outcome))?.injectedAt !== undefined;
    outcomes.set(injectionName(outcome), outcome);
    const isActive = [...outcomes.values()].some((other) => other.name === fault && isInForce(other));
    active.set({ fault, kind, target }, isActive ? 1 : 0);
    count.inc({ fault, kind }, injectedAt !== undefined && !wasInjected ? 1 : 0);
  };
  for (const outcome of options.scenario.faults.flatMap(initialFaultRecords)) record(outcome);
  return record;
}

/** Exports the thresholds of a script, so that dashboards can draw them. k6 does not push them. */
function createThresholdMetrics(metrics: Metrics, { own }: LoadPlan): void {
  if (own?.thresholds === undefined) return;
  const limits = metrics.gauge({
    name: 'gameday_script_threshold',
    help: "The limit of each threshold of the script, in k6's unit: milliseconds for a duration.",
    labels: ['metric', 'tags', 'statistic', 'operator'],
  });
  for (const written of own.thresholds.filter(canFail)) {
    const threshold = parseThreshold(written.metric, written.expression);
    if (threshold === undefined) continue;
    const { metric, statistic, operator, limit } = threshold;
    limits.set({ metric, tags: selectionText(threshold), statistic, operator }, limit);
  }
}
