/** The lanes of phases, faults, incidents, outages and alerts. */

import { counted } from '../../../basics/counted.ts';
import type { Moment } from '../../../checkers/index.ts';
import { analysisOf } from '../../inputs/rules/analysis.ts';
import { memberLabels } from '../../model/members.ts';
import { type FaultRecord, injectionName, type RunRecord } from '../../model/record.ts';
import { isWait } from '../../model/recovery.ts';
import { Overlaps, union } from '../../model/spans.ts';
import type { CriterionResult, Span } from '../../model/verdict.ts';
import type { Bar, Lane } from '../../print/timeline/lane.ts';
import { type ReportInput, reportWindow, runEnd, sortedCriteria } from '../input.ts';
import type { FiringInterval } from '../panels.ts';

/** With more faults than this, they share lanes, so that the alerts stay on the first screen. */
const FAULT_LANES_MAX = 3;
/** Violating operations that are closer than this share of the width are drawn as one bar. */
const GAP_SHARE_MIN = 0.02;

const FOUND = 'found by the checker';
const PHASE_TEXTS: Readonly<Record<string, string>> = { loading: 'under load', settling: 'final checks' };

function faultBars(fault: FaultRecord, end: number, text: string): Bar[] {
  if (fault.injectedAt === undefined) return [];
  const healed = fault.healedAt ?? end;
  const bars: Bar[] = [{ from: fault.injectedAt, to: healed, kind: 'fault', text }];
  if ((fault.recoveredAt ?? end) > healed)
    bars.push({ from: healed, to: fault.recoveredAt ?? end, kind: 'recovering', text: 'recovering' });
  return bars;
}

/** Returns a lane for each fault. If there are many faults, they share as few lanes as possible without overlapping. */
function faultLanes(record: RunRecord): Lane[] {
  const end = runEnd(record);
  const byName = [...Map.groupBy(record.faults, ({ name }) => name)];
  const names = memberLabels(record);
  const textOf = ({ kind, target, node, parameters }: FaultRecord) =>
    `${kind === 'operate' ? parameters?.as : kind.replaceAll('_', ' ')}: ${names[node ?? -1] ?? target}`;
  if (byName.length <= FAULT_LANES_MAX)
    return byName.map(([name, injections]) => ({
      name: `fault: ${name}`,
      bars: injections.flatMap((fault) => faultBars(fault, end, textOf(fault))),
    }));
  const shared: Bar[][] = [];
  for (const fault of record.faults.toSorted((a, b) => (a.injectedAt ?? 0) - (b.injectedAt ?? 0))) {
    const bars = faultBars(fault, end, injectionName(fault));
    if (bars[0] === undefined) continue;
    const free = shared.find((taken) => taken.at(-1)!.to <= bars[0]!.from);
    if (free === undefined) shared.push(bars);
    else free.push(...bars);
  }
  return shared.map((bars) => ({ name: 'faults', bars }));
}

function outageLanes({ faults }: RunRecord): Lane[] {
  const outages = faults.flatMap((fault) =>
    (fault.impact?.outages ?? []).map((each) => ({ ...each, noun: isWait(each, fault) ? 'slow answers' : 'outage' })),
  );
  const byText = Map.groupBy(outages, ({ of, noun }) => (of === undefined ? noun : `${noun} of ${of}`));
  const bars = [...byText].flatMap(([text, spans]) => mergedBars(spans, 'outage', text));
  return bars.length === 0 ? [] : [{ name: 'clients affected', bars }];
}

/** Leaves out an incident that is no more than an outage, since that has a bar already. */
function incidentLanes({ incidents = [], faults }: RunRecord): Lane[] {
  const outages = new Overlaps(faults.flatMap(({ impact }) => impact?.outages ?? []));
  const hasBar = ({ from, to }: Span) =>
    [from + 1000, to - 1000].every((at) => outages.indicesIn({ from: at - 1000, to: at + 1000 }).length > 0);
  const shown = incidents.filter((incident) => incident.unready !== undefined || !hasBar(incident));
  const bars = shown.map(({ from, to, text }): Bar => ({ from, to, kind: 'outage', text }));
  return bars.length === 0 ? [] : [{ name: 'incidents', bars }];
}

export function eventLanes({ record, panels }: ReportInput): Lane[] {
  const end = runEnd(record);
  const phases = record.phases.map(({ name, from, to = end }) => ({
    from,
    to,
    kind: 'phase',
    text: PHASE_TEXTS[name] ?? name,
  }));
  // A run on an existing system starts no load, so it has no phases to show.
  const phaseLanes = record.observed === undefined ? [{ name: 'phase', bars: phases }] : [];
  return [
    ...phaseLanes,
    ...faultLanes(record),
    ...incidentLanes(record),
    ...outageLanes(record),
    ...alertLanes(record, panels?.firing ?? []),
  ];
}

