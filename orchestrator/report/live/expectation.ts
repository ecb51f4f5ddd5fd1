/**
 * Says whether the scenario lets an alert fire at a given time, while the run is under way. It follows the table of
 * criteria in `../../verdict/README.md`. Pure.
 */
import { whyUnjudged } from '../../inputs/rules/catalogue.ts';
import { judgedSpan, type RuleSet } from '../../inputs/rules/rule_set.ts';
import { planStretch } from '../../inputs/rules/stretch/plan.ts';
import { plannedSchedule } from '../../inputs/scenario/check_criteria_stretch.ts';
import { isAutomatic, isOwnRule } from '../../model/other_alerts.ts';
import type { RunRecord } from '../../model/record.ts';
import { type Criterion, isExcused, type Scenario } from '../../model/scenario.ts';
import { noticeMs, SCRAPE_MS } from '../../model/scrape_times.ts';
import { faultWindows } from '../../verdict/facts.ts';
import { losingFault, windowsFor } from '../../verdict/permanent_faults.ts';

type Labels = Readonly<Record<string, string>>;

export interface Expectation {
  readonly kind: 'forbidden' | 'expected' | 'allowed' | 'not judged';
  /** The scenario's reason, such as `it must fire during leader-dies`. */
  readonly because: string;
}

/** What the expectation needs to know of an alert's rules. */
export interface AlertTiming {
  /** How long a firing may outlast its cause. */
  readonly shadowMs: number;
  /** Whether the alert reports lasting damage: the annotation `stays`. */
  readonly stays: boolean;
  /** Whether `stretch: auto` takes the place of the alert as it is written, which is what fires during the run. */
  readonly isReplaced?: (criterion: Criterion, scenario: Scenario) => boolean;
}

const GRAVITY: readonly Expectation['kind'][] = ['forbidden', 'expected', 'allowed', 'not judged'];

/** Of several rules with one name the slowest counts, so that a firing is never called forbidden too early. */
export function timingOf(alert: string, rules: RuleSet, scrapeIntervalMs = SCRAPE_MS): AlertTiming {
  const named = rules.alerts.get(alert) ?? [];
  const shadows = named.map(
    (rule) =>
      judgedSpan(rule, rules) + rule.forMs + noticeMs(rule.group.intervalMs, scrapeIntervalMs) + rule.keepFiringForMs,
  );
  const isReplaced = (criterion: Criterion, scenario: Scenario) =>
    isAutomatic(criterion, named.some(isOwnRule)) &&
    named
      .filter((rule) => whyUnjudged(rule, rules) === null)
      .map((rule) => planStretch(rule, rules, criterion, plannedSchedule(scenario, scrapeIntervalMs)))
      .some(({ kind }) => kind === 'stretched' || kind === 'refused');
  const stays = named.some((rule) => rule.annotations.stays !== undefined);
  return { shadowMs: Math.max(0, ...shadows), stays, isReplaced };
}

/** @param at the time of the evaluation at which the alert was firing */
export function expectationOf(
  record: RunRecord,
  alert: string,
  timing: AlertTiming,
  at: number,
  labels: Labels = {},
): Expectation {
  const { criteria, notJudged = [] } = record.scenario;
  const found = criteria
    .filter((each) => each.alert === alert)
    .map((each) => byCriterion(each, record, timing, at, labels));
  found.sort((one, other) => GRAVITY.indexOf(one.kind) - GRAVITY.indexOf(other.kind));
  const leftOut = notJudged.find((each) => each.alert === alert) ?? notJudged.find((each) => each.alert === 'others');
  return found[0] ?? { kind: 'not judged', because: leftOut?.reason ?? 'it has no criterion' };
}

function byCriterion(
  criterion: Criterion,
  record: RunRecord,
  timing: AlertTiming,
  at: number,
  labels: Labels,
): Expectation {
  const { expect, during, outside } = criterion;
  if (isPaused(criterion, record, timing, at)) return { kind: 'not judged', because: 'the run was paused' };
  if (timing.isReplaced?.(criterion, record.scenario))
    return { kind: 'not judged', because: 'the run is too short for its rule, so `stretch: auto` decides at the end' };
  const shadowMs = expect === 'firing' && timing.stays ? Number.POSITIVE_INFINITY : timing.shadowMs;
  const windows = windowsFor(criterion, timing.stays, faultWindows(record, at));
  const causes = windows.filter(({ from, to }) => from <= at && at < to + shadowMs);
  const isDuring = causes.some(({ name }) => name === during);
  if (expect === 'firing') {
    if (during === undefined) return { kind: 'expected', because: 'it must fire in this run' };
    if (isDuring) return { kind: 'expected', because: `it must fire during ${during}` };
    return { kind: 'forbidden', because: `it may fire only during ${during}` };
  }
  if (during !== undefined) {
    if (isDuring) return { kind: 'forbidden', because: `it must stay silent during ${during}` };
    return { kind: 'allowed', because: `it may fire outside ${during}` };
  }
  const excuse =
    losingFault(criterion, timing.stays, windows, labels) ?? causes.findLast((fault) => isExcused(outside, fault));
  if (excuse !== undefined) return { kind: 'allowed', because: `it may fire during ${excuse.name}` };
  return { kind: 'forbidden', because: `it must stay silent${outside === undefined ? '' : ` outside ${outside}`}` };
}

/** The pauses of a resumed run are not judged, except for lasting damage. */
function isPaused({ expect, outside }: Criterion, { pauses = [] }: RunRecord, { stays }: AlertTiming, at: number) {
  if (expect === 'silent' && stays) return false;
  const isStrict = expect === 'silent' && outside === undefined;
  return pauses.some(({ from, killedAt, to }) => (isStrict ? killedAt : from) <= at && at < to);
}
