/**
 * Evidence that each objective was judged: by an alert that compares with it or, failing that, by the counts of k6 and
 * the orchestrator.
 */

import { counted, grouped } from '../../../basics/counted.ts';
import { listText } from '../../../basics/list_text.ts';
import { formatDuration } from '../../model/duration.ts';
import { absoluteObjective } from '../../model/fault_objectives.ts';
import { injectionName } from '../../model/record.ts';
import { slowestRecovery } from '../../model/recovery.ts';
import { LATENCY_OBJECTIVE, type Objective, percent } from '../../model/scenario.ts';
import { shedInSpikes } from '../../model/timeline/shed.ts';
import { operationsOf, totalOf, usesLibrary } from '../../programs/k6/summary.ts';
import { capacityObjective } from '../capacity/findings.ts';
import type { Period } from '../traffic.ts';
import {
  alertsOnObjective,
  type EvidenceInput,
  isWaived,
  type Load,
  failed as missed,
  missing,
  type RawFinding,
  shown,
  wasJudged,
} from './inputs.ts';
import { nodeResponses, served, sum } from './requests.ts';

export function objectiveFindings(input: EvidenceInput): RawFinding[] {
  return Object.entries(input.record.scenario.objectives).flatMap(([name, objective]) =>
    [judged(name, objective, input)].flat().map((finding) => ({ ...finding, kind: 'objective', subject: name })),
  );
}

function judged(name: string, objective: Objective, input: EvidenceInput): RawFinding | RawFinding[] {
  // The run ended before any rule was read, so it is unknown which alerts compare with the objectives.
  if (input.alerts.length === 0 && input.load === null) {
    const counts = byCounts(name, objective, input);
    const unjudged = missing('the objectives were not judged: the run ended too early');
    return counts?.result === 'fail' ? [counts, unjudged] : unjudged;
  }
  const periods = name === 'availability' ? input.load?.traffic.periods : undefined;
  if (periods !== undefined) return periods.map(availabilityIn);
  const names = alertsOnObjective(input, name).map((alert) => alert.name);
  const judges = names.filter((alert) => wasJudged(input, alert));
  if (judges.length > 0) return shown(`objective ${name}, checked by ${listText(judges)}`);
  // The alert may have fired, and its own reason already says why that is unknown.
  if (input.results.some(({ alert, couldFire }) => names.includes(alert) && couldFire !== false)) return [];
  const waived = names.filter((alert) => isWaived(input, alert));
  if (waived.length > 0)
    return shown(`${name} is not judged: the scenario marks ${listText(waived)} as \`not_judged\``);
  return byCounts(name, objective, input) ?? missing(`the objective "${name}" was not judged: ${why(names, input)}`);
}

/** Names the limits of the objectives that faults state as multiples. Without a healthy value there was no limit. */
export function relativeFindings({ record: { scenario, healthy } }: EvidenceInput): RawFinding[] {
  return Object.keys(scenario.healthyMeasures ?? {}).map((name) => {
    const seconds = healthy?.[name];
    if (seconds === undefined)
      return missing(
        `the objective "${name}" was not judged during faults: its value before the first fault is unknown; run on real nodes, and let the load run longer before that fault`,
      );
    const limits = scenario.faults
      .flatMap(({ objectives }) => objectives?.[name] ?? [])
      .map((objective) => formatDuration(1000 * absoluteObjective(objective, seconds)!.value));
    const before = `${name} was ${formatDuration(1000 * seconds)} before the first fault`;
    return shown(`${before}, and faults were allowed ${listText([...new Set(limits)])}`);
  });
}

function why(readers: readonly string[], { results }: EvidenceInput): string {
  if (readers.length === 0) return 'no alert uses it; remove it, or correct its name';
  const asked = results.find(({ alert }) => readers.includes(alert));
  if (asked === undefined) return `give ${listText(readers)} a criterion`;
  return `${asked.alert}: ${asked.reason}; fix that, or remove the objective`;
}

/** Judges an objective directly from counts and times; undefined if there are none. */
function byCounts(name: string, { value, unit }: Objective, input: EvidenceInput): RawFinding | undefined {
  if (name === 'capacity' && unit === 'per_second') return capacityObjective(value, input);
  if (name === 'recovery') return recovery(value * 1000, input);
  if (input.load === null) return undefined;
  if (name === 'availability') return availability(value, input, input.load);
  return LATENCY_OBJECTIVE.test(name) ? latency(name, value, input, input.load) : undefined;
}

function recovery(limitMs: number, { record }: EvidenceInput): RawFinding | undefined {
  if (record.scenario.faults.length === 0) return shown('recovery: there was no fault to recover from');
  const slowest = slowestRecovery(record.faults);
  if (slowest === undefined || (!slowest.isOver && slowest.judgedMs <= limitMs)) return undefined;
  const took = `the recovery from "${injectionName(slowest.fault)}" took ${formatDuration(slowest.judgedMs)}`;
  if (slowest.judgedMs <= limitMs) return shown(`${took}, within the objective`);
  return missed(`${took}, but the objective is ${formatDuration(limitMs)}`, { metric: 'gameday_recovering_seconds' });
}

