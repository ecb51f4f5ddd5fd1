/** The outcome of an alert's drill: whether and how fast it fired, whether it resolved, and whether it was silent in a healthy run. */

import { earlyEndText } from '../model/early_end.ts';
import type { FaultRecord, RunRecord } from '../model/record.ts';
import { describeParameters, type Scenario } from '../model/scenario.ts';
import type { CriterionResult, Result, Span } from '../model/verdict.ts';
import type { RunbookResult } from './runbook/result.ts';

export interface DrillOutcome {
  readonly alert: string;
  /** The name of the scenario, such as `kv/drills/no-majority`. */
  readonly scenario: string;
  /** The cause of the alert, such as `pause followers`. */
  readonly fault: string;
  readonly result: Result;
  /** One sentence: what the rule saw, or why nothing can be concluded. */
  readonly reason: string;
  /**
   * The time from the injection to the first firing, or null if the alert never fired. With `stretch` it is simulated
   * time.
   */
  readonly detectMs: number | null;
  /** The time from the heal to the end of the last firing, at least 0. With `stretch` it is simulated time. */
  readonly resolveMs: number | null;
  /** Whether the alert was still firing at the end of the run. */
  readonly stays: boolean;
  /** Why the alert does not resolve by itself, from the rule's annotation `stays`. */
  readonly staysBecause?: string;
  readonly stretch?: number;
  /** Set if the command ended before the scenario was run. The outcome is then that of the healthy run. */
  readonly isSkipped?: true;
  /** With `--page`: the receivers that were notified, and the alerts or time intervals that suppressed the alert. */
  readonly paged?: { readonly notified: readonly string[]; readonly heldBackBy: readonly string[] };
  /** The commands and queries of its runbook; absent if it has none, and with `--no-runbook`. */
  readonly runbook?: RunbookResult;
  /** The alert's result in the healthy run; null when there was no such run. */
  readonly healthy: Result | null;
  /** The start of the drill, in milliseconds since 1970. */
  readonly at: number;
  readonly runId: string;
}

/** @param healthy the record of the healthy run, when there was one */
export function drillOutcome(alert: string, scenario: string, run: RunRecord, healthy?: RunRecord): DrillOutcome {
  const criterion = run.verdict?.criteria.find((each) => each.alert === alert && each.expect === 'firing');
  const common = {
    alert,
    scenario,
    fault: describeCause(criterion?.during, run.scenario),
    at: run.startedAt,
    runId: run.id,
    healthy: healthy === undefined ? null : healthResult(alert, healthy),
  };
  if (criterion === undefined)
    return {
      ...common,
      result: 'inconclusive',
      reason: whyNoCriterion(run),
      detectMs: null,
      resolveMs: null,
      stays: false,
    };
  const times = firingTimes(criterion, causeSpan(criterion.during, run));
  const { stays: because } = criterion.annotations;
  const verdict = judgeAlert(criterion, times.stays && because === undefined, healthy);
  return {
    ...common,
    ...verdict,
    ...(run.cutShort && common.healthy !== 'fail' && { result: 'inconclusive', reason: earlyEndText(run)! }),
    ...times,
    staysBecause: because,
    stretch: criterion.stretch,
  };
}

/** Returns the outcome of an alert whose own scenario was not run, if it has fired in the healthy run. */
export function falseAlarm(alert: string, scenario: string, healthy: RunRecord): DrillOutcome | undefined {
  if (healthResult(alert, healthy) !== 'fail') return undefined;
  const reason = healthReason(alert, healthy);
  return { ...drillOutcome(alert, scenario, healthy, healthy), fault: '', result: 'fail', reason, isSkipped: true };
}

/** Describes the cause of the alert: the fault, or without a fault the load. */
export function describeCause(during: string | undefined, { faults, load }: Pick<Scenario, 'faults' | 'load'>): string {
  const fault = faults.find(({ name }) => name === during);
  return fault === undefined ? `load ${load.workload ?? load.script}` : describeFault(fault);
}

