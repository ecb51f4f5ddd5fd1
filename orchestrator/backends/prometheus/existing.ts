/**
 * An existing system takes the place of a run: what its own Prometheus has stored of it is copied into the run directory, with the rules and
 * the objectives of the scenario, and judged from there as every run is. Nothing is started, loaded or broken.
 */

import { rulesOf } from '../../home/project.ts';
import { type LabelMatcher, type Selector, selectorsOf } from '../../home/rules/expression.ts';
import { type AlertingRule, dependencies, type RuleSet, reactionTime } from '../../home/rules/rule_set.ts';
import type { ErrorCode } from '../../model/error.ts';
import { GamedayError } from '../../model/error.ts';
import { observedText } from '../../model/existing_text.ts';
import { withOthers } from '../../model/other_alerts.ts';
import type { ObservedRecord } from '../../model/record.ts';
import type { Scenario } from '../../model/scenario.ts';
import type { Span } from '../../model/verdict.ts';
import { PromApi } from '../../programs/prometheus/api.ts';
import { authorization, type Endpoint } from '../../programs/prometheus/endpoint.ts';
import type { WrittenSeries } from '../../programs/prometheus/remote_write.ts';
import type { RunContext, Source } from '../../run/backend.ts';
import { backfill, writeRules } from '../../run/prometheus/backfill.ts';
import { changesOfFiles } from '../../run/prometheus/changes.ts';
import { type Copy, copySeries } from './copy.ts';
import { isObjective, type StandIn, standIns } from './stand_ins.ts';

export interface ExistingSystem {
  readonly prometheus: Endpoint;
  readonly match: readonly LabelMatcher[];
  /** What is judged; its end is not in the future. */
  readonly window: Span;
  /** For one answer of that Prometheus; 30 s unless given. */
  readonly timeoutMs?: number;
  /** 2 million unless given. */
  readonly samplesMax?: number;
}

/** How far a lookup at a moment reaches back. */
const LOOKBACK_MS = 300_000;
/** Where no series tells how often there is a sample, there is nothing to evaluate either. */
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
  const rules = await rulesOf(root, loaded.home, loaded.manifest);
  const changes = await changesOfFiles(loaded.home, loaded.manifest.files.rules);
  if (changes.length > 0) journal.update({ changes });
  const data = { from: window.from - warmUpMs(criteriaRules(scenario, rules), rules), to: window.to };
  const copy = await copied(existing, scenario, rules, data, (what) => emit({ type: 'judging', what }), options.signal);
  const intervalMs = copy.intervalMs ?? INTERVAL_MS;
  const substitutes = standIns(scenario, copy.found);
  writeRules(options, journal.directory.path, intervalMs);
  const series = [...copy.series, ...substitutes.map((standIn) => written(standIn, data, intervalMs))];
  await backfill(journal.directory.path, { signal: options.signal, registry, tools }, (write) => write(series));
  const observed: ObservedRecord = {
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
  for (const text of observedText(observed, window)) emit({ type: 'backend', label: 'observed', text });
}

/** Nobody breaks what is only looked at: what is asked about a fault is not judged, and the rest as if there were none. */
export function withoutFaults(scenario: Scenario): { readonly scenario: Scenario; readonly notJudged: string[] } {
  const criteria = scenario.criteria
    .filter(({ during }) => during === undefined)
    // Real time has passed here.
    .map(({ stretch: _, ...criterion }) => criterion);
  const notJudged = scenario.criteria
    .filter(({ during }) => during !== undefined)
    .map(({ alert, expect, during }) => `${alert} ${expect} during ${during}`);
  // Where nothing is broken, what a fault would make fire is an alert as any other.
  const all = scenario.criteria.map(({ alert }) => alert);
  return { scenario: withOthers({ ...scenario, faults: [], criteria }, all), notJudged };
}

function criteriaRules({ criteria }: Scenario, rules: RuleSet): AlertingRule[] {
  return [...new Set(criteria.flatMap(({ alert }) => rules.alerts.get(alert) ?? []))];
}

/** From where on rules must be evaluated, so that what they say in the window is what they would have said had they always been there. */
function warmUpMs(alerts: readonly AlertingRule[], rules: RuleSet): number {
  const reactions = alerts.map((rule) => judgeable(() => reactionTime(rule, rules) + rule.keepFiringForMs) ?? 0);
  return Math.max(0, ...reactions) + LOOKBACK_MS;
}

/** Undefined for a rule that the judge will refuse, with a reason. */
function judgeable<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch (error) {
    if (error instanceof GamedayError) return undefined;
    throw error;
  }
}

async function copied(
  { prometheus, match, timeoutMs = 30_000, samplesMax }: ExistingSystem,
  scenario: Scenario,
  rules: RuleSet,
  data: Span,
  onProgress: (what: string) => void,
  signal: AbortSignal,
): Promise<Copy> {
  const source = new PromApi(prometheus.url, { timeoutMs, headers: authorization(prometheus), whole: true });
  const abort = (): void => void source.close();
  signal.addEventListener('abort', abort, { once: true });
  try {
    // First of all: is that a Prometheus, and may we ask it?
    await source.query('vector(1)');
    const selectors = criteriaRules(scenario, rules).flatMap(
      (rule) => judgeable(() => rawSelectors(rule, rules)) ?? [],
    );
    return await copySeries({
      source,
      selectors,
      data,
      onProgress,
      matchers: match,
      system: scenario.system,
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

/** Visibly no series of the system: `instance="stand-in"`. */
function written({ name, labels, value }: StandIn, data: Span, intervalMs: number): WrittenSeries {
  const count = Math.floor((data.to - data.from) / intervalMs) + 1;
  return {
    labels: { __name__: name, job: 'gameday', instance: 'stand-in', ...labels },
    samples: Array.from({ length: count }, (_, i) => ({ timeMs: data.from + i * intervalMs, value })),
  };
}
