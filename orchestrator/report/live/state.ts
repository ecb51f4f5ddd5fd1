/** Builds the texts of the live page: the headline, and the lists of alerts and faults. Pure. */

import { counted } from '../../../basics/counted.ts';
import type { Firing } from '../../model/firing.ts';
import { formatClock, formatOffset, formatSeconds } from '../../model/format.ts';
import { memberLabels, namesOfNodes } from '../../model/members.ts';
import { describeFaultRecord, type FaultRecord, injectionName, isInForce, type RunRecord } from '../../model/record.ts';
import { clientsText, recoveryOf, recoveryText } from '../../model/recovery.ts';
import type { Entry, Headline, LiveState, Tone } from '../../print/live_data.ts';
import { findingsSoFar } from '../../verdict/index.ts';
import { progressText } from '../input.ts';
import { type Readings, tilesOfReadings } from './readings.ts';
import type { Monitoring } from './subject.ts';

export interface StateInput {
  readonly now: number;
  /** Absent for a standing cluster. */
  readonly record?: RunRecord;
  readonly whereIsReport?: string | undefined;
  readonly faults: readonly FaultRecord[];
  /** Absent until Prometheus is watched. */
  readonly alerts?: Monitoring['alerts'];
  /** Whether Prometheus should answer. It does not before and after a run's load. */
  readonly isMonitored: boolean;
  readonly readings: Readings;
  /** The alerts that have a runbook. */
  readonly runbooks: ReadonlySet<string>;
}

/** A Prometheus that has not answered for this long counts as gone. */
const SILENT_MS_MAX = 4000;
/** The charts of a run up to this length show its planned end from the start. */
const SHORT_RUN_MS = 10 * 60_000;
const DAY_MS = 24 * 3_600_000;
const FAULTS_LISTED = 6;
const NODES_LISTED = 8;

export function liveState(input: StateInput): LiveState {
  const { now, record, alerts, isMonitored, readings } = input;
  const silentSince = isMonitored && alerts && now - alerts.answeredAt > SILENT_MS_MAX ? alerts.answeredAt : undefined;
  const notice =
    silentSince === undefined
      ? ''
      : `Prometheus has not answered since ${formatTime(input, silentSince)}. Alerts and charts are out of date.`;
  const headline = record === undefined ? clusterHeadline(input) : runHeadline(input, record);
  const isBlind = notice !== '' && (record === undefined || headline.tone !== 'bad');
  const hasCharts = isMonitored && notice === '';
  return {
    now,
    hasCharts,
    headline: isBlind ? noData(notice) : headline,
    notice: isBlind ? '' : notice,
    progress: record === undefined ? '' : progressText(record, now),
    adviceIfGone:
      record === undefined
        ? '"gameday status" shows whether the cluster is still up.'
        : `"gameday resume" continues a run that was killed. If it has ended: ${input.whereIsReport ?? '"gameday open" shows the report.'}`,
    whole: record === undefined ? { from: now - DAY_MS, to: now } : wholeRun(record, now),
    tiles: tilesOfReadings(readings).map((tile) => (hasCharts ? tile : { ...tile, value: '–', tone: 'plain' })),
    alerts: alertEntries(input),
    faults: [...incidentEntries(input), ...faultEntries(input)],
    growth: readings.growth ?? [],
  };
}

/** What the page shows if `liveState` fails. */
export function brokenState(now: number, error: string): LiveState {
  const what = 'This page cannot show the current state. Nothing else is affected.';
  return {
    now,
    headline: noData(what, error),
    hasCharts: false,
    notice: '',
    progress: '',
    adviceIfGone: '',
    tiles: [],
    alerts: [],
    faults: [],
    growth: [],
  };
}

function noData(what: string, details = ''): Headline {
  return { tone: 'unsure', symbol: '?', word: 'NO DATA', what, details };
}

function wholeRun({ load, scenario }: RunRecord, now: number): LiveState['whole'] {
  if (load === null) return undefined;
  const plannedMs = scenario.load.durationMs + scenario.settleMs;
  return { from: load.from, to: Math.max(now, load.from + (plannedMs <= SHORT_RUN_MS ? plannedMs : 60_000)) };
}

/** Formats a time as the charts do: since the start of the load, or the time of day. */
function formatTime({ record }: StateInput, at: number): string {
  return record?.load ? formatOffset(at - record.load.from) : `${formatClock(at)} UTC`;
}

function formatSpan(input: StateInput, from: number, to: number | undefined): string {
  const length = formatSeconds(Math.max(1, Math.round(((to ?? input.now) - from) / 1000)));
  return to === undefined ? `since ${formatTime(input, from)}` : `${formatTime(input, from)} for ${length}`;
}