/**
 * Returns a lane for each alert, starting with the most severe criterion. The lanes also show firings outside a
 * criterion's window, and alerts without a criterion.
 */
function alertLanes(record: RunRecord, recorded: readonly FiringInterval[]): Lane[] {
  const axis = reportWindow(record);
  const criteriaOf = Map.groupBy(sortedCriteria(record), ({ alert }) => alert);
  // Use the scenario's criteria, which exist even if the run was never judged.
  const asked = new Set([...record.scenario.criteria.map(({ alert }) => alert), ...criteriaOf.keys()]);
  const recordedOf = Map.groupBy(recorded, ({ alert }) => alert);
  const alerts = [...new Set([...criteriaOf.keys(), ...recordedOf.keys()])];
  return alerts
    .map((alert) => {
      const criteria = criteriaOf.get(alert) ?? [];
      const outside = (recordedOf.get(alert) ?? []).filter((span) =>
        criteria.every(({ window }) => span.to < window.from || span.from > window.to),
      );
      // The most severe criterion is drawn last, over the others.
      const bars = [
        ...mergedBars(outside, 'noted', 'firing'),
        ...criteria.toReversed().flatMap((each) => [...criterionBars(each, axis), ...silenceBars(each, record)]),
      ];
      return { name: `alert: ${alert}${asked.has(alert) ? '' : ' (no criterion)'}`, bars: distinct(bars) };
    })
    .filter((entry) => entry.bars.length > 0);
}

/** Keeps the last of the bars that cover the same time, as those of several criteria do. */
function distinct(bars: readonly Bar[]): Bar[] {
  return [...new Map(bars.map((bar) => [`${bar.from} ${bar.to}`, bar])).values()];
}

/** The bars of a criterion, solid if it failed. For a checker they show both when the violation happened and when it was found. */
function criterionBars(criterion: CriterionResult, axis: Span): Bar[] {
  const { result, expect, firing, pending, provenBy, expr, ifLasted } = criterion;
  const kind = result === 'fail' ? 'firing' : 'noted';
  // Hide the pending spans of a criterion that passed without firing.
  const waiting = result === 'pass' && firing.length === 0 ? [] : mergedBars(pending, 'pending', 'pending');
  const state = ifLasted ? 'would fire' : 'firing';
  const failed = result === 'fail' && expect === 'silent' ? `${state} (forbidden)` : state;
  const fired = result === 'pass' ? `${state} (${expect === 'firing' ? 'expected' : 'allowed'})` : failed;
  const text = analysisOf({ expr }).metrics.includes('gameday_checker_pending') ? FOUND : fired;
  if (provenBy === undefined) return [...waiting, ...mergedBars(firing, kind, text)];
  return [...proofBars(provenBy, kind, expr, axis), ...mergedBars(firing, 'found', FOUND)];
}

/** The time in which an alert had to fire, if it failed by never firing. */
function silenceBars({ result, expect, firing, during, window }: CriterionResult, record: RunRecord): Bar[] {
  if (result !== 'fail' || expect !== 'firing' || firing.length > 0) return [];
  const faults = record.faults.flatMap(({ name, injectedAt, healedAt = window.to }) =>
    name === during && injectedAt !== undefined ? [{ from: injectedAt, to: healedAt }] : [],
  );
  return mergedBars(during === undefined ? [window] : faults, 'missed', 'did not fire');
}

/** Returns bars at the start times of the operations that prove a violation. */
function proofBars(proof: NonNullable<CriterionResult['provenBy']>, kind: string, expr: string, axis: Span): Bar[] {
  if (proof.moments === undefined) return mergedBars([proof], kind, 'happened');
  const bursts: Moment[] = [];
  for (const moment of proof.moments) {
    const last = bursts.at(-1);
    if (last === undefined || moment.from - last.to > (axis.to - axis.from) * GAP_SHARE_MIN) bursts.push(moment);
    else bursts[bursts.length - 1] = { from: last.from, to: moment.to, count: last.count + moment.count };
  }
  const isLoss = analysisOf({ expr }).metrics.includes('gameday_acknowledged_writes_lost');
  return bursts.map(({ from, to, count }) => ({
    from,
    to,
    kind,
    text: isLoss ? counted(count, 'lost write') : counted(count, 'violation'),
  }));
}

/** Returns bars for the spans. Spans that overlap, as those of several nodes do, become one bar. */
function mergedBars(spans: readonly Span[], kind: string, text: string): Bar[] {
  // One evaluation or one operation may be a span without a length.
  const lasting = spans.map(({ from, to }) => ({ from, to: Math.max(to, from + 1) }));
  return union(lasting).map(({ from, to }) => ({ from, to, kind, text, shortText: text.split(' (')[0] }));
}
