/**
 * Finds whether a value that a silent rule compares is moving towards its limit, however far that is. A continuation shows
 * the trends of gauges and totals. It repeats everything else, such as a latency, so there the thirds of the window are
 * continued one by one, and compared.
 */

import { type Condition, conditionsOf } from '../../inputs/rules/conditions.ts';
import type { Situation } from '../../inputs/rules/stretch/plan.ts';
import { formatApart, ruleUnit } from '../../inputs/rules/text.ts';
import { unitOf } from '../../inputs/rules/unit.ts';
import { formatDuration } from '../../model/duration.ts';
import { lengthOf } from '../../model/spans.ts';
import { mean } from '../../model/statistics.ts';
import type { RuleFacts } from '../inputs.ts';
import { driftsIn, keepsMoving } from './growth.ts';
import { type Layout, layOut, type Subject } from './layout.ts';
import type { Reading } from './readings.ts';
import { thirdsOf, trendSlope } from './shapes.ts';
import type { Compared, Trial } from './trial.ts';

export interface Approach {
  readonly condition: Condition;
  /** The change of the value in a minute. */
  readonly perMinute: number;
  readonly limit: number;
  /** The time from the end of the measurement until the value reaches the limit. */
  readonly afterMs: number;
}

/** One rule in one situation, and the way to store its continuations. */
export interface Continuing {
  readonly subject: Subject;
  readonly situation: Situation;
  readonly store: (subject: Subject, layout: Layout) => Promise<Trial>;
}

/** The means of one series of a condition at some time after the end of the measurement. */
interface Level {
  readonly atMs: number;
  readonly value: number;
  readonly limit: number;
}

/** The levels of each series of a condition, the earliest first. A series that does not move has one. */
type Courses = (condition: Condition) => Promise<Level[][]>;

/** From the first third to the last, a value that changes by less than this share is level. */
const CHANGE_MIN = 0.05;
const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;

/**
 * Returns the approach that would make the rule hold first.
 * @param whole the likeliest reading
 * @param growing the continuations in which a gauge or a total goes on rising or falling
 */
export async function findApproach(
  { subject, situation, store }: Continuing,
  whole: Reading,
  growing: readonly Trial[],
): Promise<Approach | undefined> {
  const { tracks, ticks, traits } = subject;
  const continued = (change: Partial<Reading>) => store(subject, layOut(subject, situation, { ...whole, ...change }));
  const inTrial = (trial: Trial) => approaches(subject, within(trial, lengthOf(situation.played)));
  const found: Approach[] = [];
  for (const trial of growing) found.push(...(await inTrial(trial)));
  if (found.length > 0) return soonest(found);
  const drifts = driftsIn(tracks, whole.window);
  if (drifts.size > 0)
    found.push(...(await inTrial(await continued({ slopes: new Map([...whole.slopes, ...drifts]) }))));
  if (found.length > 0 || traits.followsTrend || !keepsMoving(tracks, whole.window)) return soonest(found);
  const thirds: Trial[] = [];
  for (const window of thirdsOf(whole.window))
    thirds.push(await continued({ window, scrapedAt: window.to, slopes: new Map() }));
  return soonest(await approaches(subject, across(thirds, (lengthOf(whole.window) * ticks.grid.stepMs) / 3)));
}

function soonest(found: readonly Approach[]): Approach | undefined {
  return found.toSorted((a, b) => a.afterMs - b.afterMs)[0];
}

function levelOf({ values, limits }: Pick<Compared, 'values' | 'limits'>, atMs: number): Level {
  return { atMs, value: mean(values), limit: mean(limits) };
}

/** Compares the two halves of the steady part of one continuation. */
function within(trial: Trial, playedMs: number): Courses {
  const measuredUntil = trial.layout.lasting.from + playedMs;
  const half = ({ times, values, limits }: Compared, place: number) => {
    const part = (all: readonly number[]) => all.slice((place * all.length) / 2, ((place + 1) * all.length) / 2);
    return levelOf({ values: part(values), limits: part(limits) }, mean(part(times)) - measuredUntil);
  };
  return async (condition) =>
    (await trial.compared(condition)).map((series) =>
      trendSlope(series.values) === 0 ? [levelOf(series, 0)] : [half(series, 0), half(series, 1)],
    );
}

