/**
 * Decides whether the machine's own delays explain a slow response, from the series that `run/machine/machine_watch.ts`
 * recorded.
 */

import { firstWhere } from '../../basics/first_where.ts';
import { formatDuration } from '../model/duration.ts';
import type { RunRecord } from '../model/record.ts';
import { resourceOf } from '../model/shortage.ts';
import type { SpeedDependence } from '../model/speed.ts';
import type { Interval, Span } from '../model/verdict.ts';
import type { PromApi } from '../programs/prometheus/api.ts';
import type { Measurements } from './alert_state.ts';
import { faultWindows } from './facts.ts';
import type { FaultWindow, MachineSeries, Point, RuleFacts } from './inputs.ts';

/** If processes wait for a processor for this share of the time, the slowest 1 % of the responses had to wait. */
const WAITING_MAX = 0.1;
/**
 * The share of the processors that other programs must use. Below it, the run waits for its own processes: the system
 * or the load needs more than the machine has.
 */
const OTHERS_MIN = 0.1;
/**
 * Operations miss their deadlines when other programs use this share of the processors and the run waits for this share
 * of the time.
 */
const STARVED_MIN = 0.5;
/** A machine of which others use this share has no time to spare, since the run needs some, too. */
const FULL_MIN = 0.8;
/** Deadlines pass and queues overflow some seconds after the machine held the work up. */
const EFFECT_DELAY_MS = 10_000;
/** A delay of the machine explains a measured time if it is at least this share of it. */
const SHARE_MAX = 0.5;
/** A smaller share of the processors is not worth naming. */
const NAMED_SHARE_MIN = 0.02;
/** The time on each side of a gap in which the machine's load is read. It covers three samples. */
const AROUND_GAP_MS = 3000;
/** A shorter stall cannot cause a missed evaluation or scrape. */
const STALL_MS_MIN = 500;

/** Reads the machine's series, which are empty if the run recorded none. */
export async function machineSeries(api: PromApi, window: Span, record: RunRecord): Promise<MachineSeries> {
  // If the nodes run on other machines, this machine's disk does not matter.
  const isElsewhere = !record.nodes.some(({ pid }) => pid !== undefined);
  const shortages = faultWindows({ ...record, faults: record.faults.filter(resourceOf) }, window.to);
  const read = async (selector: string) =>
    (await api.samples(selector, window.to, window.to - window.from))
      .flatMap(({ points }) => points)
      .sort(([a], [b]) => a - b);
  const [waiting, others, hypervisor, fsync, timerDelay] = await Promise.all([
    read('gameday_machine_waiting_ratio'),
    read('gameday_machine_processors_ratio{by="others"}'),
    read('gameday_machine_processors_ratio{by="hypervisor"}'),
    isElsewhere ? [] : read('gameday_machine_fsync_seconds'),
    read('gameday_machine_timer_delay_seconds'),
  ]);
  // Both series come from the same scrapes, so their points line up.
  const all = others.map(([at, share], i) => [at, share + (hypervisor[i]?.[1] ?? 0)] as const);
  const members = isElsewhere ? await shareOfMembers(api, window, record) : [];
  return { waiting, others: all, hypervisor, members, fsync, timerDelay, mayIncludeNodes: isElsewhere, shortages };
}

async function shareOfMembers(
  api: PromApi,
  { from, to }: Span,
  { runtime, kubernetes }: RunRecord,
): Promise<readonly Point[]> {
  const grid = { fromMs: from, toMs: to, stepMs: 1000 * Math.ceil((to - from) / 1e6) };
  const ofPods = 'sum(rate(container_cpu_usage_seconds_total{container!=""}[1m]))';
  const cores = kubernetes === undefined ? 'sum(rate(gameday_member_cpu_seconds_total[4s]))' : ofPods;
  const [used] = await api.queryRange(`${cores} / ${runtime.cpus}`, grid);
  return used?.points ?? [];
}

/**
 * Describes a machine that is full of other programs than the run and its containers; null if it is not. How long
 * containers wait for a CPU is not measured, so `starvation` cannot see this.
 */
export function crowding(machine: MachineSeries, span: Span): string | null {
  const { members = [], others } = machine;
  if (valuesIn(members, span).length === 0 || median(others, span) < FULL_MIN) return null;
  const foreign = median(others, span) - median(members, span);
  const stolen = Math.min(foreign, median(machine.hypervisor ?? [], span));
  return foreign < STARVED_MIN ? null : `${takenText(foreign, stolen)}, and the machine had none to spare`;
}

/** Describes how the machine explains a firing. Null if it does not, or if the alert does not depend on speed. */
export function machineReason(
  machine: MachineSeries | undefined,
  rule: Pick<RuleFacts, 'dependsOnSpeed' | 'annotations' | 'forMs' | 'spanMs'>,
  firing: Interval,
  faults: readonly FaultWindow[],
  measured?: Measurements,
): string | null {
  if (machine === undefined || firing.peak === null) return null;
  const dependence = rule.dependsOnSpeed;
  // An alert on a total fires to the end of the run, whatever the machine does after its cause. One on a gauge has a `for`.
  const isTotal = dependence === 'progress' && rule.annotations.stays !== undefined && rule.forMs === 0;
  const isCalmAt = (to: number) => isCalm(machine, { from: to - rule.spanMs - EFFECT_DELAY_MS, to });
  if (isTotal && measured?.growsBeyondLimit(firing, isCalmAt)) return null;
  const span = { from: firing.from - rule.forMs - rule.spanMs, to: isTotal ? firing.from : firing.to };
  // The busy programs may be the system's own containers, so only a rule that asks for it is excused that easily.
  const isInferred = rule.annotations.depends_on_speed === undefined;
  if (dependence === 'latency' && !(isInferred && machine.mayIncludeNodes))
    return machineCause(machine, span, firing.peak);
  return starvationOf(dependence, machine, span, faults);
}