function labelsOf({ record }: StateInput): string[] {
  return record === undefined ? [] : memberLabels(record);
}

function nodesText(nodes: readonly string[], labels?: readonly string[]): string {
  if (nodes.length > NODES_LISTED) return `${nodes.length} nodes`;
  // A target of the team's Prometheus has an address in place of a number.
  const names = nodes.some((node) => Number.isNaN(Number(node))) ? nodes : namesOfNodes(nodes, labels);
  if (names !== undefined) return names.join(', ');
  return `${nodes.length === 1 ? 'node' : 'nodes'} ${nodes.join(', ')}`;
}

/** The alert's name, with the nodes that it is about: `KvDiskFull (node 1)`. */
export function firingName({ alert, nodes }: Pick<Firing, 'alert' | 'nodes'>, labels?: readonly string[]): string {
  return nodes.length === 0 ? alert : `${alert} (${nodesText(nodes, labels)})`;
}

/** `The fault "dies" is in force since +0:22: kill leader (node 1).` A fault by hand has no name of its own. */
function faultSentence(input: StateInput, fault: FaultRecord, state: string): string {
  const name = fault.name === fault.kind ? 'A fault' : `The fault "${injectionName(fault)}"`;
  return `${name} ${state}: ${describeFaultRecord(fault, labelsOf(input))}.`;
}

/** Returns sentences on the faults that were in force at a time, or else on the last one before it. */
function faultsAt(input: StateInput, at: number): string[] {
  const before = input.faults.filter(({ injectedAt }) => injectedAt !== undefined && injectedAt <= at);
  const active = before.filter(({ healedAt }) => healedAt === undefined || healedAt > at);
  if (active.length > 0)
    return active.map((fault) =>
      faultSentence(input, fault, `was active from ${formatTime(input, fault.injectedAt!)}`),
    );
  const last = before.sort((one, other) => one.healedAt! - other.healedAt!).at(-1);
  if (last === undefined) return ['No fault had been injected.'];
  return [faultSentence(input, last, `had ended at ${formatTime(input, last.healedAt!)}`)];
}

function faultsInForce(input: StateInput): string[] {
  return input.faults
    .filter(isInForce)
    .map((fault) => faultSentence(input, fault, `has been active since ${formatTime(input, fault.injectedAt!)}`));
}

/** Describes an obvious outage, whether or not a rule covers it. */
function describeOutage(input: StateInput): string | undefined {
  const { rates, traffic } = input.readings;
  const isOutage = rates?.succeeded === 0 && (rates.failed ?? 0) > 0;
  return nodesDown(input) ?? (isOutage ? `All ${traffic?.of ?? 'requests'} fail.` : undefined);
}

function nodesDown(input: StateInput): string | undefined {
  const down = input.readings.nodes.filter(({ isUp }) => !isUp).map(({ node }) => node);
  return down.length === 0 ? undefined : `No answer from ${nodesText(down, labelsOf(input))}.`;
}

/** Names the first critical alert that was forbidden, or else the first of any severity. */
function failingHeadline(input: StateInput, record: RunRecord, forbidden: readonly Firing[]): Headline {
  const inOrder = forbidden.toSorted((one, other) => one.forbiddenAt! - other.forbiddenAt!);
  const first = inOrder.find(({ severity }) => severity === 'critical') ?? inOrder[0]!;
  const at = first.forbiddenAt!;
  const verb = at === first.from ? 'fired' : 'still fired';
  const isAfterLoad = record.load?.to !== undefined && first.from > record.load.to;
  const when = `${firingName(first, labelsOf(input))} ${verb} at ${formatTime(input, at)}${isAfterLoad ? ', after the load' : ''}`;
  const others = new Set(forbidden.map(({ alert }) => alert)).size - 1;
  const details = [
    `${when}, but ${first.expectation!.because}.`,
    ...faultsAt(input, at),
    ...(others > 0 ? [`${counted(others, 'more forbidden alert')} fired.`] : []),
  ].join(' ');
  return { tone: 'bad', symbol: '✘', word: 'FAILING', what: first.summary || `${first.alert} fired.`, details };
}

