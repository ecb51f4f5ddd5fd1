/** Prepares the continuations of one alerting rule, and keeps what each situation gave. */

import { listText } from '../../../basics/list_text.ts';
import { isAbsent, selectorsOf } from '../../inputs/rules/expression.ts';
import { lowIsBad } from '../../inputs/rules/required_series.ts';
import { type AlertingRule, dependencies, type RuleSet, rawSelectors } from '../../inputs/rules/rule_set.ts';
import { partsOf } from '../../inputs/rules/stretch/parts.ts';
import type { Schedule, Situation } from '../../inputs/rules/stretch/plan.ts';
import { findTraits, fitsInto } from '../../inputs/rules/stretch/traits.ts';
import { formatDuration } from '../../model/duration.ts';
import type { RunRecord } from '../../model/record.ts';
import { intersect, lengthOf, totalMs, union } from '../../model/spans.ts';
import type { Interval } from '../../model/verdict.ts';
import type { RuleReaderOptions } from '../rule_reader.ts';
import { gapAdvice, gapsOf } from '../scrapes.ts';
import { at } from '../sentence.ts';
import { GROWTH_MS, type Subject, windowOf } from './layout.ts';
import type { ErrorsAbsent, Measured } from './measured.ts';
import { findOutlook, type Outlook } from './outlook.ts';
import { withoutOwnScrapes } from './own_scrapes.ts';
import { beginsCalmly } from './readings.ts';
import { type Summed, summedTracks } from './sums.ts';
import type { Track } from './tracks.ts';
import { Trial } from './trial.ts';

/** The interval of scrapes and evaluations that is assumed for a team without a `prometheus.yml`. */
export const ASSUMED_INTERVAL_MS = 15_000;
/** Any gap may hide a firing. A firing is in doubt only if most of the time that it rests on was not seen. */
const UNSEEN_SHARE_MAX = 0.5;

/** So many scrapes after a recovery never go on. */
const AFTER_FAULT_TICKS_MIN = 3;

const WAIVE = 'or mark it `not_judged`';
const WORD_UNPROVEN = 'only a run with errors can confirm that the rule matches their labels';

/** What the forecasts of a run share. A rule on pushed series has its own `measured` and `schedule`. */
export interface Surroundings {
  /** Whether requests failed in an incident that no fault caused. */
  readonly haveClientsFailed?: boolean | undefined;
  readonly realTime: RuleReaderOptions;
  /** The rules with the team's evaluation interval. */
  readonly rules: RuleSet;
  readonly intervals: RunRecord['teamIntervals'];
  readonly measured: Measured;
  readonly schedule: Schedule;
  /** Returns a name that no other trial has. */
  readonly nextName: () => string;
}

export class Forecast {
  readonly subject: Subject;
  /** What a reason has to say about the series that the rule lacks. */
  readonly remarks: readonly string[];
  readonly #around: Surroundings;
  readonly #errors: readonly ErrorsAbsent[];
  /** Whether the rule's condition held in the run on timestamps that were set, so that no waiting is assumed. */
  readonly #isOverdue: boolean;
  readonly #scrapeMsOf: (track: Track) => number;
  readonly #outlooks = new Map<string, Promise<Outlook>>();

  private constructor(
    parts: { subject: Subject; remarks: string[]; errors: ErrorsAbsent[]; isOverdue: boolean },
    around: Surroundings,
    scrapeMsOf: (track: Track) => number,
  ) {
    this.subject = parts.subject;
    this.remarks = parts.remarks;
    this.#errors = parts.errors;
    this.#isOverdue = parts.isOverdue;
    this.#around = around;
    this.#scrapeMsOf = scrapeMsOf;
  }

