/** Words what the live page says: the headline, and the lists of alerts and faults. Pure. */
import { counted } from '../../../basics/counted.ts';
import { groupBy } from '../../../basics/group_by.ts';
import { formatClock, formatOffset, formatSeconds } from '../../model/format.ts';
import { describeFaultRecord, type FaultRecord, injectionName, type RunRecord } from '../../model/record.ts';
import { progressOf } from '../input.ts';
import type { Firing } from './alert_watch.ts';
import type { Entry, Headline, LiveState, Tone } from './data.ts';
import { type Readings, tilesOfReadings } from './readings.ts';
import type { Monitoring } from './subject.ts';

export interface Situation {
  readonly now: number;
  /** Absent for a standing cluster. */
  readonly record?: RunRecord;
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

export function liveState(situation: Situation): LiveState {
  const { now, record, alerts, isMonitored, readings } = situation;
  const silentSince = isMonitored && alerts && now - alerts.answeredAt > SILENT_MS_MAX ? alerts.answeredAt : undefined;
  const notice =
    silentSince === undefined
      ? ''
      : `Prometheus has not answered since ${timeOf(situation, silentSince)}. Alerts and charts are out of date.`;
  const headline = record === undefined ? clusterHeadline(situation) : runHeadline(situation, record);
  const isBlind = notice !== '' && (record === undefined || headline.tone !== 'bad');
  const hasCharts = isMonitored && notice === '';
  return {
    now,
    hasCharts,
    headline: isBlind ? { tone: 'unsure', symbol: '?', word: 'NO DATA', what: notice, details: '' } : headline,
    notice: isBlind ? '' : notice,
    progress: record === undefined ? '' : progressOf(record, now),
    adviceIfGone:
      record === undefined
        ? '"gameday status" shows whether the cluster is still up.'
        : '"gameday resume" continues a run that was killed, and "gameday open" shows the report of one that has ended.',
    whole: record === undefined ? { from: now - DAY_MS, to: now } : wholeRun(record, now),
    tiles: tilesOfReadings(readings).map((tile) => (hasCharts ? tile : { ...tile, value: '–', tone: 'plain' })),
    alerts: alertEntries(situation),
    faults: faultEntries(situation),
  };
}

/** What the page shows if `liveState` fails. */
export function brokenState(now: number, error: string): LiveState {
  const what = 'This page cannot show the present state. Nothing else is affected.';
  const headline: Headline = { tone: 'unsure', symbol: '?', word: 'NO DATA', what, details: error };
  return {
    now,
    headline,
    hasCharts: false,
    notice: '',
    progress: '',
    adviceIfGone: '',
    tiles: [],
    alerts: [],
    faults: [],
  };
}

function wholeRun({ load, scenario }: RunRecord, now: number): LiveState['whole'] {
  if (load === null) return undefined;
  const plannedMs = scenario.load.durationMs + scenario.settleMs;
  return { from: load.from, to: Math.max(now, load.from + (plannedMs <= SHORT_RUN_MS ? plannedMs : 60_000)) };
}

/** A time as the charts show it: since the start of the load, or the time of day. */
function timeOf({ record }: Situation, at: number): string {
  return record?.load ? formatOffset(at - record.load.from) : `${formatClock(at)} UTC`;
}

function spanOf(situation: Situation, from: number, to: number | undefined): string {
  const length = formatSeconds(Math.max(1, Math.round(((to ?? situation.now) - from) / 1000)));
  return to === undefined ? `since ${timeOf(situation, from)}` : `${timeOf(situation, from)} for ${length}`;
}

function nodesText(nodes: readonly string[]): string {
  if (nodes.length > NODES_LISTED) return `${nodes.length} nodes`;
  return `${nodes.length === 1 ? 'node' : 'nodes'} ${nodes.join(', ')}`;
}

/** The alert's name, with the nodes that it is about: `KvDiskFull (node 1)`. */
export function firingName({ alert, nodes }: Pick<Firing, 'alert' | 'nodes'>): string {
  return nodes.length === 0 ? alert : `${alert} (${nodesText(nodes)})`;
}

/** `The fault "dies" is in force since +0:22: kill leader (node 1).` A fault by hand has no name of its own. */
function faultSentence(fault: FaultRecord, state: string): string {
  const name = fault.name === fault.kind ? 'A fault' : `The fault "${injectionName(fault)}"`;
  return `${name} ${state}: ${describeFaultRecord(fault)}.`;
}

/** Sentences on the faults that were in force at a time, or else on the last one before it. */
function faultsAt(situation: Situation, at: number): string[] {
  const before = situation.faults.filter(({ injectedAt }) => injectedAt !== undefined && injectedAt <= at);
  const active = before.filter(({ healedAt }) => healedAt === undefined || healedAt > at);
  if (active.length > 0)
    return active.map((fault) => faultSentence(fault, `was in force from ${timeOf(situation, fault.injectedAt!)}`));
  const last = before.sort((one, other) => one.healedAt! - other.healedAt!).at(-1);
  if (last === undefined) return ['No fault had been injected.'];
  return [faultSentence(last, `had ended at ${timeOf(situation, last.healedAt!)}`)];
}

function isInForce({ injectedAt, healedAt }: FaultRecord): boolean {
  return injectedAt !== undefined && healedAt === undefined;
}

function faultsInForce(situation: Situation): string[] {
  return situation.faults
    .filter(isInForce)
    .map((fault) => faultSentence(fault, `has been in force since ${timeOf(situation, fault.injectedAt!)}`));
}

/** What is plainly wrong, whether or not a rule looks at it. */
function trouble(situation: Situation): string | undefined {
  const { rates, traffic } = situation.readings;
  const isOutage = rates?.succeeded === 0 && (rates.failed ?? 0) > 0;
  return nodesDown(situation) ?? (isOutage ? `All ${traffic?.of ?? 'requests'} fail.` : undefined);
}

function nodesDown({ readings }: Situation): string | undefined {
  const down = readings.nodes.filter(({ isUp }) => !isUp).map(({ node }) => node);
  return down.length === 0 ? undefined : `No answer from ${nodesText(down)}.`;
}

/** Names the first critical alert that was forbidden, or else the first of any severity. */
function failingHeadline(situation: Situation, record: RunRecord, forbidden: readonly Firing[]): Headline {
  const inOrder = forbidden.toSorted((one, other) => one.forbiddenAt! - other.forbiddenAt!);
  const first = inOrder.find(({ severity }) => severity === 'critical') ?? inOrder[0]!;
  const at = first.forbiddenAt!;
  const verb = at === first.from ? 'fired' : 'still fired';
  const isAfterLoad = record.load?.to !== undefined && first.from > record.load.to;
  const when = `${firingName(first)} ${verb} at ${timeOf(situation, at)}${isAfterLoad ? ', after the load' : ''}`;
  const others = new Set(forbidden.map(({ alert }) => alert)).size - 1;
  const details = [
    `${when}, but ${first.expectation!.because}.`,
    ...faultsAt(situation, at),
    ...(others > 0 ? [`${counted(others, 'more forbidden alert')} fired.`] : []),
  ].join(' ');
  return { tone: 'bad', symbol: '✘', word: 'FAILING', what: first.summary || `${first.alert} fired.`, details };
}

function runHeadline(situation: Situation, record: RunRecord): Headline {
  const firings = situation.alerts?.firings ?? [];
  const forbidden = firings.filter(({ forbiddenAt }) => forbiddenAt !== undefined);
  if (forbidden.length > 0) return failingHeadline(situation, record, forbidden);
  if (record.load === null)
    return { tone: 'plain', symbol: '▶', word: 'STARTING', what: 'Waiting for the load.', details: '' };
  const isStretched = record.scenario.criteria.some(({ stretch = 1 }) => stretch !== 1);
  const what = isStretched
    ? 'No forbidden alert has fired in real time. Stretched rules are judged after the load.'
    : 'No forbidden alert has fired.';
  if (situation.alerts === undefined && record.load.to === undefined)
    return {
      tone: 'unsure',
      symbol: '?',
      word: 'NO DATA',
      what: 'The alerts of this run are not watched.',
      details: '',
    };
  if (!situation.isMonitored) {
    const details = 'The verdict also needs evidence. The report follows.';
    return { tone: 'plain', symbol: '▶', word: 'JUDGING', what, details };
  }
  const firing = firings
    .filter(({ resolvedAt }) => resolvedAt === undefined)
    .map((each) => `${firingName(each)} is firing (${each.expectation?.kind}).`);
  const wrong = trouble(situation);
  const details = [...faultsInForce(situation), wrong ?? [], ...firing].flat().join(' ');
  const failed = situation.faults.find(({ error }) => error !== undefined);
  if (failed === undefined) {
    const isExplained = situation.faults.some(
      (fault) => fault.injectedAt !== undefined && fault.recoveredAt === undefined,
    );
    // Green would promise too much while the rules that decide cannot fire.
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

function clusterHeadline(situation: Situation): Headline {
  const firing = (situation.alerts?.firings ?? []).filter(({ resolvedAt }) => resolvedAt === undefined);
  const gravest = (['bad', 'unsure'] as const).flatMap((tone) =>
    firing.filter((each) => toneOfSeverity(each) === tone),
  )[0];
  const wrong = trouble(situation);
  if (gravest !== undefined) {
    const when = `${firingName(gravest)} has been firing since ${timeOf(situation, gravest.from)}.`;
    const details = [when, wrong ?? [], ...faultsInForce(situation)].flat().join(' ');
    const what = gravest.summary || `${gravest.alert} is firing.`;
    return { tone: toneOfSeverity(gravest), symbol: '!', word: 'FIRING', what, details };
  }
  const details = faultsInForce(situation).join(' ');
  if (wrong !== undefined) return { tone: 'unsure', symbol: '!', word: 'DEGRADED', what: wrong, details };
  if (situation.readings.nodes.length === 0)
    return { tone: 'unsure', symbol: '?', word: 'NO DATA', what: 'Prometheus has scraped no node.', details };
  return { tone: 'good', symbol: '✓', word: 'UP', what: 'All nodes answer, and no alert is firing.', details };
}

const TONE_ORDER: readonly Tone[] = ['bad', 'unsure', 'plain', 'good'];

/** One entry for each alert that has fired, the gravest first, and then the pending ones. */
function alertEntries(situation: Situation): Entry[] {
  const { firings = [], pending = [] } = situation.alerts ?? {};
  const byName = groupBy(firings, ({ alert }) => alert);
  const entries = [...byName.values()].map((all) => alertEntry(situation, all));
  entries.sort((one, other) => TONE_ORDER.indexOf(one.tone) - TONE_ORDER.indexOf(other.tone));
  const waiting = situation.isMonitored ? pending.filter((name) => !byName.has(name)) : [];
  if (waiting.length === 0) return entries;
  return [...entries, { name: 'Not firing yet', tone: 'plain', badge: 'pending', when: '', text: waiting.join(', ') }];
}

/** Shows the first firing that was forbidden, or else the latest. */
function alertEntry(situation: Situation, all: readonly Firing[]): Entry {
  const latest = all.at(-1)!;
  const firing = all.find(({ forbiddenAt }) => forbiddenAt !== undefined) ?? latest;
  const { alert, from, resolvedAt, expectation, summary, description } = firing;
  const isFiring = resolvedAt === undefined;
  let tone: Tone = expectation?.kind === 'forbidden' ? 'bad' : 'plain';
  if (expectation === undefined && isFiring) tone = toneOfSeverity(firing);
  const when = [
    `${isFiring ? 'firing' : 'fired at'} ${spanOf(situation, from, resolvedAt)}`,
    ...(all.length > 1 ? [`${all.length} times in all`] : []),
    ...(latest !== firing && latest.resolvedAt === undefined ? ['firing again'] : []),
  ];
  return {
    name: firingName(firing),
    tone,
    badge: expectation?.kind ?? (isFiring ? firing.severity || 'firing' : 'resolved'),
    when: when.join(', '),
    text: tone === 'plain' ? summary : description || summary,
    span: { from, to: resolvedAt },
    runbook: situation.runbooks.has(alert) ? `/runbooks/${encodeURIComponent(alert)}` : undefined,
  };
}

/** The next fault, those in force, and the latest that have ended. */
function faultEntries(situation: Situation): Entry[] {
  const begun = situation.faults.filter(({ injectedAt, error }) => injectedAt !== undefined || error !== undefined);
  begun.sort((one, other) => (other.injectedAt ?? situation.now) - (one.injectedAt ?? situation.now));
  const listed = begun.filter((fault, place) => place < FAULTS_LISTED || isInForce(fault));
  return [...nextFault(situation), ...listed.map((fault) => faultEntry(situation, fault))];
}

function faultEntry(situation: Situation, fault: FaultRecord): Entry {
  const { injectedAt, healedAt, recoveredAt, error } = fault;
  const name = injectionName(fault);
  const text = [describeFaultRecord(fault), error ?? fault.noEffect ?? []].flat().join(': ');
  if (injectedAt === undefined) return { name, text, tone: 'unsure', badge: 'failed', when: '' };
  // Nobody measures the recovery from a fault that was injected by hand.
  const isRecovering = situation.record !== undefined && recoveredAt === undefined;
  let badge = isRecovering ? 'recovering' : 'healed';
  if (healedAt === undefined) badge = 'in force';
  const when = spanOf(situation, injectedAt, healedAt);
  return {
    name,
    text,
    badge,
    when,
    tone: badge === 'healed' ? 'plain' : 'unsure',
    span: { from: injectedAt, to: healedAt },
  };
}

function nextFault({ record, faults }: Situation): Entry[] {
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
