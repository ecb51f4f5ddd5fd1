/** Reads what a run measured for a rule: the raw series behind it, and which missing ones mean "no errors". */

import { analysisOf } from '../../inputs/rules/analysis.ts';
import { parseExpression, parseSelector } from '../../inputs/rules/expression.ts';
import type { AlertingRule } from '../../inputs/rules/rule_set.ts';
import type { RunRecord } from '../../model/record.ts';
import type { Span } from '../../model/verdict.ts';
import type { MatrixSeries } from '../../programs/prometheus/api.ts';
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
  readonly #series = new Map<string, Promise<MatrixSeries[]>>();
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
    for (const selector of selectors.filter((each) => !this.#series.has(each)))
      this.#series.set(selector, this.#options.api.queryRange(selector, this.ticks.grid));
    const found = (await Promise.all(selectors.map((selector) => this.#series.get(selector)!))).flat();
    const hints = { isCounter: this.#record.isCounter ?? {}, rated: new Set(rated) };
    const isOfCluster = this.#record.kubernetes !== undefined;
    const distinct = new Map(found.map((series) => [keyOf(series.labels), series]));
    return [...distinct.values()].flatMap((series) => {
      const pusher = this.#pushers.find((each) => isFrom(series.labels, each));
      const tracks = toTracks(series, this.ticks, hints).map((track) => ({ ...track, isOfCluster }));
      return tracks.map((track) => (pusher ? asPushed(track, pusher, this.ticks) : withSpreadSteps(track, this.ticks)));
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