function runHeadline(input: StateInput, record: RunRecord): Headline {
  const firings = input.alerts?.firings ?? [];
  const forbidden = firings.filter(({ forbiddenAt }) => forbiddenAt !== undefined);
  const unexcused = forbidden.filter(({ expectation }) => expectation?.excuse === undefined);
  if (unexcused.length > 0) return failingHeadline(input, record, unexcused);
  // What a checker found counts as its alert does.
  const failure = findingsSoFar(record).find(({ kind, result }) => result === 'fail' && kind !== 'checker');
  if (failure !== undefined)
    return { tone: 'bad', symbol: '✘', word: 'FAILING', what: `${failure.subject} failed.`, details: failure.text };
  if (forbidden.length > 0)
    return { ...failingHeadline(input, record, forbidden), tone: 'unsure', symbol: '?', word: 'INCONCLUSIVE' };
  if (record.load === null)
    return { tone: 'plain', symbol: '▶', word: 'STARTING', what: 'Waiting for the load.', details: '' };
  const isStretched = record.scenario.criteria.some(({ stretch = 1 }) => stretch !== 1);
  const what = isStretched
    ? 'No forbidden alert has fired in real time. Stretched rules are judged after the load.'
    : 'No forbidden alert has fired.';
  if (input.alerts === undefined && record.load.to === undefined)
    return noData('The alerts of this run are not watched.');
  if (!input.isMonitored) {
    const details = 'The run is being judged. The report follows.';
    return { tone: 'plain', symbol: '▶', word: 'JUDGING', what, details };
  }
  const firing = firings
    .filter(({ resolvedAt }) => resolvedAt === undefined)
    .map((each) => `${firingName(each, labelsOf(input))} is firing (${each.expectation?.kind}).`);
  const wrong = describeOutage(input);
  const details = [...faultsInForce(input), wrong ?? [], ...firing].flat().join(' ');
  const failed = input.faults.find(({ error }) => error !== undefined);
  const incident = record.incidents?.findLast(({ isOpen, cause }) => isOpen && cause !== 'fault');
  if (incident !== undefined && failed === undefined) {
    const seen = `Since ${formatTime(input, incident.from)}, ${incident.text}.`;
    return { tone: 'unsure', symbol: '!', word: 'DEGRADED', what: seen, details: `${what} ${details}`.trim() };
  }
  if (failed === undefined) {
    const isExplained = input.faults.some((fault) => fault.injectedAt !== undefined && fault.recoveredAt === undefined);
    // Do not show green while the deciding rules cannot fire yet.
    const calm = isStretched ? 'plain' : 'good';
    return {
      tone: wrong === undefined || isExplained ? calm : 'unsure',
      symbol: '▶',
      word: 'RUNNING',
      what,
      details,
    };
  }
  const obstacle = `${what} But the fault ${injectionName(failed)} went wrong, so the run cannot pass.`;
  return { tone: 'unsure', symbol: '▶', word: 'RUNNING', what: obstacle, details };
}

/** An alert of a standing cluster is red unless its rule calls it less than critical. */
function toneOfSeverity({ severity }: Firing): Tone {
  if (severity === 'none' || severity === 'info') return 'plain';
  return severity === 'warning' || severity === 'ticket' ? 'unsure' : 'bad';
}

function clusterHeadline(input: StateInput): Headline {
  const firing = (input.alerts?.firings ?? []).filter(({ resolvedAt }) => resolvedAt === undefined);
  const mostSevere = (['bad', 'unsure'] as const).flatMap((tone) =>
    firing.filter((each) => toneOfSeverity(each) === tone),
  )[0];
  const wrong = describeOutage(input);
  if (mostSevere !== undefined) {
    const when = `${firingName(mostSevere)} has been firing since ${formatTime(input, mostSevere.from)}.`;
    const details = [when, wrong ?? [], ...faultsInForce(input)].flat().join(' ');
    const what = mostSevere.summary || `${mostSevere.alert} is firing.`;
    return { tone: toneOfSeverity(mostSevere), symbol: '!', word: 'FIRING', what, details };
  }
  const details = faultsInForce(input).join(' ');
  if (wrong !== undefined) return { tone: 'unsure', symbol: '!', word: 'DEGRADED', what: wrong, details };
  if (input.readings.nodes.length === 0) return noData('Prometheus has not scraped any node.', details);
  return { tone: 'good', symbol: '✓', word: 'UP', what: 'All nodes answer, and no alert is firing.', details };
}

const TONE_ORDER: readonly Tone[] = ['bad', 'unsure', 'plain', 'good'];

/** Returns an entry for each alert that has fired, the most severe first, and then the pending ones. */
function alertEntries(input: StateInput): Entry[] {
  const { firings = [], pending = [] } = input.alerts ?? {};
  const byName = Map.groupBy(firings, ({ alert }) => alert);
  const entries = [...byName.values()].map((all) => alertEntry(input, all));
  entries.sort((one, other) => TONE_ORDER.indexOf(one.tone) - TONE_ORDER.indexOf(other.tone));
  const waiting = input.isMonitored ? pending.filter((name) => !byName.has(name)) : [];
  if (waiting.length === 0) return entries;
  return [...entries, { name: 'Not firing yet', tone: 'plain', badge: 'pending', when: '', text: waiting.join(', ') }];
}

