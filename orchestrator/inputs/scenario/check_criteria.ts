/** The checks of a scenario's criteria: that the alerts exist, and that the schedule and the objectives let them be judged. */

import { suggestion } from '../../../basics/suggestion.ts';
import { isAutomatic, OTHERS, withOthers } from '../../model/other_alerts.ts';
import type { Problem } from '../../model/problems.ts';
import { type Criterion, isExcused, type Objective, objectiveMetricName, type Scenario } from '../../model/scenario.ts';
import { noticeMs, QUERY_OFFSET_MS, RESULTS_SEEN_MS, SCRAPE_MS, scrapeTimes } from '../../model/scrape_times.ts';
import { SPEED_DEPENDENCES } from '../../model/speed.ts';
import { durationLiteral } from '../../model/units.ts';
import { stretchObstacle, unstretchableOthers } from './check_criteria_stretch.ts';
import { faultPath } from './check_faults.ts';
import type { AlertShape, Check, CheckInput } from './check_input.ts';
import { isJudgedByName } from './criteria.ts';
import type { Path } from './document.ts';
import { excusingWindows } from './fault_times.ts';
import { neverJudged } from './limits.ts';
import { objectivePath } from './overlay_objectives.ts';

export const CRITERION_CHECKS: readonly Check[] = [
  names,
  others,
  windows,
  objectives,
  objectiveNames,
  judgeable,
  faultLongEnough,
  conclusive,
  unstretchableOthers,
  ownAlerts,
  judgedObjectives,
  speedDeclarations,
];

/** Returns the criteria that are judged, each with its path in the file. */
function judgedCriteria({ source, scenario }: CheckInput): { readonly criterion: Criterion; readonly path: Path }[] {
  const places = (source.criteria ?? []).flatMap((each, place) => (isJudgedByName(each) ? [place] : []));
  return scenario.criteria.map((criterion, index) => ({ criterion, path: ['criteria', places[index]!] }));
}

function* names({ source, scenario, manifest, alerts, at }: CheckInput): Iterable<Problem> {
  const seen = new Set<string>();
  const faults = scenario.faults.map((fault) => fault.name);
  for (const [index, { alert, during, outside }] of (source.criteria ?? []).entries()) {
    if (alert !== OTHERS && !alerts.has(alert)) {
      yield at.problem(
        ['criteria', index, 'alert'],
        `unknown alert "${alert}": neither ${manifest.name} nor the shared rules have it${suggestion(alert, alerts.keys())}`,
      );
    }
    if (during !== undefined && !faults.includes(during)) {
      const hint = suggestion(during, faults);
      yield at.problem(['criteria', index, 'during'], `the scenario has no fault "${during}"${hint}`);
    }
    if (outside !== undefined && outside !== 'faults' && !faults.includes(outside)) {
      const hint = suggestion(outside, ['faults', ...faults]);
      yield at.problem(
        ['criteria', index, 'outside'],
        `\`outside\` is "${outside}": expected faults, or the name of one${hint}`,
      );
    }
    const key = `${alert} ${during ?? ''}`;
    if (seen.has(key)) yield at.problem(['criteria', index], `${alert} already has a criterion: remove one of the two`);
    seen.add(key);
  }
}

function* others({ source, at }: CheckInput): Iterable<Problem> {
  for (const [index, { alert, ...rest }] of (source.criteria ?? []).entries()) {
    const isPossible =
      rest.expect !== 'firing' && !('during' in rest || 'within' in rest) && typeof rest.stretch !== 'number';
    if (alert === OTHERS && !isPossible)
      yield at.problem(
        ['criteria', index],
        '`others` can have `expect: silent`, with or without `outside: faults` and `stretch: auto`, or `not_judged`',
      );
  }
}

