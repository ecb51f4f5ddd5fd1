/** Was it the machine? Says so where its own delays explain a slow answer, by what the run recorded of it (`run/machine_watch.ts`). */

import { isDuration } from '../home/rules/text.ts';
import { formatDuration } from '../model/duration.ts';
import type { Interval, Span } from '../model/verdict.ts';
import type { PromApi } from '../programs/prometheus/api.ts';
import type { FaultWindow, RuleFacts } from './inputs.ts';
import { intersect } from './spans.ts';

type Point = readonly [timeMs: number, value: number];

export interface MachineSeries {
  /** Share of a second in which a process of the run waited for a processor. */
  readonly waiting: readonly Point[];
  /** Share of the processors that others used, other machines of the hypervisor included. */
  readonly others: readonly Point[];
  /** Seconds. */
  readonly fsync: readonly Point[];
  readonly timerDelay: readonly Point[];
}

/** With a tenth of the time spent waiting, the slowest hundredth of the answers is one that had to wait. */
const WAITING_MAX = 0.1;
/** Without others the run waits for itself: then the system, or the load, needs more than the machine has. */
const OTHERS_MIN = 0.1;
/** Where others have half of the processors and the run waits half of the time, its operations miss their deadlines. */
const STARVED_MIN = 0.5;
/** What alerts on missed deadlines read: operations that failed, and those that were not started since all clients still waited. */
const ON_DEADLINES = /k6_operations_total|k6_dropped_iterations_total|:operations:/;
/** From this share of a value on, the machine's own delay decided it. */
const SHARE_MAX = 0.5;

/** Empty series for runs that recorded none. @param isElsewhere the nodes are on other machines, so that this one's disk is not theirs */
export async function machineSeries(api: PromApi, window: Span, isElsewhere: boolean): Promise<MachineSeries> {
  const read = async (selector: string) =>
    (await api.samples(selector, window.to, window.to - window.from)).flatMap(({ points }) => points);
  const [waiting, others, hypervisor, fsync, timerDelay] = await Promise.all([
    read('gameday_machine_waiting_ratio'),
    read('gameday_machine_processors_ratio{by="others"}'),
    read('gameday_machine_processors_ratio{by="hypervisor"}'),
    isElsewhere ? [] : read('gameday_machine_fsync_seconds'),
    read('gameday_machine_timer_delay_seconds'),
  ]);
  // One scrape has both.
  const all = others.map(([at, share], i) => [at, share + (hypervisor[i]?.[1] ?? 0)] as const);
  return { waiting, others: all, fsync, timerDelay };
}

/** @returns what the machine did while the alert came up and fired that explains it; null when it is about no time, or nothing does */
export function machineReason(
  machine: MachineSeries | undefined,
  { expr, annotations, forMs, spanMs }: Pick<RuleFacts, 'expr' | 'annotations' | 'forMs' | 'spanMs'>,
  { from, to, peak }: Interval,
  faults: readonly FaultWindow[],
): string | null {
  if (machine === undefined || peak === null) return null;
  const span = { from: from - forMs - spanMs, to };
  if (isDuration(annotations)) return machineCause(machine, span, peak);
  return ON_DEADLINES.test(expr) ? starvation(machine, span, faults) : null;
}

/** Why operations were not served in time; null where a fault may have been the cause. */
export function starvation(machine: MachineSeries, span: Span, faults: readonly FaultWindow[]): string | null {
  return intersect([span], faults).length === 0
    ? busy(machine, span, { waiting: STARVED_MIN, others: STARVED_MIN })
    : null;
}

function busy(machine: MachineSeries, span: Span, from: { readonly waiting: number; readonly others: number }) {
  const waiting = usual(machine.waiting, span);
  const others = usual(machine.others, span);
  return waiting >= from.waiting && others >= from.others
    ? `other programs used ${percent(others)} of the processors, and the run's processes waited ${percent(waiting)} of the time for one`
    : null;
}

/** What explains a time, in seconds, that was measured in the span. */
export function machineCause(machine: MachineSeries, span: Span, seconds: number): string | null {
  const reason = busy(machine, span, { waiting: WAITING_MAX, others: OTHERS_MIN });
  if (reason !== null) return reason;
  const fsync = usual(machine.fsync, span);
  if (fsync >= seconds * SHARE_MAX) return `the disk was slow: an fsync of 4 KB took ${formatDuration(fsync * 1000)}`;
  const delay = usual(machine.timerDelay, span);
  if (delay >= seconds * SHARE_MAX) return `the machine was busy: a timer was ${formatDuration(delay * 1000)} late`;
  return null;
}

function percent(share: number): string {
  return `${Math.round(share * 100)} %`;
}

/** The median of the span; 0 without values. */
function usual(points: readonly Point[], { from, to }: Span): number {
  const values = points.filter(([at]) => at >= from && at <= to).map(([, value]) => value);
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;
}