/** Returns the time span of the cause: from the first injection to the last heal, or without a fault the whole load. */
function causeSpan(during: string | undefined, { faults, load }: RunRecord): Span {
  const injections = faults.filter(({ name }) => name === during);
  if (during === undefined && load !== null) return { from: load.from, to: load.to ?? Number.NEGATIVE_INFINITY };
  return {
    from: Math.min(...injections.map((fault) => fault.injectedAt ?? Number.POSITIVE_INFINITY)),
    to: Math.max(...injections.map((fault) => fault.healedAt ?? fault.undoneAt ?? Number.NEGATIVE_INFINITY)),
  };
}

/** Returns a text such as `pause followers` or `misbehave node:1 (stale-reads)`. */
export function describeFault({
  kind,
  target,
  parameters,
}: Pick<FaultRecord, 'kind' | 'target' | 'parameters'>): string {
  const more = describeParameters(parameters ?? {});
  return `${kind} ${target}${more === '' ? '' : ` (${more})`}`;
}

function firingTimes(
  { firing, window, stretch = 1, ifLasted, during }: CriterionResult,
  cause: Span,
): Pick<DrillOutcome, 'detectMs' | 'resolveMs' | 'stays'> {
  if (ifLasted !== undefined) {
    const { firesAfterMs, resolvedAfterMs = null } = ifLasted;
    // A load that is made to last has no end, after which the alert could resolve.
    const stays = resolvedAfterMs === null && during !== undefined;
    return { detectMs: firesAfterMs, resolveMs: resolvedAfterMs, stays };
  }
  const seen = firing.filter(({ to }) => to > cause.from);
  if (seen.length === 0) return { detectMs: null, resolveMs: null, stays: false };
  const first = Math.min(...seen.map(({ from }) => from));
  const last = Math.max(...seen.map(({ to }) => to));
  const stays = last >= window.to;
  return {
    detectMs: Math.max(0, first - cause.from) * stretch,
    resolveMs: stays || !Number.isFinite(cause.to) ? null : Math.max(0, last - cause.to) * stretch,
    stays,
  };
}

function judgeAlert(
  criterion: CriterionResult,
  neverEnded: boolean,
  healthy: RunRecord | undefined,
): Pick<DrillOutcome, 'result' | 'reason'> {
  const { alert, result, reason } = criterion;
  if (result !== 'pass') return { result, reason };
  if (healthy !== undefined && healthResult(alert, healthy) !== 'pass')
    return { result: healthResult(alert, healthy), reason: healthReason(alert, healthy) };
  if (neverEnded)
    return {
      result: 'inconclusive',
      reason: `${reason}; but it was still firing at the end: make the run longer, or explain in the annotation \`stays\` why it keeps firing`,
    };
  return { result, reason };
}

function healthResult(alert: string, healthy: RunRecord): Result {
  const criterion = healthy.verdict?.criteria.find((each) => each.alert === alert);
  return criterion?.expect === 'silent' ? criterion.result : 'inconclusive';
}

function healthReason(alert: string, healthy: RunRecord): string {
  const { criteria = [], notJudged = [] } = healthy.verdict ?? {};
  if (criteria.some((each) => each.alert === alert && each.expect === 'firing'))
    return `${healthy.scenarioPath} expects it to fire, so it cannot show that the alert is silent without a fault`;
  const reason = [...criteria, ...notJudged].find((each) => each.alert === alert)?.reason ?? whyNoCriterion(healthy);
  return `in the run without a fault: ${reason}`;
}

function whyNoCriterion({ error, interrupted, scenarioPath }: RunRecord): string {
  if (interrupted !== undefined) return `the run was interrupted by ${interrupted.signal}`;
  if (error !== undefined) return `the run failed: ${error.message.split('\n', 1)[0]}`;
  return `${scenarioPath} has no criterion for it`;
}
