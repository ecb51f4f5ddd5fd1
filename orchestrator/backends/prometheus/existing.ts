/**
 * Judges an existing system in place of a run. Its series are copied from its own Prometheus into the run directory, with the scenario's
 * rules and objectives. Nothing is started, loaded or broken.
 */

import type { RunContext } from '../../context/run_context.ts';
import { rulesOf } from '../../inputs/project.ts';
import { type LabelMatcher, type Selector, selectorsOf } from '../../inputs/rules/expression.ts';
import { type AlertingRule, dependencies, type RuleSet, reactionTime } from '../../inputs/rules/rule_set.ts';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import { type ErrorCode, GamedayError } from '../../model/error.ts';
import { existingText } from '../../model/existing_text.ts';
import { withOthers } from '../../model/other_alerts.ts';
import type { ExistingRecord } from '../../model/record.ts';
import type { Scenario } from '../../model/scenario.ts';
import type { Span } from '../../model/verdict.ts';
import { PromApi } from '../../programs/prometheus/api.ts';
import { authorization, type Endpoint } from '../../programs/prometheus/endpoint.ts';
import type { WrittenSeries } from '../../programs/prometheus/remote_write.ts';
import { backfill, changesOfFiles, type Source, writeRules } from '../../run/index.ts';
import { type Copy, copySeries } from './copy.ts';
import { isObjective, type StandIn, standIns } from './stand_ins.ts';

export interface ExistingSystem {
  readonly prometheus: Endpoint;
  readonly match: readonly LabelMatcher[];
  /** The time range to judge. Its end is not in the future. */
  readonly window: Span;
  /** The timeout of one query. The default is 30 s. */
  readonly timeoutMs?: number;
  /** The most samples to copy. The default is 2 million. */
  readonly samplesMax?: number;
}

/** The lookback delta of Prometheus: how far an instant query looks back for a sample. */
const LOOKBACK_MS = 300_000;
/** The evaluation interval if no series shows a scrape interval. There is nothing to evaluate then. */
const INTERVAL_MS = 15_000;

export function existingSystem(existing: ExistingSystem): Source {
  return { tools: [], gather: (run) => copyExisting(run, existing) };
}

/** Leaves the run directory as a run does: rules, series, and `run.json` up to the verdict. Throws GamedayError. */
async function copyExisting(
  { options, journal, registry, tools }: RunContext,
  existing: ExistingSystem,
): Promise<void> {
  const { root, loaded, emit } = options;
  const { window, prometheus, match } = existing;
  const { scenario, notJudged } = withoutFaults(loaded.scenario);
  journal.update({ scenario, faults: [] });
  const rules = await rulesOf(root, loaded);
  const changes = await changesOfFiles(loaded.home, loaded.manifest.files.rules);
  if (changes.length > 0) journal.update({ changes });
  const data = { from: window.from - warmUpMs(criteriaRules(scenario, rules), rules), to: window.to };
  const copy = await copyFromSource(
    existing,
    { ...loaded, scenario },
    rules,
    data,
    (what) => emit({ type: 'judging', what }),
    options.signal,
  );
  const intervalMs = copy.intervalMs ?? INTERVAL_MS;
  const substitutes = standIns(scenario, copy.found);
  writeRules(options, journal.directory.path, intervalMs);
  const series = [...copy.series, ...substitutes.map((standIn) => standInSeries(standIn, data, intervalMs))];
  await backfill(journal.directory.path, { signal: options.signal, registry, tools }, (write) => write(series));
  const observed: ExistingRecord = {
    prometheus: prometheus.shown,
    match: match.map(({ text }) => text),
    dataFrom: data.from,
    series: copy.series.length,
    samples: copy.samples,
    intervalMs,
    notJudged,
    standIns: substitutes.map(({ name }) => name),
    renamed: copy.renamed,
  };
  journal.update({
    startedAt: window.from,
    phases: [
      { name: 'loading', ...window },
      { name: 'settling', from: window.to, to: window.to },
    ],
    observed,
  });
  for (const text of existingText(observed, window)) emit({ type: 'backend', label: 'observed', text });
}

