/**
 * Stores one continuation of a rule's series beside those of the run, under a prefix of its own, and evaluates the rule on
 * it with the reader that judges in real time.
 */

import type { Condition } from '../../inputs/rules/conditions.ts';
import { calledFunction, type Expression, edited, readExpression } from '../../inputs/rules/expression.ts';
import { type AlertingRule, dependencies, type Rule, type RuleSet } from '../../inputs/rules/rule_set.ts';
import { partsIn } from '../../inputs/rules/stretch/parts.ts';
import { GamedayError } from '../../model/error.ts';
import type { Interval } from '../../model/verdict.ts';
import type { PromApi } from '../../programs/prometheus/api.ts';
import { keyOf, labelsAgree } from '../../programs/prometheus/pieces.ts';
import { store } from '../../programs/prometheus/write_series.ts';
import type { AlertLife } from '../alert_state.ts';
import { withSelectors } from '../dead_ends/outcomes.ts';
import type { QueriedRule } from '../evaluate.ts';
import type { RunFacts } from '../inputs.ts';
import { judgedExpression } from '../materialise.ts';
import { RuleReader, tolerated } from '../rule_reader.ts';
import { type Layout, type Subject, thinned } from './layout.ts';
import type { Summed } from './sums.ts';
import { continuedSeries } from './timeline.ts';
import type { Track } from './tracks.ts';

/** The most samples of one continuation, before any are added up. They take a few seconds to write. */
const SAMPLES_MAX = 3_000_000;

export interface TrialOptions {
  readonly api: PromApi;
  /** Returns a name that no other trial of the run has. */
  readonly nextName: () => string;
  readonly objectives: RunFacts['objectives'];
  /** Gives the time between two scrapes of a series at home. */
  readonly scrapeMsOf: (track: Track) => number;
  readonly summed: (subject: Subject) => Summed;
}

/** One series of a comparison, with its limit at each time. */
export interface Compared {
  /** The same for this series in every trial. */
  readonly key: string;
  readonly times: readonly number[];
  readonly values: readonly number[];
  readonly limits: readonly number[];
}

/** The number of times at which a comparison is evaluated. It is prime, so that they are in step with no period. */
const COMPARED_TIMES = 61;

export class Trial {
  readonly layout: Layout;
  readonly #subject: Subject;
  readonly #options: TrialOptions;
  readonly #name: string;
  #life: Promise<AlertLife> | undefined;
  #asWritten: Promise<[RuleReader, AlertingRule]> | undefined;

  private constructor(subject: Subject, layout: Layout, options: TrialOptions) {
    this.layout = layout;
    this.#subject = subject;
    this.#options = options;
    this.#name = options.nextName();
  }

