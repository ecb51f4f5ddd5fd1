/** Derives the scenario of one row from the scenario that has the load. */

import { stringify } from 'yaml';
import { isCondition, objectivesOf } from '../inputs/scenario/capacity.ts';
import type { ScenarioSource } from '../inputs/scenario/document.ts';
import { CALM_MS } from '../model/clients.ts';
import { parseDuration } from '../model/duration.ts';
import { OTHERS } from '../model/other_alerts.ts';
import { durationLiteral } from '../model/units.ts';
import type { RowPlan } from './experiments.ts';
import { type Experiment, GROWTH_MS, ROWS, rowName, rowTitle } from './row_kinds.ts';

export interface Attempt extends Experiment {
  /** How long the fault lasted in the run that counts; absent if it was not run. */
  readonly faultMs?: number;
  /** Set if that run had the containers and the data of the run before it. */
  readonly isOnKeptStack?: true;
  /** The id of an earlier run of this row on a kept stack. It did not pass, so the row was decided on a new stack. */
  readonly runOnKeptStack?: string;
}

const BEFORE_MS = 7000;
const RECOVERY_MS_MIN = 30_000;
/** A client that doubles its pauses may wait as long after the heal as the fault has lasted. It then gets this much time. */
const RECONNECT_MS = 15_000;
/** A backend takes time to inject and to heal. */
const SLACK_MS = 8000;
/** The time that the steps of a restart or a deployment may take. The load ends sooner if they do. */
const STEPS_MS = 120_000;
/** Each pod may use up its grace period, and take a minute to start. */
const SUPERVISED_MS = 600_000;
/** A scenario with a longer load is a soak, and its row is cut to this. */
export const LOAD_MS_MAX = 120_000;
/** A leak that ends the service within this time fails its row. */
const TIME_TO_LIMIT = '24h';

export interface RowOptions {
  readonly faultMs: number;
  /** Whether an earlier row has shown that the load uses the service. */
  readonly isUsed: boolean;
  /** The time that the service took for its first start, if an earlier row has shown it. */
  readonly startMs?: number | undefined;
  /** Whether the load goes on for all the time that the recovery may take. */
  readonly isPatient?: boolean;
}

/** The scenario that has the load. */
export interface Base {
  /** As it is written. Its faults, and the criteria and objectives that go with them, are left out. */
  readonly source: ScenarioSource;
  readonly loadMs: number;
  readonly ci: boolean;
}

export function rowScenario({ source: written, loadMs, ci }: Base, row: RowPlan, options: RowOptions): string {
  const overlay = ci ? written.ci : undefined;
  const source = { ...written, settle: overlay?.settle ?? written.settle };
  const { durationMs, ...judgement } = row.strike ? ofFault(source, row, options) : ofLoad(source, row, loadMs, ci);
  const duration =
    durationMs === undefined ? (overlay?.load?.duration ?? source.load.duration) : durationLiteral(durationMs);
  const length = ROWS[row.fault].hasOwnLength ? '' : ` for ${durationLiteral(options.faultMs)}`;
  const fields = {
    version: 2,
    id: `${source.system}-${rowName(row)}`.slice(-64).replace(/^-/, ''),
    title: `${rowTitle(row)}${length}`,
    system: source.system,
    nodes: overlay?.nodes ?? source.nodes,
    host_nodes: source.host_nodes,
    backing: source.backing,
    groups: source.groups,
    parameters: source.parameters,
    // These belong to the scenario's own faults, or to its length.
    load: { ...source.load, ...overlay?.load, segment: undefined, ends_early: undefined, idle: undefined, duration },
    ...judgement,
    may_exit: source.may_exit,
    may_idle: source.may_idle,
  };
  const flow = (value: unknown) => stringify(value, { collectionStyle: 'flow', lineWidth: 0 }).trim();
  const lines = Object.entries(fields).flatMap(([key, value]) => {
    if (value === undefined) return [];
    return Array.isArray(value) && (key === 'faults' || key === 'criteria')
      ? [`${key}:`, ...value.map((each) => `  - ${flow(each)}`)]
      : `${key}: ${flow(value)}`;
  });
  return `${lines.join('\n')}\n`;
}

function ofFault(base: ScenarioSource, row: RowPlan, { isUsed, isPatient, faultMs, startMs = 0 }: RowOptions) {
  const { hasOwnLength, isSupervised, on, isAlsoOnTested } = ROWS[row.fault];
  // A new start may take twice as long as the first.
  const restartMs = row.strike!.kill ? 1000 * Math.ceil((2 * startMs) / 1000) : 0;
  const recoveryMs = Math.max(RECOVERY_MS_MIN, Math.max(faultMs, restartMs) + RECONNECT_MS);
  const recovery = base.objectives?.recovery ?? durationLiteral(recoveryMs);
  const settle = isPatient ? recovery : (base.settle ?? durationLiteral(CALM_MS));
  const afterMs = parseDuration(recovery)! + Math.max(CALM_MS, parseDuration(settle)!);
  const times = { at: durationLiteral(BEFORE_MS), heal_after: hasOwnLength ? undefined : durationLiteral(faultMs) };
  const stepsMs = isSupervised ? SUPERVISED_MS : STEPS_MS;
  return {
    durationMs: BEFORE_MS + (hasOwnLength ? stepsMs : faultMs) + afterMs + SLACK_MS,
    faults: [{ name: rowName(row), ...row.strike, ...times }],
    judge: 'recovery',
    objectives: { recovery },
    settle,
    may_go_unnoticed: isUsed || on !== 'dependency' || isAlsoOnTested || undefined,
    criteria: [...leftOut(base), { alert: OTHERS, expect: 'silent', outside: 'faults', stretch: 'auto' }],
  };
}

/** The plain load is judged as the team's scenario is, unless that has faults. */
function ofLoad(base: ScenarioSource, { fault }: RowPlan, loadMs: number, ci: boolean) {
  const { capacity = '1/s', ...stated } = objectivesOf(base, ci);
  const conditions = Object.fromEntries(Object.entries(stated).filter(([name]) => isCondition(name)));
  // With this objective, and no other work, a run searches for the capacity.
  if (fault === 'capacity') return { durationMs: undefined, objectives: { ...conditions, capacity } };
  const general = [...leftOut(base), { alert: OTHERS, expect: 'silent', stretch: 'auto' }];
  if (fault === 'growth') {
    const objectives = { time_to_limit: stated.time_to_limit ?? TIME_TO_LIMIT };
    return { durationMs: GROWTH_MS, objectives, criteria: general };
  }
  const hasFaults = (base.faults ?? []).length > 0;
  const objectives = hasFaults ? conditions : stated;
  return {
    durationMs: loadMs > LOAD_MS_MAX ? LOAD_MS_MAX : undefined,
    objectives: Object.keys(objectives).length > 0 ? objectives : undefined,
    settle: base.settle,
    criteria: hasFaults ? general : base.criteria,
  };
}

/** Returns criteria for the alerts that may fire under this load without any fault. */
function leftOut({ criteria = [] }: ScenarioSource) {
  return criteria.flatMap(({ alert, expect, during, not_judged: reason }) => {
    if (alert === OTHERS) return [];
    if (expect === 'firing' && during === undefined) return { alert, not_judged: 'the load makes it fire' };
    return reason === undefined ? [] : { alert, not_judged: reason };
  });
}