/** Compares the continuations of the three thirds. */
function across(thirds: readonly Trial[], thirdMs: number): Courses {
  return async (condition) => {
    const all = await Promise.all(thirds.map((trial) => trial.compared(condition)));
    return all[2]!.map((last) => {
      const same = all.flatMap((each) => each.filter(({ key }) => key === last.key));
      const levels = same.map((series, place) => levelOf(series, (place + 0.5 - same.length) * thirdMs));
      const isChanged = Math.abs(levels.at(-1)!.value / levels[0]!.value - 1) > CHANGE_MIN;
      return levels.length === 3 && isChanged ? levels : levels.slice(-1);
    });
  };
}

/** Returns one approach for each part between two `or`, if all its comparisons hold already or come to hold. */
async function approaches({ rule }: Subject, coursesOf: Courses): Promise<Approach[]> {
  const parts: (Approach | undefined)[][] = [];
  for (const condition of conditionsOf(rule.expression)) {
    if (condition.joined === undefined || condition.joined === 'or') parts.push([]);
    if (condition.joined === 'unless' || !/[<>]/.test(condition.comparison?.operator ?? '')) continue;
    const courses = await coursesOf(condition);
    const first = soonest(courses.flatMap((levels) => approachOf(condition, levels) ?? []));
    const holds = first ? first.afterMs <= 0 : courses.some((levels) => gapOf(condition, levels.at(-1)!) <= 0);
    if (!holds) parts.at(-1)!.push(first);
  }
  return parts
    .filter((part): part is Approach[] => !part.includes(undefined))
    .flatMap((part) => part.toSorted((a, b) => b.afterMs - a.afterMs).slice(0, 1));
}

/** How far the value is from making the condition hold. */
function gapOf({ comparison }: Condition, { value, limit }: Level): number {
  return comparison!.operator.startsWith('>') ? limit - value : value - limit;
}

function approachOf(condition: Condition, levels: readonly Level[]): Approach | undefined {
  const gaps = levels.map((level) => gapOf(condition, level));
  if (gaps.length < 2 || !gaps.slice(1).every((gap, place) => gap < gaps[place]!)) return undefined;
  const [first, last] = [levels[0]!, levels.at(-1)!];
  const betweenMs = last.atMs - first.atMs;
  return {
    condition,
    perMinute: ((last.value - first.value) / betweenMs) * MINUTE_MS,
    limit: last.limit,
    afterMs: last.atMs + (gaps.at(-1)! / (gaps[0]! - gaps.at(-1)!)) * betweenMs,
  };
}

/** Returns a text such as `its value rises by 60 ms a minute, and at that pace reaches the limit of 1 s in 14 min`. */
export function approachText({ condition, perMinute, limit, afterMs }: Approach, rule: RuleFacts): string {
  const isFirst = condition.joined === undefined;
  const unit = (isFirst ? ruleUnit(rule.annotations, rule.expr) : null) ?? unitOf(condition.value);
  const [pace, limitText] = [Number(Math.abs(perMinute).toPrecision(2)), limit].map(
    (value) => formatApart(unit, value, Number.NaN)[0],
  );
  const moves = `${isFirst ? 'its value' : `\`${condition.value}\``} ${perMinute > 0 ? 'rises' : 'falls'} by ${pace} a minute`;
  return `${moves}, and at that pace reaches the limit of ${limitText} in ${roughly(afterMs)}`;
}

function roughly(ms: number): string {
  if (ms > 730 * DAY_MS) return 'more than two years';
  if (ms > 2 * DAY_MS) return `${Math.round(ms / DAY_MS)} days`;
  const stepMs = ms > 600 * MINUTE_MS ? 60 * MINUTE_MS : ms > 2 * MINUTE_MS ? MINUTE_MS : 1000;
  return formatDuration(Math.ceil(ms / stepMs) * stepMs);
}