function* windows(input: CheckInput): Iterable<Problem> {
  const { scenario, at } = input;
  for (const { criterion, path } of judgedCriteria(input)) {
    const { expect, during, outside, withinMs } = criterion;
    if (outside !== undefined && expect === 'firing') {
      yield at.problem(
        [...path, 'outside'],
        '`outside: faults` needs `expect: silent`; with `expect: firing`, use `during:`',
      );
    }
    if (outside !== undefined && during !== undefined) {
      yield at.problem([...path, 'outside'], '`outside` and `during` cannot be used together');
    }
    // In a scenario without faults the load makes the alert fire, so no `during` is needed.
    if (expect === 'firing' && during === undefined && scenario.faults.length > 0) {
      yield at.problem(path, '`expect: firing` needs `during:` with the name of the fault that makes the alert fire');
    }
    if (withinMs !== undefined && criterion.stretch === 'auto') {
      yield at.problem(
        [...path, 'within'],
        '`within` cannot be used with `stretch: auto`, which lets the fault last as long as the rule needs: set a numeric factor',
      );
    }
    if (withinMs !== undefined && expect !== 'firing') {
      yield at.problem([...path, 'within'], '`within` needs `expect: firing`');
    }
  }
}

const OBJECTIVE = 'gameday_objective_';
const UNIT_NAMES = ['seconds', 'ratio', 'per_second'] as const;
const UNITS: Readonly<Record<Objective['unit'], string>> = {
  seconds: 'a duration such as 50ms',
  ratio: 'a percentage such as 99.9%',
  per_second: 'a rate such as 100/s',
};

/**
 * Reports criteria whose rule needs an objective that the scenario lacks. Such a rule has no data, and could never
 * fire.
 */
function* objectives(input: CheckInput): Iterable<Problem> {
  const { scenario, alerts, at } = input;
  const exported = Object.entries(scenario.objectives).map(([name, objective]) => objectiveMetricName(name, objective));
  for (const { criterion, path } of judgedCriteria(input)) {
    for (const metric of alerts.get(criterion.alert)?.metrics ?? []) {
      if (!metric.startsWith(OBJECTIVE) || exported.includes(metric)) continue;
      const have =
        exported.length === 0 ? 'the scenario has no objectives' : `the objectives are ${exported.join(', ')}`;
      yield at.problem([...path, 'alert'], `${criterion.alert} needs ${metric}, but ${have}`);
    }
  }
}

/** Reports objectives that no rule reads, such as misspelt ones: they would decide nothing. */
function* objectiveNames({ source, scenario, alerts, at }: CheckInput): Iterable<Problem> {
  const read = [...alerts.values()].flatMap(({ metrics }) => metrics.filter((metric) => metric.startsWith(OBJECTIVE)));
  const known = new Map(
    read.flatMap((metric) => {
      const unit = UNIT_NAMES.find((each) => metric.endsWith(`_${each}`));
      return unit === undefined ? [] : [[metric.slice(OBJECTIVE.length, -unit.length - 1), unit] as const];
    }),
  );
  // The search for the capacity judges this one itself.
  known.getOrInsert('capacity', 'per_second');
  const severity = source.judgesOnlyNamed ? 'warning' : 'error';
  for (const [name, { unit }] of Object.entries(scenario.objectives)) {
    const expected = known.get(name);
    if (expected === unit) continue;
    const path = objectivePath(source, scenario.overlay, name);
    const text = (path[0] === 'ci' ? source.ci : source)?.objectives?.[name];
    yield expected === undefined
      ? at.problem(path, `no alert uses the objective "${name}"${suggestion(name, known.keys())}`, severity)
      : at.problem(path, `the objective "${name}" is ${text}: expected ${UNITS[expected]}`, severity);
  }
}

/** Reports rules whose series the system never exports, and rules that only a running Prometheus can evaluate. */
function* judgeable(input: CheckInput): Iterable<Problem> {
  for (const { criterion, path } of judgedCriteria(input)) {
    const alert = input.alerts.get(criterion.alert);
    if (alert === undefined) continue;
    const place = [...path, 'alert'];
    const reason = neverJudged(alert.metrics, input.manifest, alert.isOwn);
    if (reason !== undefined) yield input.at.problem(place, `${alert.name} can never be judged: ${reason}`);
    if (alert.unjudged !== undefined)
      yield input.at.problem(place, `${alert.name} will be inconclusive: ${alert.unjudged}`, 'warning');
  }
}

