/**
 * Evidence that the load reached the nodes and was served. Rules are silent when a system gets no requests or serves
 * none, and such silence proves nothing.
 */

import { counted } from '../../../basics/counted.ts';
import { listText } from '../../../basics/list_text.ts';
import { formatDuration } from '../../model/duration.ts';
import { earlyEndText, wasLoadStopped } from '../../model/early_end.ts';
import { memberLabels, nodeLabel } from '../../model/members.ts';
import type { RunRecord } from '../../model/record.ts';
import type { LoadPlan } from '../../model/scenario.ts';
import { intersect, lengthOf } from '../../model/spans.ts';
import { operationsOf, totalOf, usesLibrary } from '../../programs/k6/summary.ts';
import { EXIT_CODE_THRESHOLDS, faultWindows, hasLoaded } from '../facts.ts';
import { thresholdsWithoutSamples } from '../thresholds.ts';
import { clientFindings } from './clients.ts';
import { exceptionFindings } from './exceptions.ts';
import { checksOfLoad, disturbedShare, failureFindings, loopFindings } from './failures.ts';
import { type EvidenceInput, isDrill, type Load, missing, type RawFinding, shown } from './inputs.ts';
import { peakFindings } from './peak.ts';
import { receivedFindings } from './received.ts';
import { addressFindings, placesText, requestFindings, unpushed } from './requests.ts';

/** For each kind of stream, k6's metrics of opened streams, sent messages and received messages. */
const STREAMS = [
  ['WebSocket', 'ws_sessions', 'ws_msgs_sent', 'ws_msgs_received'],
  ['gRPC stream', 'grpc_streams', 'grpc_streams_msgs_sent', 'grpc_streams_msgs_received'],
] as const;

/** The share by which the load may differ from the plan, to allow for the ends of ramps and the last operations. */
const DIFFERENCE_MAX = 0.2;
/** The load may appear shorter than planned by this time plus this share, because its start is found by polling k6. */
const SHORTER_MS_MAX = 1000;
const SHORTER_MAX = 0.1;

export function loadFindings(input: EvidenceInput): RawFinding[] {
  const { record, load } = input;
  if (record.observed !== undefined)
    return [shown('no load was generated: a running system was judged by its own metrics')];
  if (load === null) return [missing(whyUnknown(record))];
  return [
    ...(usesLibrary(load.summary) ? operationFindings(record, load) : plainFindings(record, load)),
    ...receivedFindings(record, load.traffic),
    ...peakFindings(record, load),
    ...exceptionFindings(load),
    ...loopFindings(load),
    ...(record.scenario.load.endsAtRecovery ? clientFindings(input) : wholeLoadFindings(input, load)),
  ];
}

/** Findings for a load that runs to its planned end, with its thresholds. */
function wholeLoadFindings(input: EvidenceInput, load: Load): RawFinding[] {
  return [
    ...failureFindings(input, load),
    ...thresholdsWithoutSamples(load.summary).map((threshold) =>
      missing(
        `k6 had no samples for the threshold ${threshold}: correct its tags, or let the script add to the metric`,
      ),
    ),
    ...difference(load, input.record).map(missing),
  ];
}

function whyUnknown(record: RunRecord): string {
  const { load, interrupted } = record;
  if (load === null) return 'the load never started';
  if (load.exitCode === undefined) return 'the load did not run to completion';
  if (!hasLoaded(record)) return `k6 could not run the load (exit code ${load.exitCode}): see ${load.logPath}`;
  if (interrupted !== undefined) return 'the load was not counted, since the run was interrupted';
  return 'k6 left no summary, so the load cannot be verified';
}

/**
 * Findings for a script that uses Gameday's k6 library. Addresses are checked too: the library takes them from the run,
 * but a user's client may ignore them.
 */
function operationFindings(record: RunRecord, { summary, traffic }: Load): RawFinding[] {
  const { all, failed } = operationsOf(summary);
  const astray = addressFindings(record, traffic);
  if (failed === all)
    return [...astray, missing(`none of the ${all} operations of the load succeeded, so nothing was tested`)];
  if (astray.some(({ result }) => result !== 'pass')) return astray;
  const labels = memberLabels(record);
  const places = placesText(
    [...traffic.attempts]
      .filter(([node, count]) => node !== '' && !(record.shards && (record.shards.routes || count === 0)))
      .map(([node, count]) => [nodeLabel(node, labels), count] as const),
  );
  const outcome = failed === 0 ? 'all' : (all - failed).toLocaleString('en');
  const attempts = places === '' ? '' : `; their requests went to ${places}`;
  return [shown(`${counted(all, 'operation')}: ${outcome} served${attempts}`), ...readerFindings(record), ...astray];
}

/** Says why the checkers count more than the load. */
function readerFindings({ checkers }: RunRecord): RawFinding[] {
  const { readers = 0, finalReads = 0 } = checkers?.history?.besideLoad ?? {};
  const parts = [
    readers > 0 ? `${counted(readers, 'read')} by the reader at each node` : [],
    finalReads > 0 ? counted(finalReads, 'final read') : [],
  ].flat();
  return parts.length === 0 ? [] : [shown(`the checkers also judged ${listText(parts)}`)];
}