  /** Throws EXPRESSION_UNSUPPORTED if the rule needs too many samples. */
  static async store(subject: Subject, layout: Layout, options: TrialOptions): Promise<Trial> {
    const intervalOf = (track: Track) => thinned(options.scrapeMsOf(track), layout.enoughMs);
    const samples = subject.tracks.reduce((sum, track) => sum + (layout.endMs - layout.startMs) / intervalOf(track), 0);
    if (samples > SAMPLES_MAX)
      throw new GamedayError(
        'EXPRESSION_UNSUPPORTED',
        `its series would need ${Math.ceil(samples / 1e6)} million samples to cover the rule's time range, but the limit is ${SAMPLES_MAX / 1e6} million: mark it \`not_judged\``,
      );
    const withTracks = async (tracks: readonly Track[]) => {
      const trial = new Trial(subject, layout, options);
      await store(continuedSeries(tracks, layout, `${trial.#name}:`, intervalOf), options.api);
      return trial;
    };
    // Rough sums show that a rule is quiet, but not when it fires.
    const { exact, rough } = options.summed(subject);
    const small = 2 * rough.length <= exact.length ? await withTracks(rough) : undefined;
    return small && (await small.#isQuiet()) ? small : withTracks(exact);
  }

  /** Evaluates the rule, and nothing else. */
  async firings(): Promise<readonly Interval[]> {
    return (await this.#evaluated()).firing;
  }

  /** Whether the rule's condition never holds in the time that counts. */
  async #isQuiet(): Promise<boolean> {
    const { hasPast, lasting, countsFromMs } = this.layout;
    const life = await tolerated(() => this.#evaluated());
    const isOver = ({ to }: Interval) => to <= (hasPast ? lasting.from : countsFromMs);
    return 'value' in life && life.value.pending.every(isOver) && life.value.firing.every(isOver);
  }

  #evaluated(): Promise<AlertLife> {
    this.#life ??= this.#prepared().then(([reader, rule]) => reader.life(rule));
    return this.#life;
  }

  /**
   * Evaluates the rule, and asks whether it could have fired.
   * @param instead selectors that take the place of others
   */
  async queried(instead: ReadonlyMap<string, string> = new Map()): Promise<QueriedRule> {
    const [reader, rule] = await this.#prepared(instead);
    return reader.queried(rule);
  }

  /** Evaluates both sides of a comparison of the rule in the steady part of the continuation. */
  async compared({ value, comparison }: Condition): Promise<Compared[]> {
    const [reader] = await this.#prepared();
    const { from, to } = this.layout.steady;
    const grid = { fromMs: from, toMs: to, stepMs: Math.ceil((to - from) / COMPARED_TIMES) };
    const query = (text: string) =>
      this.#options.api.queryRange(judgedExpression(this.#moved(readExpression(text)), reader.options.rules), grid);
    const [lines, limits] = await Promise.all([query(value), query(comparison!.limit)]);
    return lines.flatMap(({ labels: { __name__: _, ...labels }, points }) => {
      const limit = limits.length === 1 ? limits[0] : limits.find((each) => labelsAgree(labels, each.labels));
      const limitAt = new Map(limit?.points);
      const known = points.filter(([time, each]) => Number.isFinite(each) && Number.isFinite(limitAt.get(time)));
      const [times, values] = [known.map(([time]) => time), known.map(([, each]) => each)];
      return known.length === 0
        ? []
        : { key: keyOf(labels), times, values, limits: times.map((time) => limitAt.get(time)!) };
    });
  }

  #moved(expression: Expression): Expression {
    return withClockAhead(expression, this.#subject.ticks.timeOf(this.layout.clockAt) - this.layout.startMs);
  }

  #prepared(instead: ReadonlyMap<string, string> = new Map()): Promise<[RuleReader, AlertingRule]> {
    if (instead.size > 0) return this.#prepare(instead);
    this.#asWritten ??= this.#prepare(instead);
    return this.#asWritten;
  }

  async #prepare(instead: ReadonlyMap<string, string>): Promise<[RuleReader, AlertingRule]> {
    const { rule: written, rules: all } = this.#subject;
    const { api, objectives } = this.#options;
    const name = this.#name;
    const { startMs, endMs, lasting, enoughMs, enoughForAlertMs } = this.layout;
    const moved = <Kind extends Rule>(rule: Kind, enough: number): Kind => ({
      ...rule,
      expression: this.#moved(withSelectors(rule.expression, instead)),
      group: { ...rule.group, intervalMs: thinned(rule.group.intervalMs, enough) },
    });
    const recordings = dependencies(written, all).map((recording) => moved(recording, enoughMs));
    const rules: RuleSet = {
      alerts: new Map(),
      recordings: Map.groupBy(recordings, (recording) => recording.name),
      evaluationIntervalMs: all.evaluationIntervalMs,
      variant: { raw: `${name}:`, recorded: `${name}:${instead.size === 0 ? '' : 'any:'}judged:` },
    };
    const window = { from: startMs, to: endMs };
    const run = {
      window,
      loading: lasting,
      faults: [],
      objectives,
      scrapeGaps: [],
      scrapeIntervalMs: 0,
      interrupted: false,
    };
    const reader = new RuleReader({ api, rules, live: null, data: window, run });
    const rule = moved(written, enoughForAlertMs);
    await reader.prepare([rule]);
    return [reader, rule];
  }
}

/** A continuation is stored in the past, so the functions that read the clock get the difference added. */
function withClockAhead(expression: Expression, aheadMs: number): Expression {
  const { root, text } = expression;
  const edits = partsIn({ node: root, text })
    .filter(({ node }) => /^(time|timestamp|ts_of_\w+)$/.test(calledFunction(node, text)))
    .flatMap(({ node: { from, to } }) => [
      { from, to: from, text: '(' },
      { from: to, to, text: ` + ${aheadMs / 1000})` },
    ]);
  return edits.length === 0 ? expression : readExpression(edited(text, edits));
}