/** Reports faults that end before the `for` of the alert that they should fire has passed. */
function* faultLongEnough(input: CheckInput): Iterable<Problem> {
  const { scenario, source, alerts, at, evaluationIntervalMs, manifest } = input;
  const { intervalMs } = scrapeTimes(manifest.metrics);
  for (const criterion of scenario.criteria) {
    const alert = alerts.get(criterion.alert);
    const index = scenario.faults.findIndex((fault) => fault.name === criterion.during);
    const fault = scenario.faults[index];
    if (criterion.expect !== 'firing' || alert === undefined || fault === undefined) continue;
    const shownMs = Math.max(alert.forMs - alert.rangeMs, 0) + 2 * evaluationIntervalMs;
    if (criterion.stretch === 'auto') continue;
    const needed = lastingMs(shownMs, intervalMs) / (criterion.stretch ?? 1);
    if (fault.healAfterMs < needed) {
      yield at.problem(
        faultPath(source, scenario, index, 'heal_after'),
        `fault "${fault.name}" lasts ${durationLiteral(fault.healAfterMs)}${scaleNote(scenario)}: ${alert.name} needs at least ${durationLiteral(needed)} to fire`,
      );
    }
  }
}

/**
 * Warns of criteria that will be inconclusive. `silent` counts only if the rule could have fired, so its range, its
 * `for` and two evaluations must fit into the window.
 */
function* conclusive(input: CheckInput): Iterable<Problem> {
  const { scenario, alerts, at } = input;
  for (const { criterion, path } of judgedCriteria(input)) {
    const alert = alerts.get(criterion.alert);
    const lack = alert && lackOfTime(alert, criterion, input);
    if (lack) yield at.problem(path, `${alert.name} will be inconclusive${scaleNote(scenario)}: it ${lack}`, 'warning');
  }
}

/**
 * Returns the time that a rule lacks to fire, as in `needs 17s of run time, but has 8s`. Returns undefined if it has
 * enough.
 */
function lackOfTime(alert: AlertShape, criterion: Criterion, input: CheckInput): string | undefined {
  const { scenario, evaluationIntervalMs, manifest } = input;
  if (isAutomatic(criterion, alert.isOwn)) return stretchObstacle(alert, criterion, input);
  if (criterion.expect !== 'silent') return undefined;
  const noticedMs = noticeMs(evaluationIntervalMs, scrapeTimes(manifest.metrics).intervalMs);
  const factor = typeof criterion.stretch === 'number' ? criterion.stretch : 1;
  const span = (alert.rangeMs + alert.forMs + noticedMs) / factor;
  const window = longestWindow(scenario, criterion, span, judgedMs(input));
  if (window >= span) return undefined;
  const where = criterion.outside
    ? `outside ${criterion.outside === 'faults' ? 'the faults' : criterion.outside}`
    : criterion.during
      ? `during ${criterion.during}`
      : 'of run time';
  return `needs ${durationLiteral(span)} ${where}, but has ${durationLiteral(window)}`;
}

/**
 * Explains why none of the alerts can be judged, with the quickest one as the example. Returns undefined if one can be
 * judged, or none has a criterion.
 */
function whyNoneIsJudged(some: readonly AlertShape[], input: CheckInput): string | undefined {
  const { scenario, manifest } = input;
  // Without a duration, the load lasts as long as the system takes.
  if (scenario.load.durationMs === 0) return undefined;
  const criteria = Map.groupBy(withOthers(scenario, input.alerts.keys()).criteria, ({ alert }) => alert);
  const quickestFirst = some.toSorted((a, b) => a.forMs + a.rangeMs - b.forMs - b.rangeMs);
  const obstacles = quickestFirst.flatMap((alert) =>
    (criteria.get(alert.name) ?? []).map((criterion) => {
      const never = alert.unjudged ?? neverJudged(alert.metrics, manifest, alert.isOwn);
      const lack = lackOfTime(alert, criterion, input);
      return never === undefined ? lack && `${alert.name} ${lack}` : `${alert.name}: ${never}`;
    }),
  );
  return obstacles.includes(undefined) ? undefined : obstacles[0];
}

/**
 * Warns if none of the system's own alerts can be judged. If it has any, a run passes only if one of them could have
 * fired.
 */
function* ownAlerts(input: CheckInput): Iterable<Problem> {
  const { scenario, alerts, at } = input;
  const own = [...alerts.values()].filter(({ isOwn }) => isOwn);
  const why = whyNoneIsJudged(own, input);
  if (why === undefined) return;
  const message = `the run will be inconclusive${scaleNote(scenario)}: none of the system's own alerts can be judged (${why})`;
  yield at.problem(['load'], message, 'warning');
}

