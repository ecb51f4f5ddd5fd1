/** Queries alerting rules of one rule set against one Prometheus, after computing the recording rules that they read. */

import { mapConcurrently } from '../../basics/map_concurrently.ts';
import {
  type AlertingRule,
  checkJudgeable,
  dependencies,
  type RecordingRule,
  type RuleSet,
  rawSelectors,
} from '../inputs/rules/rule_set.ts';
import { shortRangeOfNodes } from '../inputs/rules/short_range.ts';
import { type ErrorCode, GamedayError } from '../model/error.ts';
import type { Span } from '../model/verdict.ts';
import type { PromApi } from '../programs/prometheus/api.ts';
import { type AlertLife, alertLife } from './alert_state.ts';
import type { QueriedRule } from './evaluate.ts';
import type { ExistingSystem } from './existing_queries.ts';
import type { NoRuleData, RunFacts } from './inputs.ts';
import { judgedExpression, materialise } from './materialise.ts';
import { type LiveRun, type Question, RuleQuerier, ruleFacts } from './rule_queries.ts';
import { gapsOf } from './scrapes.ts';

/** The number of rules that are queried at once, which bounds the memory for their results. */
export const RULES_AT_ONCE = 4;

const PROGRESS_MS = 3000;

/** Works on a few rules at a time. If that takes long, it says every few seconds how many are done. */
export function mapRules<In, Out>(
  what: string,
  inputs: readonly In[],
  onProgress: RuleReaderOptions['onProgress'],
  work: (input: In) => Promise<Out>,
  atOnce = RULES_AT_ONCE,
): Promise<Out[]> {
  let done = 0;
  const timer = setInterval(() => onProgress?.(`${what}: ${done} of ${inputs.length}`), PROGRESS_MS);
  const counted = (input: In) => work(input).finally(() => done++);
  return mapConcurrently(inputs, atOnce, counted).finally(() => clearInterval(timer));
}

export interface RuleReaderOptions {
  readonly api: PromApi;
  readonly rules: RuleSet;
  readonly live: LiveRun | null;
  /** From the first sample to the end of the judged window. */
  readonly data: Span;
  readonly run: RunFacts;
  /** Present only when an existing system is judged. */
  readonly existing?: ExistingSystem;
  readonly onProgress?: (line: string) => void;
}

export class RuleReader {
  readonly options: RuleReaderOptions;
  readonly #querier: RuleQuerier;
  /** The recording rules that were computed, each with its error message if that failed. */
  readonly #computed = new Map<RecordingRule, string | undefined>();

  constructor(options: RuleReaderOptions) {
    const { api, rules, live, data, run } = options;
    this.options = options;
    this.#querier = new RuleQuerier({ api, rules, live, data, window: run.window, loading: run.loading });
  }

  /** Computes the recording rules that the alerting rules depend on, in dependency order. One call at a time. */
  async prepare(alerting: readonly AlertingRule[]): Promise<void> {
    const { rules, api, onProgress } = this.options;
    const wanted = new Set<RecordingRule>();
    for (const rule of alerting) {
      const read = await tolerated(() => dependencies(rule, rules));
      if ('value' in read)
        for (const recording of read.value) if (!this.#computed.has(recording)) wanted.add(recording);
    }
    if (wanted.size > 0) onProgress?.(`computing ${wanted.size} recording rules`);
    // The rules come in dependency order, so each waits only for those that have begun.
    const begun = new Map<RecordingRule, Promise<void>>();
    const compute = async (rule: RecordingRule) => {
      await Promise.all(dependencies(rule, rules).map((read) => begun.get(read)));
      const grid = this.#querier.grid(rule.group.key, rule.group.intervalMs);
      const done = await tolerated(() => materialise(rule, rules, grid, api));
      this.#computed.set(rule, 'because' in done ? done.because : undefined);
    };
    // Rules of one name may write the same series, so they keep their order.
    const last = new Map<string, Promise<void>>();
    await mapRules('computing recording rules', [...wanted], onProgress, (rule) => {
      const computing = Promise.resolve(last.get(rule.name)).then(() => compute(rule));
      last.set(rule.name, computing);
      begun.set(rule, computing);
      return computing;
    });
  }

  /** Returns when a prepared rule was pending and firing, without asking what its silence proves. */
  async life(rule: AlertingRule): Promise<AlertLife> {
    const { api, rules } = this.options;
    const grid = this.#querier.grid(rule.group.key, rule.group.intervalMs);
    return alertLife(
      await api.queryRange(judgedExpression(rule.expression, rules), grid),
      ruleFacts(rule, rules),
      grid,
    );
  }

  async queried(rule: AlertingRule, question?: Question): Promise<QueriedRule> {
    const { rules, live, run, existing: system } = this.options;
    const queried = await tolerated(async () => {
      checkJudgeable(rule, rules, live?.rules);
      for (const recording of dependencies(rule, rules)) {
        const because = this.#computed.get(recording);
        if (because !== undefined)
          throw new GamedayError('QUERY_FAILED', `its recording rule ${recording.name} cannot be computed: ${because}`);
      }
      const objection =
        system === undefined ? shortRangeOfNodes(rule, rules, run.scrapeIntervalMs) : await system.objection(rule);
      if (objection) throw new GamedayError('EXPRESSION_UNSUPPORTED', objection);
      return this.#querier.query(rule, question);
    });
    if ('because' in queried) return { rule: ruleFacts(rule, rules), data: queried, run };
    const { facts, data } = queried.value;
    if (system === undefined) return { rule: facts, data, run: { ...run, scrapeGaps: await this.#gapsOf(rule) } };
    const unmatched = await system.unmatched(rule);
    const scrapeGaps = await system.scrapeGaps(rule);
    return { rule: facts, data: { ...data, ...unmatched }, run: { ...run, scrapeGaps } };
  }

  async #gapsOf(rule: AlertingRule): Promise<RunFacts['scrapeGaps']> {
    const { api, rules, run, data } = this.options;
    const selectors = run.scrapeGaps.some(({ slow }) => slow) ? rawSelectors(rule, rules).map(({ text }) => text) : [];
    return gapsOf(run.scrapeGaps, selectors.length === 0 ? [] : await api.series(selectors, data.from, data.to));
  }
}

/** The rule errors that do not show the rule to be invalid, so that it may have fired. */
const QUERY_ERRORS: ReadonlySet<ErrorCode> = new Set(['QUERY_FAILED', 'QUERY_TIMEOUT', 'RESULT_UNSUPPORTED']);

/** Errors that affect only one rule. Any other error ends the judgement. */
const RULE_ERRORS: ReadonlySet<ErrorCode> = new Set([
  'EXPRESSION_INVALID',
  'EXPRESSION_UNSUPPORTED',
  'RULES_CYCLE',
  ...QUERY_ERRORS,
]);

/** Returns the result of `work`, or the message of an error that affects only one rule. */
export async function tolerated<T>(work: () => T | Promise<T>): Promise<{ readonly value: T } | NoRuleData> {
  try {
    return { value: await work() };
  } catch (error) {
    if (error instanceof GamedayError && RULE_ERRORS.has(error.code))
      return { because: error.message, mayHaveFired: QUERY_ERRORS.has(error.code) };
    throw error;
  }
}