/** Whether other programs are known to have used too little of the processors to starve the run, all the time. */
function isCalm({ others }: MachineSeries, span: Span): boolean {
  const shares = valuesIn(others, span);
  return shares.length > 0 && shares.every((share) => share < STARVED_MIN ** 2);
}

/** Describes a lack of CPU that excuses an alert with this dependence on speed; null if there was none. */
export function starvationOf(
  dependence: SpeedDependence,
  machine: MachineSeries,
  span: Span,
  faults: readonly FaultWindow[],
): string | null {
  if (dependence === 'never') return null;
  // Containers count as other programs, and it may be the fault that keeps them busy.
  if (dependence === 'progress_outside_faults' || machine.mayIncludeNodes) return starvation(machine, span, faults);
  // A light run waits little even if others take nearly everything, and a heavy one leaves little to others.
  const isStarved = (time: Span) => median(machine.others, time) * median(machine.waiting, time) >= STARVED_MIN ** 2;
  const starved = [span, { from: span.from - EFFECT_DELAY_MS, to: span.to }].find(isStarved);
  return starved === undefined ? null : busy(machine, starved, { waiting: 0, others: 0 });
}

/** Describes a lack of CPU that explains missed deadlines. Null if there was none, or a fault may be the cause. */
export function starvation(machine: MachineSeries, span: Span, faults: readonly FaultWindow[]): string | null {
  return overlaps(faults, span) ? null : busy(machine, span, { waiting: STARVED_MIN, others: STARVED_MIN });
}

function overlaps(times: readonly Span[], span: Span): boolean {
  return times.some(({ from, to }) => Math.max(from, span.from) < Math.min(to, span.to));
}

/** A throttled process waits for a CPU as it does on a busy machine, and one without memory for its files keeps the disk busy. */
function hasShortage({ shortages = [] }: MachineSeries, span: Span): boolean {
  return overlaps(shortages, span);
}

/**
 * Describes a lack of CPU, or a stall of the disk, that explains a gap in monitoring. The gap has no samples, so those
 * around it are used.
 */
export function gapCause(machine: MachineSeries, gap: Span, faults: readonly FaultWindow[]): string | null {
  if (hasShortage(machine, gap)) return null;
  const starved = starvation(machine, around(gap), faults);
  if (starved !== null) return starved;
  const fsync = stall(machine.fsync, gap);
  return fsync === null ? null : `the disk stalled: an fsync of 4 KB took ${fsync}`;
}

/** Describes a stall of the orchestrator during a gap of Prometheus. If both stood still, the machine did. */
export function commonStall(machine: MachineSeries, gap: Span): string | null {
  const delay = stall(machine.timerDelay, gap);
  return delay === null ? null : `the machine stalled: Gameday's own timer was also ${delay} late`;
}

/** The longest delay around the gap, if it is long enough to explain it. */
function stall(delays: readonly Point[], gap: Span): string | null {
  const longestMs = 1000 * valuesIn(delays, around(gap)).reduce((most, delay) => Math.max(most, delay), 0);
  return longestMs >= Math.max(STALL_MS_MIN, (gap.to - gap.from) * SHARE_MAX) ? formatDuration(longestMs) : null;
}

function around({ from, to }: Span): Span {
  return { from: from - AROUND_GAP_MS, to: to + AROUND_GAP_MS };
}

function busy(machine: MachineSeries, span: Span, from: { readonly waiting: number; readonly others: number }) {
  if (hasShortage(machine, span)) return null;
  const waiting = median(machine.waiting, span);
  const others = median(machine.others, span);
  if (waiting < from.waiting || others < from.others) return null;
  const taken = takenText(others, Math.min(others, median(machine.hypervisor ?? [], span)));
  return `${taken}, and the run's processes waited ${percent(waiting)} of the time for a CPU`;
}

/**
 * Says who used a share of the processors. Time that a hypervisor steals is named apart from that of other programs.
 */
function takenText(share: number, stolen: number): string {
  const programs = `other programs used ${percent(share - stolen)} of the CPU`;
  if (stolen < NAMED_SHARE_MIN) return programs;
  if (share - stolen < NAMED_SHARE_MIN) return `the hypervisor stole ${percent(stolen)} of the CPU`;
  return `${programs}, the hypervisor stole ${percent(stolen)}`;
}

/** Describes a delay of the machine that explains a duration measured in the span; null if there was none. */
export function machineCause(machine: MachineSeries, span: Span, seconds: number): string | null {
  if (hasShortage(machine, span)) return null;
  const reason = busy(machine, span, { waiting: WAITING_MAX, others: OTHERS_MIN });
  if (reason !== null) return reason;
  const fsync = median(machine.fsync, span);
  if (fsync >= seconds * SHARE_MAX) return `the disk was slow: an fsync of 4 KB took ${formatDuration(fsync * 1000)}`;
  const delay = median(machine.timerDelay, span);
  if (delay >= seconds * SHARE_MAX) return `the machine was busy: a timer was ${formatDuration(delay * 1000)} late`;
  return null;
}

function percent(share: number): string {
  return `${Math.round(share * 100)} %`;
}

/** Returns the median of the values in the span, or 0 if there are none. */
function median(points: readonly Point[], span: Span): number {
  const values = valuesIn(points, span);
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;
}

function valuesIn(points: readonly Point[], { from, to }: Span): number[] {
  const first = firstWhere(points, ([at]) => at >= from);
  const end = firstWhere(points, ([at]) => at > to);
  return points.slice(first, end).map(([, value]) => value);
}
