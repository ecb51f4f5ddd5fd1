/** Derives the scenario of one row, which is one fault on one dependency, from the scenario that has the load. */

import { stringify } from 'yaml';
import type { ScenarioSource } from '../inputs/scenario/document.ts';
import { CALM_MS } from '../model/clients.ts';
import { parseDuration } from '../model/duration.ts';
import { OTHERS } from '../model/other_alerts.ts';
import { durationLiteral } from '../model/units.ts';

/** `pause` comes first: no client that uses a service can miss it, so it shows whether the load does. */
export const BREAKS = ['pause', 'kill', 'slow', 'failover'] as const;
export type Break = (typeof BREAKS)[number];

/** What each fault makes of a service, for sentences. */
export const STATES: Readonly<Record<Break, string>> = {
  pause: 'paused',
  kill: 'down',
  slow: 'slow',
  failover: 'moved',
};

export interface Attempt {
  readonly service: string;
  readonly fault: Break;
  /** How long the fault lasted in the run that counts; absent if it was not run. */
  readonly faultMs?: number;
  /** Set if that run had the containers and the data of the run before it. */
  readonly isOnKeptStack?: true;
  /** The id of an earlier run of this row on a kept stack. It did not pass, so the row was decided on a new stack. */
  readonly runOnKeptStack?: string;
}

const BEFORE_MS = 7000;
/** Packets are delayed in both directions, so a round trip takes half a second longer. */
const DELAY = '250ms';
const RECOVERY_MS_MIN = 30_000;
/** A client that doubles its pauses may wait as long after the heal as the fault has lasted. It then gets this much time. */
const RECONNECT_MS = 15_000;
/** A backend takes time to inject and to heal. */
const SLACK_MS = 8000;
/** The most that a row takes besides its fault if the service comes back at once, with an ordinary start of its members. */
export const ROW_MS = 35_000;

export function rowName({ service, fault }: Attempt): string {
  return `${service.toLowerCase().replaceAll(/[^a-z\d]+/g, '-')}-${fault}`;
}

export interface RowOptions {
  readonly faultMs: number;
  /** The service as a scenario names it. */
  readonly target: string;
  /** Whether an earlier row has shown that the load uses the service. */
  readonly isUsed: boolean;
  readonly ci: boolean;
  /** The time that the service took for its first start, if an earlier row has shown it. */
  readonly startMs?: number | undefined;
  /** Whether the load goes on for all the time that the recovery may take. */
  readonly isPatient?: boolean;
}

/** @param base the scenario as it is written. Its faults, and the criteria and objectives that go with them, are left out. */
export function rowScenario(base: ScenarioSource, attempt: Attempt, options: RowOptions): string {
  const { target, isUsed, ci, isPatient, faultMs, startMs = 0 } = options;
  const { service, fault } = attempt;
  // A new start may take twice as long as the first.
  const restartMs = fault === 'kill' ? 1000 * Math.ceil((2 * startMs) / 1000) : 0;
  const recoveryMs = Math.max(RECOVERY_MS_MIN, Math.max(faultMs, restartMs) + RECONNECT_MS);
  const recovery = base.objectives?.recovery ?? durationLiteral(recoveryMs);
  const settle = isPatient ? recovery : (base.settle ?? durationLiteral(CALM_MS));
  const afterMs = parseDuration(recovery)! + Math.max(CALM_MS, parseDuration(settle)!);
  const durationMs = BEFORE_MS + faultMs + afterMs + SLACK_MS;
  const rate = (ci ? base.ci?.load?.rate : undefined) ?? base.load.rate;
  const strike = fault === 'slow' ? { latency: target, delay: DELAY } : { [fault]: target };
  const times = { at: durationLiteral(BEFORE_MS), heal_after: durationLiteral(faultMs) };
  const fields = {
    version: 2,
    id: `${base.system}-${rowName(attempt)}`.slice(-64).replace(/^-/, ''),
    title: `${service} is ${STATES[fault]} for ${times.heal_after}`,
    system: base.system,
    nodes: (ci ? base.ci?.nodes : undefined) ?? base.nodes,
    host_nodes: base.host_nodes,
    backing: base.backing,
    groups: base.groups,
    parameters: base.parameters,
    load: { ...base.load, rate, segment: undefined, duration: durationLiteral(durationMs) },
    faults: [{ name: rowName(attempt), ...strike, ...times }],
    judge: 'recovery',
    objectives: { recovery },
    settle,
    may_go_unnoticed: isUsed || undefined,
    may_exit: base.may_exit,
    may_idle: base.may_idle,
    criteria: [...leftOut(base), { alert: OTHERS, expect: 'silent', outside: 'faults', stretch: 'auto' }],
  };
  const flow = (value: unknown) => stringify(value, { collectionStyle: 'flow', lineWidth: 0 }).trim();
  const lines = Object.entries(fields).flatMap(([key, value]) => {
    if (value === undefined) return [];
    const isList = key === 'faults' || key === 'criteria';
    return isList ? [`${key}:`, ...(value as object[]).map((each) => `  - ${flow(each)}`)] : `${key}: ${flow(value)}`;
  });
  return `${lines.join('\n')}\n`;
}

/** Returns criteria for the alerts that may fire under this load without any fault. */
function leftOut({ criteria = [] }: ScenarioSource) {
  return criteria.flatMap(({ alert, expect, during, not_judged: reason }) => {
    if (alert === OTHERS) return [];
    if (expect === 'firing' && during === undefined) return { alert, not_judged: 'the load makes it fire' };
    return reason === undefined ? [] : { alert, not_judged: reason };
  });
}
