/** The metrics of outages and recoveries, which the alert RecoveryTooSlow compares with the objective. */
import type { Metrics } from '../../basics/metrics.ts';
import { type FaultRecord, injectionName } from '../model/record.ts';
import { outagesOf, recoveryOf } from '../model/recovery.ts';
import type { Scenario } from '../model/scenario.ts';

/** The load may tell of a long outage only when it is over. It is then shown for this long, so that a rule sees it. */
const SHOWN_MS = 2500;
/** The label `injection` keeps a finished recovery from hiding an ongoing one. The schema limits it to 100 values. */
const LABELS = ['fault', 'injection'];

export interface RecoveryMetricsOptions {
  readonly scenario: Scenario;
  /** Whether the manifest has a probe. */
  readonly probed: boolean;
  /** Epoch milliseconds. */
  readonly now: () => number;
}

interface Times {
  readonly outageMs: number | undefined;
  readonly recoveredMs: number | undefined;
  readonly recoveringMs: number;
}

export function createRecoveryMetrics(
  metrics: Metrics,
  options: RecoveryMetricsOptions,
  faults: () => readonly FaultRecord[],
): void {
  const timesOf = timer(options);
  const add = (name: string, field: keyof Times, help: string) => {
    const gauge = metrics.gauge({
      name,
      help,
      labels: LABELS,
      collect: () => {
        gauge.reset();
        const all = faults();
        for (const fault of all) {
          const ms = timesOf(fault, all)[field];
          if (ms !== undefined) gauge.set({ fault: fault.name, injection: String(fault.injection ?? 1) }, ms / 1000);
        }
      },
    });
  };
  add('gameday_recovery_service_seconds', 'outageMs', 'How long requests failed because of a fault.');
  add('gameday_recovery_seconds', 'recoveredMs', 'Time from the heal until requests succeed and every node is ready.');
  add('gameday_recovering_seconds', 'recoveringMs', 'Duration so far of an ongoing outage or recovery, or 0.');
}

function timer({ scenario, probed, now }: RecoveryMetricsOptions) {
  const objectiveMs = 1000 * (scenario.objectives.recovery?.value ?? Number.POSITIVE_INFINITY);
  const tooLongSince = new Map<string, number>();
  const ended = new WeakMap<FaultRecord, Times>();
  return (fault: FaultRecord, faults: readonly FaultRecord[]): Times => {
    if (ended.has(fault)) return ended.get(fault)!;
    const at = now();
    const name = injectionName(fault);
    const { outageMs, fullMs = 0, judgedMs, isOver } = recoveryOf(fault, faults, at);
    const probingMs = probed && outageMs === undefined && !isOver ? at - (fault.injectedAt ?? at) : 0;
    if (Math.max(judgedMs, probingMs) > objectiveMs && !tooLongSince.has(name)) tooLongSince.set(name, at);
    const isNews = tooLongSince.has(name) && at < tooLongSince.get(name)! + SHOWN_MS && fullMs <= objectiveMs;
    if (isOver && !isNews) {
      const times = { outageMs, recoveredMs: fullMs, recoveringMs: 0 };
      ended.set(fault, times);
      return times;
    }
    const lastsMs = isNews || outagesOf(fault).at(-1)?.isOpen ? judgedMs : fullMs;
    return { outageMs, recoveredMs: undefined, recoveringMs: Math.max(lastsMs, probingMs) };
  };
}
