/** Objectives that hold during one fault: the criteria that they add to a scenario, and their checks. */

import type { Problem } from '../../model/problems.ts';
import {
  type Criterion,
  type FaultPlan,
  type HealthyMeasure,
  objectiveMetricName,
  type Scenario,
} from '../../model/scenario.ts';
import { noticeMs, scrapeTimes } from '../../model/scrape_times.ts';
import { durationLiteral } from '../../model/units.ts';
import { faultPath } from './check_faults.ts';
import type { AlertShape, Check, CheckInput } from './check_input.ts';
import { injectionWindows } from './fault_times.ts';

type Alerts = CheckInput['alerts'];

export const FAULT_OBJECTIVE_CHECKS: readonly Check[] = [values, overlaps, lengths, errorBudget, healthyPhase];

/** Adds a criterion for each fault and each alert that reads one of its objectives, so that every fault is judged separately. */
export function withFaultObjectives(scenario: Scenario, alerts: Alerts): Scenario {
  const names = new Set(scenario.faults.flatMap(({ objectives = {} }) => Object.keys(objectives)));
  if (names.size === 0) return scenario;
  const added = scenario.faults.flatMap((fault) =>
    judgingAlerts(scenario, fault, alerts)
      .filter(({ name }) => !scenario.criteria.some(({ alert, during }) => alert === name && during === fault.name))
      .map(({ name }): Criterion => ({ alert: name, expect: 'silent', during: fault.name })),
  );
  const lookBackMs = [...names].map((name) => {
    const reactions = alertsReading(scenario, name, alerts).map(({ rangeMs, forMs }) => rangeMs + forMs);
    // An operation may fail as late as its deadline.
    return [name, Math.max(0, ...reactions) + (name === 'availability' ? scenario.load.deadlineMs : 0)];
  });
  const measures = relativeNames(scenario).flatMap((name) => {
    const measure = healthyMeasure(scenario, name, alerts);
    return measure === undefined ? [] : [[name, measure] as const];
  });
  return {
    ...scenario,
    criteria: [...scenario.criteria, ...added],
    lookBackMs: Object.fromEntries(lookBackMs),
    ...(measures.length > 0 && { healthyMeasures: Object.fromEntries(measures) }),
  };
}

/** Returns the objectives that a fault states as a multiple of the healthy value. */
function relativeNames({ objectives, faults }: Scenario): string[] {
  return Object.keys(objectives).filter((name) =>
    faults.some((fault) => fault.objectives?.[name]?.timesHealthy !== undefined),
  );
}

function healthyMeasure(scenario: Scenario, name: string, alerts: Alerts): HealthyMeasure | undefined {
  for (const { valueAbove, rangeMs } of alertsReading(scenario, name, alerts)) {
    const expr = valueAbove?.(objectiveMetricName(name, scenario.objectives[name]!));
    if (expr !== undefined) return { expr, rangeMs };
  }
  return undefined;
}

function* healthyPhase({ scenario, source, alerts, at }: CheckInput): Iterable<Problem> {
  const starts = scenario.faults.map(({ atMs }) => atMs);
  const firstMs = Math.min(...starts);
  for (const name of relativeNames(scenario)) {
    const measure = healthyMeasure(scenario, name, alerts);
    const metric = objectiveMetricName(name, scenario.objectives[name]!);
    if (measure === undefined)
      yield at.problem(['objectives', name], `a multiple of "${name}" needs an alert of the form \`… > ${metric}\``);
    else if (firstMs < measure.rangeMs)
      yield at.problem(
        faultPath(source, scenario, starts.indexOf(firstMs), 'at'),
        `measuring the healthy "${name}" takes ${durationLiteral(measure.rangeMs)}: inject the first fault later`,
      );
  }
}

function alertsReading({ objectives }: Scenario, name: string, alerts: Alerts): AlertShape[] {
  const objective = objectives[name];
  if (objective === undefined) return [];
  return [...alerts.values()].filter(({ metrics }) => metrics.includes(objectiveMetricName(name, objective)));
}

/**
 * Returns the alerts that judge a fault's objectives. Availability is left to k6's counts: its alerts need 1,000
 * operations, or cover the whole load.
 */