/** Judges `availability` over the whole load, faults included. What was shed in a spike is left out. */
function availability(wanted: number, input: EvidenceInput, load: Load): RawFinding | undefined {
  const hasLibrary = usesLibrary(load.summary);
  const totals = hasLibrary ? { ...operationsOf(load.summary), unclear: 0 } : requestTotals(input, load);
  const { timeline } = load.traffic;
  const shed = Math.min(totals.failed, timeline ? shedInSpikes(input.record, timeline) : 0);
  const [all, failed, unclear] = [totals.all - shed, totals.failed - shed, totals.unclear];
  if (all === 0) return undefined;
  const budget = (1 - wanted) * all + 1e-9;
  const share = servedShare(all, failed);
  const besides = shed === 0 ? '' : `, besides ${grouped(shed)} that were shed in a spike`;
  const counts = `${grouped(failed)} of ${counted(all, hasLibrary ? 'operation' : 'request')} failed${besides}`;
  if (failed > budget && failed - unclear <= budget)
    return missing(
      `the objective "availability" was not judged: ${counted(unclear, 'iteration')} ended early without a failed request, more than the objective allows to fail; fix the script's error, or turn it into a check`,
    );
  if (failed > budget) {
    const text = `the availability was ${share}, but the objective is ${percent(wanted)}: ${counts}`;
    return { ...missed(text, { metric: 'operations{outcome:failed}' }), count: failed };
  }
  const dropped = totalOf(load.summary, 'dropped_iterations');
  if (failed + dropped > budget + (1 - wanted) * dropped)
    return missing(
      `the objective "availability" was not judged: k6 dropped ${counted(dropped, 'iteration')}, more than the objective allows to fail; give the script more virtual users`,
    );
  return shown(`availability measured by k6: ${share} (${counts})`);
}

/** Rounded down, so that a missed objective never looks met. */
function servedShare(all: number, failed: number): string {
  return percent(Math.floor((1e4 * (all - failed)) / all) / 1e4);
}

function availabilityIn({ fault, span, wanted, all, failed }: Period): RawFinding {
  const when = fault === undefined ? 'outside the faults that have their own objective' : `during "${fault}"`;
  if (all === 0)
    return missing(
      `the objective "availability" was not judged ${when}: Gameday's k6 library counted no operations in that time`,
    );
  const share = servedShare(all, failed);
  const counts = `${grouped(failed)} of ${counted(all, 'operation')} failed`;
  if (failed <= (1 - wanted) * all + 1e-9) return shown(`availability ${when} measured by k6: ${share} (${counts})`);
  const text = `the availability ${when} was ${share}, but the objective is ${percent(wanted)}: ${counts}`;
  return { ...missed(text, { metric: 'operations', span }), count: failed };
}

/** `unclear` are those of the failures that may be a mistake in the script. */
function requestTotals({ record }: EvidenceInput, { summary, traffic, thrown }: Load) {
  const rows = nodeResponses(record, traffic);
  if (rows.length === 0) return { all: 0, failed: 0, unclear: 0 };
  const failed = sum(rows) - sum(served(rows));
  // The summary is exact, unlike the pushed series. The "passes" of `http_req_failed` are the failed requests.
  const http = [...traffic.requests.filter(({ protocol }) => protocol === 'HTTP'), ...traffic.outsideLoad];
  const unpushed = Math.max(0, totalOf(summary, 'http_req_failed', 'passes') - (sum(http) - sum(served(http))));
  // A gRPC client that cannot connect throws, and k6 counts no call. It counts every HTTP request that fails.
  const unexplained = Math.max(0, thrown - failed - unpushed);
  const unclear = rows.every(({ protocol }) => protocol === 'HTTP') ? unexplained : 0;
  return { all: sum(rows) + unpushed + unexplained, failed: failed + unpushed + unexplained, unclear };
}

function latency(name: string, seconds: number, { record }: EvidenceInput, load: Load): RawFinding | undefined {
  const [, operation, digits = ''] = LATENCY_OBJECTIVE.exec(name)!;
  const { timed = 0, inTime = 0 } = load.traffic.latencies[name] ?? {};
  if (timed === 0) return undefined;
  if (load.summary.thresholds.some(({ metric }) => metric === `operation_duration{operation:${operation}}`))
    return shown(`objective ${name}, checked by a k6 threshold`);
  const request = operation === 'read' ? 'GET or HEAD request' : 'write request';
  const what = counted(timed, usesLibrary(load.summary) ? operation! : request);
  const when = record.faults.length > 0 ? ' outside the faults' : '';
  const late = `${timed - inTime} of ${what}${when} took longer than ${formatDuration(seconds * 1000)}`;
  // p999 is the 99.9th percentile.
  if (inTime >= timed * Number(`0.${digits}`)) return shown(`${name} measured by k6: ${late}`);
  return missed(`the objective "${name}" was missed: ${late}`, { metric: 'operation_duration', seconds });
}