/** The objectives that are judged by the counts of k6 and the orchestrator if no alert can judge them. */
const COUNTED = /^(availability|recovery|(write|read)_p\d{2,3})$/;

function* judgedObjectives(input: CheckInput): Iterable<Problem> {
  const { scenario, alerts, at } = input;
  const waived = (scenario.notJudged ?? []).map(({ alert }) => alert);
  for (const [name, objective] of Object.entries(scenario.objectives)) {
    const metric = objectiveMetricName(name, objective);
    const readers = [...alerts.values()].filter(({ metrics }) => metrics.includes(metric));
    if (COUNTED.test(name) || readers.length === 0 || readers.some((alert) => waived.includes(alert.name))) continue;
    const isAsked =
      !input.source.judgesOnlyNamed || scenario.criteria.some(({ alert }) => readers.includes(alerts.get(alert)!));
    const why = isAsked ? whyNoneIsJudged(readers, input) : `${readers[0]!.name} has no criterion`;
    if (why === undefined) continue;
    const message = `the run will be inconclusive${scaleNote(scenario)}: the objective "${name}" cannot be judged (${why})`;
    yield at.problem(['objectives', name], message, 'warning');
  }
}

/** Returns the time from the start of the load to the last moment that rules are evaluated for. */
function judgedMs({ scenario: { load, settleMs, simulator }, manifest }: CheckInput): number {
  if (simulator !== undefined) return load.durationMs + settleMs;
  return load.durationMs + Math.max(settleMs, RESULTS_SEEN_MS + scrapeTimes(manifest.metrics).lateMs) - QUERY_OFFSET_MS;
}

/** Returns the length in milliseconds of the longest window in which the criterion is judged. */
function longestWindow(scenario: Scenario, criterion: Criterion, spanMs: number, end: number): number {
  const fault = scenario.faults.find((candidate) => candidate.name === criterion.during);
  if (fault !== undefined) return Math.min(fault.healAfterMs + spanMs, end - fault.atMs);
  if (criterion.outside === undefined) return end;
  const gaps = [];
  let from = 0;
  const excused = scenario.faults.filter((each) => isExcused(criterion.outside, each));
  const windows = excused.flatMap((each) => excusingWindows(each, criterion.outside!));
  for (const { atMs, healAfterMs } of windows.sort((a, b) => a.atMs - b.atMs)) {
    gaps.push(atMs - from);
    from = Math.max(from, atMs + healAfterMs + spanMs);
  }
  return Math.max(0, ...gaps, end - from);
}

function scaleNote(scenario: Scenario): string {
  return scenario.timeScale === 1 ? '' : ` at --time-scale ${scenario.timeScale}`;
}

/** How long a fault must last to be visible for `shownMs`. Each scrape shows it until the next one. */
function lastingMs(shownMs: number, scrapeIntervalMs: number): number {
  return scrapeIntervalMs <= SCRAPE_MS ? shownMs : Math.ceil(shownMs / scrapeIntervalMs) * scrapeIntervalMs;
}

/** The checks of `depends_on_speed`, in rules and in criteria. */
function* speedDeclarations({ source, alerts, at }: CheckInput): Iterable<Problem> {
  for (const { name, declaredSpeeds = [] } of alerts.values()) {
    const unknown = declaredSpeeds.find((declared) => !SPEED_DEPENDENCES.some((known) => known === declared));
    if (unknown !== undefined)
      yield at.problem(
        ['system'],
        `the rule ${name} has the annotation \`depends_on_speed: ${unknown}\`: expected ${SPEED_DEPENDENCES.join(' or ')}`,
      );
  }
  for (const [index, { alert, depends_on_speed: declared }] of (source.criteria ?? []).entries()) {
    if (declared === undefined) continue;
    const path = ['criteria', index, 'depends_on_speed'];
    if (alert === OTHERS) yield at.problem(path, '`others` takes no `depends_on_speed`: name each alert');
    else if (declared !== 'never' && alerts.get(alert)?.isNeverExcused)
      yield at.problem(path, `a slow machine never excuses ${alert}: remove \`depends_on_speed\``);
  }
}