  /**
   * @param written a judgeable rule of the reader in real time
   * @param hasHeld whether its condition held in the run
   */
  static async open(written: AlertingRule, hasHeld: boolean, around: Surroundings): Promise<Forecast> {
    const { realTime, rules, measured } = around;
    const rule = rules.alerts.get(written.name)![realTime.rules.alerts.get(written.name)!.indexOf(written)]!;
    const traits = findTraits(rule, rules);
    const errors = await measured.errorSelectors(written);
    const raw = rawSelectors(rule, rules);
    const isRaw = (selector: string) => raw.some(({ text }) => text === selector);
    const standIns = errors.filter(({ selector }) => isRaw(selector)).map(({ anyOutcome }) => anyOutcome);
    const tracks = await measured.tracks([...raw.map(({ text }) => text), ...standIns], traits.rated);
    const scrapeMsOf = scrapeIntervals(written, around);
    const unranged = raw.filter(({ range }) => range === '').map(({ name }) => name);
    const isTotal = ({ kind, labels, totals }: Track) =>
      kind === 'counter' && unranged.includes(labels.__name__!) && totals.at(-1)! > 0;
    const isOverdue = hasHeld && tracks.every(({ values }) => values.at(-1) !== 0);
    // An age that is too high already, and that nothing renews, needs no time to reach its limit.
    const isAgeOver =
      isOverdue &&
      traits.age?.isOfProcess === false &&
      !lowIsBad(rule.expression) &&
      tracks.every(({ kind }) => kind !== 'clock');
    const subject: Subject = {
      rule,
      rules,
      traits: isAgeOver ? { ...traits, age: undefined } : traits,
      tracks: traits.expectsNegative ? tracks.map((track) => ({ ...track, isSigned: true })) : tracks,
      ticks: measured.ticks,
      scrapeMs: tracks.reduce((longest, track) => Math.max(longest, scrapeMsOf(track)), 0),
      readsTotals: tracks.some(isTotal),
    };
    return new Forecast(
      { subject, remarks: await absentErrors(errors, around), errors, isOverdue },
      around,
      scrapeMsOf,
    );
  }

  get schedule(): Schedule {
    return this.#around.schedule;
  }

  /** Lets a healthy time begin soon after its fault, if the rule's series show nothing of the fault by then. */
  widened(situation: Situation): Situation {
    const { tracks, ticks } = this.subject;
    const { settlingFrom, played } = situation;
    const from = (settlingFrom ?? played.from) + AFTER_FAULT_TICKS_MIN * ticks.grid.stepMs;
    const wider = { from, to: played.to };
    const isWider = from < played.from && beginsCalmly(tracks, windowOf(wider, ticks));
    return isWider ? { ...situation, played: wider, measured: wider } : situation;
  }

  /** @param lostLabels says which alerts are about nodes that a fault took for good, and do not count */
  outlook(situation: Situation, lostLabels?: (labels: Interval['labels']) => boolean): Promise<Outlook> {
    if (lostLabels !== undefined) return this.#find(situation, (labels) => !lostLabels(labels));
    const key = JSON.stringify(situation);
    if (!this.#outlooks.has(key))
      this.#outlooks.set(
        key,
        this.#find(situation, () => true),
      );
    return this.#outlooks.get(key)!;
  }