/** Removes the faults from a scenario, since none is injected. Criteria that need a fault are returned as `notJudged`. */
export function withoutFaults(scenario: Scenario): { readonly scenario: Scenario; readonly notJudged: string[] } {
  const criteria = scenario.criteria
    .filter(({ during }) => during === undefined)
    // `stretch` does not apply: the system ran in real time.
    .map(({ stretch: _, ...criterion }) => criterion);
  const notJudged = scenario.criteria
    .filter(({ during }) => during !== undefined)
    .map(({ alert, expect, during }) => `${alert} ${expect} during ${during}`);
  // Without faults, an alert that a fault should have fired is treated like any other alert.
  const all = scenario.criteria.map(({ alert }) => alert);
  const others = scenario.others && { others: { ...scenario.others, stretch: undefined } };
  return { scenario: withOthers({ ...scenario, faults: [], criteria, ...others }, all), notJudged };
}

function criteriaRules({ criteria }: Scenario, rules: RuleSet): AlertingRule[] {
  return [...new Set(criteria.flatMap(({ alert }) => rules.alerts.get(alert) ?? []))];
}

/** How long before the window the rules must start, so that they are in the same state as if they had always run. */
function warmUpMs(alerts: readonly AlertingRule[], rules: RuleSet): number {
  const reactions = alerts.map((rule) => unlessRefused(() => reactionTime(rule, rules) + rule.keepFiringForMs) ?? 0);
  return Math.max(0, ...reactions) + LOOKBACK_MS;
}

/** Undefined if `work` throws a GamedayError. The judge later refuses such a rule, with the reason. */
function unlessRefused<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch (error) {
    if (error instanceof GamedayError) return undefined;
    throw error;
  }
}

async function copyFromSource(
  { prometheus, match, timeoutMs = 30_000, samplesMax }: ExistingSystem,
  { scenario, manifest }: Pick<LoadedScenario, 'scenario' | 'manifest'>,
  rules: RuleSet,
  data: Span,
  onProgress: (what: string) => void,
  signal: AbortSignal,
): Promise<Copy> {
  const source = new PromApi(prometheus.url, { timeoutMs, headers: authorization(prometheus), whole: true });
  const abort = (): void => void source.close();
  signal.addEventListener('abort', abort, { once: true });
  try {
    // Check first that the address is a Prometheus, and that it accepts the credentials.
    await source.query('vector(1)');
    const selectors = criteriaRules(scenario, rules).flatMap(
      (rule) => unlessRefused(() => rawSelectors(rule, rules)) ?? [],
    );
    return await copySeries({
      source,
      selectors,
      data,
      onProgress,
      matchers: match,
      system: manifest.metrics?.job ?? scenario.system,
      samplesMax,
    });
  } catch (error) {
    signal.throwIfAborted();
    throw withAdvice(error);
  } finally {
    signal.removeEventListener('abort', abort);
    await source.close();
  }
}

function rawSelectors(rule: AlertingRule, rules: RuleSet): Selector[] {
  return [rule, ...dependencies(rule, rules)]
    .flatMap((part) => selectorsOf(part.expression))
    .filter(({ name }) => name !== null && !rules.recordings.has(name) && !isObjective(name));
}

function withAdvice(error: unknown): unknown {
  if (!(error instanceof GamedayError)) return error;
  const advice: Partial<Record<ErrorCode, string>> = {
    PROMETHEUS_REFUSED: 'set GAMEDAY_PROMETHEUS_TOKEN, or GAMEDAY_PROMETHEUS_USER and GAMEDAY_PROMETHEUS_PASSWORD',
    PROMETHEUS_UNREACHABLE: 'check the address, and that Prometheus is running',
    QUERY_PARTIAL: 'try again when all of its stores answer',
    QUERY_TIMEOUT: 'try a shorter time (--since, or --from and --to) or fewer series (--match)',
  };
  const hint = advice[error.code];
  return hint === undefined ? error : new GamedayError(error.code, error.message, { hint, cause: error.cause });
}

/** A constant series. Its label `instance="stand-in"` shows that it does not come from the system. */
function standInSeries({ name, labels, value }: StandIn, data: Span, intervalMs: number): WrittenSeries {
  const count = Math.floor((data.to - data.from) / intervalMs) + 1;
  return {
    labels: { __name__: name, job: 'gameday', instance: 'stand-in', ...labels },
    samples: Array.from({ length: count }, (_, i) => ({ timeMs: data.from + i * intervalMs, value })),
  };
}
