/**
 * The extra queries for judging an existing system from its copied series. Its Prometheus has its own scrape interval,
 * may have missed scrapes and may use other labels. Each of these could be mistaken for silence or for a firing.
 */

import { type Selector, selectorsOf } from '../inputs/rules/expression.ts';
import { type AlertingRule, dependencies, type Rule, type RuleSet, rawSelectors } from '../inputs/rules/rule_set.ts';
import { shortRange } from '../inputs/rules/short_range.ts';
import { SCRAPES, slowestCadenceMs } from '../model/observed.ts';
import type { Span } from '../model/verdict.ts';
import { type MatrixSeries, type PromApi, timesOf } from '../programs/prometheus/api.ts';
import type { RuleData, RunFacts } from './inputs.ts';
import { gaps, INTERVALS_MAX } from './scrapes.ts';

export interface ExistingSystemOptions {
  readonly api: PromApi;
  readonly rules: RuleSet;
  readonly data: Span;
  readonly window: Span;
  /** The names of the metrics that Gameday filled in because only a run exports them. */
  readonly standIns: readonly string[];
}

export class ExistingSystem {
  readonly #options: ExistingSystemOptions;
  readonly #asked = new Map<string, Promise<MatrixSeries[]>>();

  constructor(options: ExistingSystemOptions) {
    this.#options = options;
  }

  /** Explains why the rule cannot be judged on the stored series, however long the window is; null if it can. */
  async objection(rule: AlertingRule): Promise<string | null> {
    const { rules, standIns } = this.#options;
    const raw = rawSelectors(rule, rules);
    if (raw.length > 0 && raw.every(({ name }) => name !== null && standIns.includes(name))) {
      const names = [...new Set(raw.map(({ name }) => name))].join(', ');
      return `it only uses metrics that a run exports about itself (${names}), so it would say nothing about this system`;
    }
    for (const part of [rule, ...dependencies(rule, rules)]) {
      for (const selector of selectorsOf(part.expression)) {
        const short = await this.#shortRange(part, selector);
        if (short !== null) return short;
      }
    }
    return null;
  }

  /** The rule's selectors, required or not, that matched nothing in the window. They may be why it fires. */
  async unmatched(rule: AlertingRule): Promise<Required<Pick<RuleData, 'unmatched' | 'matchesNothing'>>> {
    const { window, rules, standIns } = this.#options;
    const raw = rawSelectors(rule, rules);
    const found = await Promise.all(raw.map((selector) => this.#series(selector.text)));
    const texts = raw.filter(
      (_, i) => !found[i]!.some((series) => timesOf(series).some((time) => time >= window.from)),
    );
    // Series that Gameday filled in do not show that the system was found.
    const own = raw.filter(({ name }) => name === null || !standIns.includes(name));
    return {
      unmatched: [...new Set(texts.map(({ text }) => text))],
      matchesNothing: own.every((selector) => texts.includes(selector)),
    };
  }

  /**
   * The parts of the window in which a target that the rule reads was not scraped or, without an `up` series, had no
   * samples. A failed scrape is no gap: reporting a target that is down is up to the rules.
   */
  async scrapeGaps(rule: AlertingRule): Promise<RunFacts['scrapeGaps'][number][]> {
    const { rules, standIns, window } = this.#options;
    const scrapes = await this.#series(SCRAPES);
    const found = new Map<string, Span & { readonly target: string }>();
    for (const { text, name } of rawSelectors(rule, rules)) {
      if (name === null || standIns.includes(name)) continue;
      // Ignore series that ended before the window.
      const series = (await this.#series(text)).filter((one) => timesOf(one).some((time) => time >= window.from));
      for (const { target, times, cadenceMs } of sourcesOf(text, series, scrapes)) {
        for (const gap of gaps(times, window, INTERVALS_MAX * cadenceMs))
          found.set(`${target} ${gap.from}`, { ...gap, target });
      }
    }
    return [...found.values()];
  }

  /** The longest time between two samples among the series of a raw selector; null if none has two. */
  async intervalMs({ text }: Selector): Promise<number | null> {
    return slowestCadenceMs((await this.#series(text)).map(timesOf));
  }

  async #shortRange(part: Rule, selector: Selector): Promise<string | null> {
    const { rules, standIns } = this.#options;
    const { name, range } = selector;
    if (range === '' || name === null || standIns.includes(name)) return null;
    const recorded = rules.recordings.get(name);
    const intervalMs =
      recorded === undefined
        ? await this.intervalMs(selector)
        : Math.max(...recorded.map(({ group }) => group.intervalMs));
    return intervalMs === null ? null : shortRange(part, selector, intervalMs);
  }

  #series(selector: string): Promise<MatrixSeries[]> {
    const { api, data } = this.#options;
    const asked = this.#asked.get(selector) ?? api.samples(selector, data.to, data.to - data.from + 1);
    this.#asked.set(selector, asked);
    return asked;
  }
}

interface Source {
  readonly target: string;
  readonly times: readonly number[];
  /** The interval between samples; 0 if it is unknown, which makes the whole window a gap. */
  readonly cadenceMs: number;
}

/** The targets that the series come from, each with its scrape times. */
function sourcesOf(selector: string, series: readonly MatrixSeries[], scrapes: readonly MatrixSeries[]): Source[] {
  const scraped = new Set<MatrixSeries>();
  const without: MatrixSeries[] = [];
  const byInstance = Map.groupBy(scrapes, ({ labels }) => labels.instance);
  for (const one of series) {
    const own = (byInstance.get(one.labels.instance) ?? []).filter((scrape) => isScrapeOf(scrape.labels, one.labels));
    for (const scrape of own) scraped.add(scrape);
    if (own.length === 0) without.push(one);
  }
  const sources = [...scraped].map((scrape) => ({
    target: `${scrape.labels.instance} (job ${scrape.labels.job})`,
    times: timesOf(scrape),
    cadenceMs: slowestCadenceMs([timesOf(scrape)]) ?? 0,
  }));
  // Series that were pushed, or copied without `up`, are treated as one source.
  const times = [...new Set(without.flatMap(timesOf))].sort((a, b) => a - b);
  const cadenceMs = slowestCadenceMs(without.map(timesOf)) ?? 0;
  return without.length === 0 ? sources : [...sources, { target: `\`${selector}\``, times, cadenceMs }];
}

/** Whether an `up` series belongs to the target of the series: same job and instance, and no conflicting label. */
function isScrapeOf(scrape: Readonly<Record<string, string>>, series: Readonly<Record<string, string>>): boolean {
  if (scrape.job !== series.job || scrape.instance !== series.instance) return false;
  return Object.entries(scrape).every(
    ([label, value]) => label === '__name__' || series[label] === undefined || series[label] === value,
  );
}