  async #find(situation: Situation, counts: (labels: Interval['labels']) => boolean): Promise<Outlook> {
    const { subject } = this;
    const { realTime, nextName, measured } = this.#around;
    const { api, run } = realTime;
    const obstacle = subject.traits.obstacle ?? (this.#isOverdue ? undefined : ageObstacle(subject));
    if (obstacle !== undefined) return { kind: 'unable', because: `it cannot be stretched: ${obstacle}` };
    const scrapeMsOf = this.#scrapeMsOf;
    const share = (track: Track) => Math.min(1, subject.ticks.grid.stepMs / scrapeMsOf(track));
    const sums = new Map<Subject['tracks'], Summed>();
    const summed = (tried: Subject) => sums.getOrInsertComputed(tried.tracks, () => summedTracks(tried, scrapeMsOf));
    const outlook = await findOutlook({
      subject,
      situation,
      corrected: withoutOwnScrapes(subject.tracks, subject.ticks.at(run.loading.from), share),
      errors: this.#errors,
      counts,
      store: (tried, layout) =>
        Trial.store(tried, layout, { api, nextName, objectives: run.objectives, scrapeMsOf, summed }),
    });
    const { awaitsJob } = subject.traits;
    if (outlook.kind === 'fires' && awaitsJob !== undefined && (situation.fault === undefined || outlook.afterMs < 0))
      return { kind: 'unable', because: `it cannot be stretched: ${awaitsJob}` };
    if (outlook.kind === 'unable' && outlook.missing !== undefined) {
      const mismatch = await measured.mismatch(outlook.missing);
      return mismatch === undefined ? outlook : { ...outlook, because: `${outlook.because} (${mismatch})` };
    }
    const because =
      outlook.kind === 'fires'
        ? (this.#scrapeGap(situation, UNSEEN_SHARE_MAX) ??
          (await this.#doubt(outlook.firing, situation, outlook.afterMs)))
        : outlook.kind === 'silent'
          ? this.#scrapeGap(situation)
          : undefined;
    return because === undefined ? outlook : { kind: 'unknown', because, mayFire: outlook.kind === 'fires' };
  }

  /** A short run cannot show that something never comes: a series, or an event. */
  async #doubt(firing: readonly Interval[], { fault }: Situation, afterMs: number): Promise<string | undefined> {
    if (fault !== undefined && afterMs >= 0) return undefined;
    const { rule, rules, traits, tracks } = this.subject;
    const absent = partsOf(rule, rules)
      .filter(({ node, text }) => isAbsent(node, text))
      .flatMap(({ node, text }) => selectorsOf({ root: node, text }).map((selector) => selector.text));
    for (const selector of absent)
      if ((await this.#around.measured.labelSets(selector)).length === 0)
        return `it would fire, because no series ever matched \`${selector}\`: check the labels, export the metric from the nodes, ${WAIVE}`;
    const waits = traits.readsEvents && !traits.isRising && firing.every(({ peak }) => peak === 0);
    const isStill = ({ values, bornAt }: Track) => values.subarray(bornAt).every((value) => value === values[bornAt]);
    return waits && tracks.every(isStill)
      ? `it would fire, because the event that it expects never happened in the run, but the event may just be rare: make the load trigger it, ${WAIVE}`
      : undefined;
  }

  /** Objects if the rule's series were not scraped for more than this share of the time that is continued. */
  #scrapeGap({ played }: Situation, share = 0): string | undefined {
    const { scrapeGaps, loading } = this.#around.realTime.run;
    const read = this.subject.tracks.map(({ labels }) => labels);
    const gaps = gapsOf(scrapeGaps, read).filter((each) => intersect([each], [played]).length > 0);
    const [gap] = totalMs(intersect(union(gaps), [played])) > share * lengthOf(played) ? gaps : [];
    return (
      gap && `no scrape of ${gap.target} from ${at(gap.from, loading)} to ${at(gap.to, loading)}: ${gapAdvice(gap)}`
    );
  }
}

/**
 * Returns the team's scrape interval for each track. A rule that was written for frequent scrapes gets those, unless the
 * team's `prometheus.yml` says otherwise and the run is too short for the rule.
 */
function scrapeIntervals(
  rule: AlertingRule,
  { realTime, intervals, measured }: Surroundings,
): (track: Track) => number {
  const { rules, run } = realTime;
  const tickMs = measured.ticks.grid.stepMs;
  const ranges = [rule, ...dependencies(rule, rules)].flatMap(({ expression }) =>
    selectorsOf(expression).flatMap(({ rangeMs }) => rangeMs ?? []),
  );
  const isBinding = intervals !== undefined && !fitsInto(lengthOf(run.loading), rule, rules, tickMs);
  return ({ labels: { job = '' }, pushedAtHomeMs }) => {
    if (pushedAtHomeMs !== undefined) return 2 * pushedAtHomeMs <= Math.min(...ranges) ? pushedAtHomeMs : tickMs;
    const statedMs = intervals === undefined ? ASSUMED_INTERVAL_MS : (intervals.byJob[job] ?? intervals.scrapeMs);
    return isBinding || 2 * statedMs <= Math.min(...ranges) ? statedMs : tickMs;
  };
}

/** An age that nothing renewed in the run grows without end, although a job that runs hourly may be well. */
function ageObstacle({ traits: { age }, tracks }: Subject): string | undefined {
  if (age === undefined) return undefined;
  const limit = Number.isFinite(age.limitMs) ? ` with ${formatDuration(age.limitMs)}` : '';
  if (age.isOfProcess)
    return age.limitMs <= GROWTH_MS
      ? undefined
      : `it compares the age ${age.quoted}${limit}, and a run's processes have only just started`;
  return tracks.length === 0 || tracks.some(({ kind }) => kind === 'clock')
    ? undefined
    : `it compares the age ${age.quoted}${limit}, and nothing reset it during the run: a periodic job may not have run yet`;
}

async function absentErrors(errors: readonly ErrorsAbsent[], { measured, haveClientsFailed }: Surroundings) {
  const found = await Promise.all(errors.map(({ selector }) => measured.labelSets(selector)));
  const absent = errors.filter((_, i) => found[i]!.length === 0);
  if (absent.length === 0) return [];
  const selectors = listText(absent.map(({ selector }) => `\`${selector}\``));
  const unproven = absent.some(({ isPresumed }) => isPresumed) ? [WORD_UNPROVEN] : [];
  const meaning = haveClientsFailed ? 'it saw none of the failed requests' : 'no errors';
  return [`${meaning}: ${selectors} had no series, while other outcomes did`, ...unproven];
}