function judgingAlerts(scenario: Scenario, { objectives = {} }: FaultPlan, alerts: Alerts): AlertShape[] {
  const names = Object.keys(objectives).filter((name) => name !== 'availability' && objectives[name] !== null);
  const readers = new Set(names.flatMap((name) => alertsReading(scenario, name, alerts)));
  return [...readers].filter(({ name }) => !scenario.notJudged?.some(({ alert }) => alert === name));
}

function* values({ scenario, alerts, at }: CheckInput): Iterable<Problem> {
  for (const [index, fault] of scenario.faults.entries()) {
    for (const [name, objective] of Object.entries(fault.objectives ?? {})) {
      const path = ['faults', index, 'objectives', name];
      const usual = scenario.objectives[name];
      if (name === 'recovery')
        yield at.problem(path, '`recovery` is the same for all faults: set it under `objectives`');
      else if (usual === undefined)
        yield at.problem(
          path,
          `the scenario has no objective "${name}": set its value outside the faults under \`objectives\``,
        );
      else if (objective === null) continue;
      else if (objective.unit !== usual.unit)
        yield at.problem(path, `objective "${name}" has a different unit from the scenario's`);
      else if (objective.value <= 0 && !objective.timesHealthy)
        yield at.problem(path, `objective "${name}" is 0: expected more than 0, or none`);
      else if (objective.unit === 'ratio' && objective.value > 1)
        yield at.problem(path, `objective "${name}" is more than 100%`);
      else if (
        name !== 'availability' &&
        judgingAlerts(scenario, { ...fault, objectives: { [name]: objective } }, alerts).length === 0
      )
        yield at.problem(path, `no judged alert uses the objective "${name}"`);
    }
  }
}

function* overlaps({ scenario: { faults }, at }: CheckInput): Iterable<Problem> {
  for (const [index, fault] of faults.entries()) {
    for (const [name, objective] of Object.entries(fault.objectives ?? {})) {
      const other = faults.slice(0, index).find((each) => {
        const stated = each.objectives?.[name];
        const isSame = stated?.value === objective?.value && stated?.timesHealthy === objective?.timesHealthy;
        return stated !== undefined && !isSame && overlap(each, fault);
      });
      if (other !== undefined)
        yield at.problem(
          ['faults', index, 'objectives', name],
          `fault "${other.name}" is active at the same time, with a different objective "${name}": only one can apply`,
        );
    }
  }
}

function overlap(one: FaultPlan, other: FaultPlan): boolean {
  return injectionWindows(one).some((a) =>
    injectionWindows(other).some((b) => a.atMs < b.atMs + b.healAfterMs && b.atMs < a.atMs + a.healAfterMs),
  );
}

function* lengths({ scenario, source, alerts, manifest, evaluationIntervalMs, at }: CheckInput): Iterable<Problem> {
  const noticedMs = noticeMs(evaluationIntervalMs, scrapeTimes(manifest.metrics).intervalMs);
  for (const [index, fault] of scenario.faults.entries()) {
    for (const { name, rangeMs, forMs } of judgingAlerts(scenario, fault, alerts)) {
      const neededMs = rangeMs + forMs + noticedMs;
      if (fault.healAfterMs < neededMs)
        yield at.problem(
          faultPath(source, scenario, index, 'heal_after'),
          `the run will be inconclusive: fault "${fault.name}" lasts ${durationLiteral(fault.healAfterMs)}, and ${name} needs ${durationLiteral(neededMs)} to judge its objective`,
          'warning',
        );
    }
  }
}

const BUDGET_ALERT = 'ErrorBudgetSpent';

function* errorBudget({ scenario, alerts, at }: CheckInput): Iterable<Problem> {
  const { objectives, faults, criteria, notJudged = [] } = scenario;
  if (!alerts.has(BUDGET_ALERT) || [...criteria, ...notJudged].some(({ alert }) => alert === BUDGET_ALERT)) return;
  const index = faults.findIndex((fault) => {
    const stated = fault.objectives?.availability;
    return stated !== undefined && (stated?.value ?? 0) < (objectives.availability?.value ?? 0);
  });
  if (index >= 0)
    yield at.problem(
      ['faults', index, 'objectives', 'availability'],
      `${BUDGET_ALERT} counts the whole load, including the failures that this fault allows: mark it \`not_judged\``,
      'warning',
    );
}
