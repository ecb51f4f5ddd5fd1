/** Reads what a run measured for a rule: the raw series behind it, and which missing ones mean "no errors". */

import { analysisOf } from '../../inputs/rules/analysis.ts';
import { parseExpression, parseSelector } from '../../inputs/rules/expression.ts';
import type { AlertingRule } from '../../inputs/rules/rule_set.ts';
import type { RunRecord } from '../../model/record.ts';
import type { Span } from '../../model/verdict.ts';
import { keyOf } from '../../programs/prometheus/pieces.ts';
import { errorSelector, selectsErrors } from '../dead_ends/outcomes.ts';
import { type Labels, Probe } from '../dead_ends/probe.ts';
import { whyNoSeries } from '../dead_ends/selector.ts';
import { judgedExpression } from '../materialise.ts';
import { isFrom, type Pusher, SDK_INTERVAL_MS, silenceMsMax } from '../pushes.ts';
import { type RuleReaderOptions, tolerated } from '../rule_reader.ts';
import { withSpreadSteps } from './coarse_tracks.ts';
import { asPushed } from './pushed_tracks.ts';
import { Ticks, type Track, toTracks } from './tracks.ts';

/** The most scrapes before the load that are read. */
const IDLE_TICKS = 6;
/** The longest time without requests that is attributed to k6 starting or ending. */
const IDLE_MS_MAX = 3000;
const SHARED_SERIES_MIN = 1000;

/** A selector of errors that the series of other outcomes can stand in for. */
export interface ErrorsAbsent {
  readonly selector: string;
  readonly anyOutcome: string;
  /** Whether the label's value for a failure is a word that never appeared in the run. */
  readonly isPresumed: boolean;
}

export class Measured {
  readonly ticks: Ticks;
  readonly #options: RuleReaderOptions;
  readonly #record: RunRecord;
  readonly #pushers: readonly Pusher[];
  readonly #series = new Map<string, Promise<Track[][]>>();
  readonly #probe: Probe;

  /**
   * @param options those of the reader in real time, whose recording rules are computed
   * @param pushers those of the series that will be read. No tick is shorter than their intervals.
   */
  constructor(options: RuleReaderOptions, record: RunRecord, pushers: readonly Pusher[] = []) {
    const { loading, window, scrapeIntervalMs } = options.run;
    const pushedMs = pushers.map(({ intervalMs = SDK_INTERVAL_MS }) => intervalMs);
    const stepMs = Math.max(scrapeIntervalMs, options.rules.evaluationIntervalMs, ...pushedMs);
    this.ticks = new Ticks({ fromMs: loading.from - IDLE_TICKS * stepMs, toMs: window.to, stepMs });
    this.#options = options;
    this.#record = record;
    const rewrite = (expr: string) => judgedExpression(parseExpression(expr), options.rules);
    this.#probe = new Probe({ api: options.api, span: options.data, rewrite });
    this.#pushers = pushers;
  }

  /** The part of the load in which requests were sent. */
  async busyTime(): Promise<Span> {
    const { api, run } = this.#options;
    const { from, to } = run.loading;
    const iterations = await api.samples('k6_iterations_total', to, to - from);
    const firsts = iterations.flatMap(({ points }) => points[0]?.[0] ?? []);
    const lasts = iterations.flatMap(({ points }) => points.at(-1)?.[0] ?? []);
    if (firsts.length === 0) return run.loading;
    return { from: Math.min(from + IDLE_MS_MAX, ...firsts), to: Math.max(to - IDLE_MS_MAX, ...lasts) };
  }

  /** Ends the load at the last tick that a push follows, since the last pushes may still have been on their way. */
  pushedPart({ from, to }: Span): Span {
    const { grid, count } = this.ticks;
    const lasts = this.#pushers.flatMap(({ times, intervalMs }) => {
      const last = times.findLast((time) => time <= this.ticks.timeOf(count - 1)) ?? to;
      return to - last <= silenceMsMax(intervalMs) ? last - ((last - grid.fromMs) % grid.stepMs) : [];
    });
    return { from, to: Math.max(from, Math.min(to, ...lasts)) };
  }

  /** Returns the tracks of all series that the selectors match, each once. */
  async tracks(selectors: readonly string[], rated: readonly string[]): Promise<Track[]> {
    const found = await Promise.all([...new Set(selectors)].map((selector) => this.#shared(selector, rated)));
    if (found.length === 1) return found[0]!.flat();
    return [...new Map(found.flat().map((parts) => [keyOf(parts[0]!.labels), parts])).values()].flat();
  }

  /** Only what takes long to read again is kept for other rules, or a rule for each route would keep the whole run. */
  async #shared(selector: string, rated: readonly string[]): Promise<Track[][]> {
    const { name } = parseSelector(selector);
    const key = `${selector} ${rated.filter((each) => each === (name ?? each))}`;
    const found = await this.#series.getOrInsertComputed(key, () => this.#read(selector, rated));
    if (found.length < SHARED_SERIES_MIN) this.#series.delete(key);
    return found;
  }

  /** Returns the tracks of each series. Series with the same samples, as most buckets have, share their numbers. */
  #read(selector: string, rated: readonly string[]): Promise<Track[][]> {
    const hints = { isCounter: this.#record.isCounter ?? {}, rated: new Set(rated) };
    const isOfCluster = this.#record.kubernetes !== undefined;
    const known = new Map<string, Track[]>();
    return this.#options.api.mapRange(selector, this.ticks.grid, (series) => {
      const { labels, points, histograms } = series;
      const convert = () => toTracks(series, this.ticks, hints);
      const key = `${labels.__name__} ${points.map(([time, value]) => `${this.ticks.at(time)}:${value}`).join()}`;
      const pusher = this.#pushers.find((each) => isFrom(labels, each));
      return (histograms.length > 0 ? convert() : known.getOrInsertComputed(key, convert))
        .map((track) => ({ ...track, labels, isOfCluster }))
        .map((track) => (pusher ? asPushed(track, pusher, this.ticks) : withSpreadSteps(track, this.ticks)));
    });
  }

  /** Returns the rule's selectors of errors whose absence would mean "no errors"; see dead_ends/outcomes.ts. */
  async errorSelectors(rule: AlertingRule): Promise<ErrorsAbsent[]> {
    const required = analysisOf(rule, this.#options.rules).selectors.filter((each) => each.required);
    const accepted: ErrorsAbsent[] = [];
    for (const [selector, [same]] of Map.groupBy(required, ({ text }) => text)) {
      const found = errorSelector(same!);
      if (found === null) continue;
      const { matcher, anyOutcome } = found;
      const values = (await this.labelSets(anyOutcome)).map((labels) => labels[matcher.label]!);
      const selects = selectsErrors(matcher, [...new Set(values)]);
      if (selects !== 'no') accepted.push({ selector, anyOutcome, isPresumed: selects === 'presumably' });
    }
    return accepted;
  }

  /** Says what is wrong with a selector that matches nothing, if the other series show it. */
  async mismatch(selector: string): Promise<string | undefined> {
    const found = await tolerated(() => whyNoSeries(this.#probe, parseSelector(selector)));
    const why = 'value' in found ? found.value : undefined;
    return (why?.matcher ?? why?.nearest) && why?.text;
  }

  /** The label sets that a selector matched at some time of the run. */
  async labelSets(selector: string): Promise<Labels[]> {
    const found = await tolerated(() => this.#probe.series(selector));
    return 'value' in found ? found.value : [];
  }
}