/** Shows the first firing that was forbidden, or else the latest. */
function alertEntry(input: StateInput, all: readonly Firing[]): Entry {
  const latest = all.at(-1)!;
  const firing = all.find(({ forbiddenAt }) => forbiddenAt !== undefined) ?? latest;
  const { alert, from, resolvedAt, expectation, summary, description } = firing;
  const isFiring = resolvedAt === undefined;
  let tone: Tone = expectation?.kind === 'forbidden' ? 'bad' : 'plain';
  if (expectation === undefined && isFiring) tone = toneOfSeverity(firing);
  const when = [
    `${isFiring ? 'firing' : 'fired at'} ${formatSpan(input, from, resolvedAt)}`,
    ...(all.length > 1 ? [`${all.length} times in total`] : []),
    ...(latest !== firing && latest.resolvedAt === undefined ? ['firing again'] : []),
  ];
  return {
    name: firingName(firing, labelsOf(input)),
    tone,
    badge: expectation?.kind ?? (isFiring ? firing.severity || 'firing' : 'resolved'),
    when: when.join(', '),
    text: tone === 'plain' ? summary : description || summary,
    span: { from, to: resolvedAt },
    runbook: input.runbooks.has(alert) ? `/runbooks/${encodeURIComponent(alert)}` : undefined,
  };
}

/** Returns entries for the latest incidents that no fault's entry describes. */
function incidentEntries(input: StateInput): Entry[] {
  const { incidents = [] } = input.record ?? {};
  const listed = incidents.filter(({ cause, unready }) => cause !== 'fault' || unready !== undefined);
  return listed
    .toReversed()
    .slice(0, FAULTS_LISTED)
    .map(({ from, cause, fault, text, isOpen, ...incident }) => {
      const to = isOpen ? undefined : incident.to;
      const name = `incident ${{ fault: `under ${fault}`, load: 'after a rise in load', none: 'without a cause' }[cause]}`;
      const state = isOpen
        ? ({ badge: 'ongoing', tone: 'unsure' } as const)
        : ({ badge: 'ended', tone: 'plain' } as const);
      return { name, text, ...state, when: formatSpan(input, from, to), span: { from, to } };
    });
}

/** Returns entries for the next fault, those in force, and the latest that have ended. */
function faultEntries(input: StateInput): Entry[] {
  const begun = input.faults.filter(({ injectedAt, error }) => injectedAt !== undefined || error !== undefined);
  begun.sort((one, other) => (other.injectedAt ?? input.now) - (one.injectedAt ?? input.now));
  const listed = begun.filter((fault, place) => place < FAULTS_LISTED || isInForce(fault));
  return [...nextFault(input), ...listed.map((fault) => faultEntry(input, fault))];
}

function faultEntry(input: StateInput, fault: FaultRecord): Entry {
  const { injectedAt, healedAt, recoveredAt, error } = fault;
  const name = injectionName(fault);
  const text = [describeFaultRecord(fault, labelsOf(input)), error ?? fault.noEffect ?? []].flat().join(': ');
  if (injectedAt === undefined) return { name, text, tone: 'unsure', badge: 'failed', when: '' };
  // The recovery from a fault that was injected by hand is not measured.
  const isRecovering = input.record !== undefined && !recoveryOf(fault, input.faults).isOver;
  // A request that hangs is not counted yet, so it is too early to say that there is no outage.
  const soFar = fault.impact?.outages.length ? clientsText(fault) : undefined;
  const seen = recoveredAt === undefined ? soFar : recoveryText(fault, input.faults);
  let badge = isRecovering ? 'recovering' : 'healed';
  if (healedAt === undefined) badge = 'active';
  const when = formatSpan(input, injectedAt, healedAt);
  return {
    name,
    text: seen === undefined ? text : `${text}; ${seen}`,
    badge,
    when,
    tone: badge === 'healed' ? 'plain' : 'unsure',
    span: { from: injectedAt, to: healedAt },
  };
}

function nextFault({ record, faults }: StateInput): Entry[] {
  if (record === undefined || record.load?.to !== undefined) return [];
  const pausedMs = (record.pauses ?? []).reduce((sum, { from, to }) => sum + to - from, 0);
  const planned = faults
    .filter(({ injectedAt, error }) => injectedAt === undefined && error === undefined)
    .map((fault) => {
      const { atMs, repeat } = record.scenario.faults.find(({ name }) => name === fault.name)!;
      return { fault, atMs: pausedMs + atMs + (repeat?.everyMs ?? 0) * ((fault.injection ?? 1) - 1) };
    })
    .sort((one, other) => one.atMs - other.atMs);
  return planned.slice(0, 1).map(({ fault, atMs }) => ({
    name: injectionName(fault),
    tone: 'plain',
    badge: 'next',
    when: `planned for ${formatOffset(atMs)}`,
    text: describeFaultRecord(fault),
  }));
}