function plainFindings(record: RunRecord, load: Load): RawFinding[] {
  const checks = checksOfLoad(load.summary);
  const passed = checks.reduce((total, { passes }) => total + passes, 0);
  const made = checks.reduce((total, { fails }) => total + fails, passed);
  const checkFindings = made === 0 ? [] : [shown(`${passed.toLocaleString('en')} of ${counted(made, 'check')} passed`)];
  if (load.traffic.requests.length > 0)
    return [...requestFindings(record, load), ...streamFindings(load), ...checkFindings];
  const lost = unpushed(load);
  return lost.length > 0 ? lost : [otherProtocolFinding(record, load, passed), ...checkFindings];
}

/**
 * The finding for a protocol whose requests k6 does not count, such as that of Redis. The only evidence is k6's
 * connections and the script's checks.
 */
function otherProtocolFinding(record: RunRecord, { summary }: Load, checksPassed: number): RawFinding {
  const nodes = (record.load!.connectedNodes ?? []).map((index) => nodeLabel(index, memberLabels(record)));
  const iterations = counted(totalOf(summary, 'iterations'), 'iteration');
  const none = `the ${iterations} made no HTTP request, gRPC call or WebSocket connection`;
  if (nodes.length === 0) return missing(`${none}, and k6 was not seen connected to a node, so nothing was tested`);
  if (checksPassed === 0) return missing(`${none}, and no check passed: only checks can show that the nodes responded`);
  return shown(`${iterations} in a protocol that k6 does not count, connected to ${listText(nodes)}`);
}

/** The share of the load's duration in which faults were in force. Faults excuse iterations dropped in that time. */
function disturbedTime(record: RunRecord): number {
  const { from, to = from } = record.load!;
  const disturbed = intersect([{ from, to }], faultWindows(record, to)).reduce((sum, span) => sum + lengthOf(span), 0);
  return disturbed / Math.max(1, to - from);
}

function difference({ summary }: Load, record: RunRecord): string[] {
  if (wasLoadStopped(record)) return [earlyEndText(record)!];
  const { exitCode, from, to = from, endedEarlyAt } = record.load!;
  if (endedEarlyAt !== undefined) return [];
  // k6 drops an iteration when all its clients are busy.
  const dropped = totalOf(summary, 'dropped_iterations');
  const isOwn = record.scenario.load.own !== undefined;
  // A closed loop has no planned number of operations, since its clients wait for answers.
  const isLoop = record.scenario.load.clients !== undefined;
  // k6's own count includes a workload's readers.
  const iterations = totalOf(summary, record.scenario.load.workload === undefined ? 'iterations' : 'iterations_ended');
  const planned = isOwn || isLoop ? iterations + dropped : record.load!.planned;
  if (planned === undefined) return [];
  const planner = isOwn ? 'the script' : 'the scenario';
  const isJudged = isDrill(record) || summary.thresholds.some(({ metric }) => metric.startsWith('dropped_iterations'));
  const explained = isJudged ? dropped : planned * disturbedTime(record);
  const begun = iterations + Math.round(Math.min(dropped, explained));
  const wantedMs = shortestMs(record.scenario.load);
  const texts: string[] = [];
  if (Math.abs(begun - planned) > planned * DIFFERENCE_MAX + 1)
    texts.push(`the load had ${begun} iterations, but ${planner} plans ${planned}`);
  else if (to - from < wantedMs * (1 - SHORTER_MAX) - SHORTER_MS_MAX)
    texts.push(`the load lasted ${formatDuration(to - from)}, but ${planner} plans ${formatDuration(wantedMs)}`);
  let why = isOwn
    ? "see k6's log"
    : "take the script's options from `loadOptions`, or remove `rate` to keep the script's own options";
  if (exitCode === EXIT_CODE_THRESHOLDS && begun <= planned) why = 'a threshold with `abortOnFail` ended it early';
  else if (dropped > explained) why = `k6 dropped ${dropped}, since all its virtual users were waiting for responses`;
  else if (begun === 0)
    why = 'k6 interrupted all iterations at the end, so make them finish within the duration and `gracefulStop`';
  return texts.map((text) => `${text}: ${why}`);
}

/** The shortest valid duration of the load. With a fixed number of operations, the last one starts before the end. */
function shortestMs({ durationMs, closed }: LoadPlan): number {
  return closed === undefined ? durationMs : durationMs * (1 - 1 / closed.count);
}

/**
 * Checks that streams were answered, since a server may accept one and do nothing else. Outside faults, at least half
 * of the streams on which something was sent need an answer.
 */
function streamFindings(load: Load): RawFinding[] {
  const { summary } = load;
  return STREAMS.flatMap(([what, openedMetric, sentMetric, receivedMetric]) => {
    const opened = totalOf(summary, openedMetric);
    const sent = totalOf(summary, sentMetric);
    const received = totalOf(summary, receivedMetric);
    if (sent + received === 0) return [];
    const counts = `${what} messages, as k6 counts them: ${sent} sent, ${received} received`;
    const isOneWay = summary.thresholds.some(({ metric }) => metric.startsWith(sentMetric));
    const due = (Math.min(opened, sent) * (1 - disturbedShare(load))) / 2;
    if (isOneWay || (received > 0 && received >= due)) return [shown(counts)];
    return [
      missing(
        `${counts}; make the script wait for replies or, if none are expected, give it a threshold on \`${sentMetric}\``,
      ),
    ];
  });
}
