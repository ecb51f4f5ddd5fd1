/** Makes the criteria inconclusive whose alerts have a rule with a dead end. */

import { mapConcurrently } from '../../../basics/map_concurrently.ts';
import { readExpression, type Selector } from '../../inputs/rules/expression.ts';
import { notJudgedLine } from '../../inputs/rules/lacks.ts';
import { type AlertingRule, checkJudgeable, type RuleSet } from '../../inputs/rules/rule_set.ts';
import { isOwnRule } from '../../model/other_alerts.ts';
import type { RunRecord } from '../../model/record.ts';
import type { CriterionResult, DeadEnd } from '../../model/verdict.ts';
import { distinguishingLabels } from '../evaluate.ts';
import { judgedExpression } from '../materialise.ts';
import { isFrom, Pushes, SDK_INTERVAL_MS } from '../pushes.ts';
import { RULES_AT_ONCE, type RuleReader, tolerated } from '../rule_reader.ts';
import { findDeadEnd } from './find.ts';
import { SEVERAL_MATCHES } from './joins.ts';
import { Probe } from './probe.ts';
import { endedByGaps, renewedByValue } from './restarts.ts';

/**
 * @param reader reads in real time
 * @param teamRules returns the same rules with the team's evaluation interval
 */
export async function withDeadEnds(
  results: readonly CriterionResult[],
  reader: RuleReader,
  record: RunRecord,
  teamRules: () => RuleSet,
): Promise<readonly CriterionResult[]> {
  const { api, rules, run } = reader.options;
  const rulesOf = ({ alert, result, firing }: CriterionResult) => {
    const applies = !record.scenario.inapplicable?.some((each) => each.alert === alert);
    // A forbidden firing says more.
    return applies && (result === 'pass' || firing.length === 0)
      ? (rules.alerts.get(alert) ?? []).filter(isOwnRule)
      : [];
  };
  await reader.prepare(results.flatMap(rulesOf));
  const probe = new Probe({
    api,
    span: run.window,
    stepMs: Math.max(run.scrapeIntervalMs, rules.evaluationIntervalMs),
    rewrite: (expr) => judgedExpression(readExpression(expr), rules),
  });
  const intervalAtHome = intervalsAtHome(reader, probe, record, record.teamIntervals ? teamRules() : rules);
  const around = { recordings: rules.recordings, faults: run.faults, intervalAtHome };
  return mapConcurrently(results, RULES_AT_ONCE, async (result) => {
    const seen = { hasFailed: SEVERAL_MATCHES.test(result.reason), hasFired: result.firing.length > 0 };
    for (const rule of rulesOf(result)) {
      const found = await tolerated(async () => {
        checkJudgeable(rule, rules);
        const inExpression = await findDeadEnd(probe, rule.expression.text, { ...around, ...seen });
        if (inExpression !== undefined || seen.hasFired || rule.forMs === 0) return inExpression;
        return (await renewedByValue(probe, rule)) ?? endedByGaps(probe, rule, result.pending, run.faults);
      });
      if ('value' in found && found.value !== undefined) return withDeadEnd(result, rule, rules, found.value);
    }
    return result;
  });
}

/** Returns the function that gives the shortest time between two samples among a selector's series. */
function intervalsAtHome({ options }: RuleReader, probe: Probe, record: RunRecord, atHome: RuleSet) {
  const { api, existing } = options;
  const pushes = new Pushes(api, record);
  const byJob = record.teamIntervals?.byJob ?? {};
  return async (selector: Selector): Promise<number | undefined> => {
    const recordings = atHome.recordings.get(selector.name ?? '');
    if (recordings !== undefined) return Math.min(...recordings.map(({ group }) => group.intervalMs));
    if (existing !== undefined) return (await existing.intervalMs(selector)) ?? undefined;
    const ofPushes = record.pushed === undefined ? 0 : (record.pushed.intervalAtHomeMs ?? SDK_INTERVAL_MS);
    if (selector.rangeMs! >= 2 * Math.max(ofPushes, ...Object.values(byJob))) return undefined;
    const pushers = await pushes.of([selector]);
    const intervals = (await probe.series(selector.text)).map(
      (labels) => pushers.find((each) => isFrom(labels, each))?.intervalAtHomeMs ?? byJob[labels.job ?? ''] ?? 0,
    );
    return intervals.length === 0 ? undefined : intervals.reduce((a, b) => Math.min(a, b));
  };
}

function withDeadEnd(result: CriterionResult, rule: AlertingRule, rules: RuleSet, deadEnd: DeadEnd): CriterionResult {
  const { alert, byDefault } = result;
  const differing = distinguishingLabels(rule, rules.alerts.get(alert)!);
  const { when, recordingRule, cause, advice } = deadEnd;
  const where = recordingRule === undefined ? '' : `in the recording rule ${recordingRule}, `;
  const finding = `${differing && `${differing}: `}it cannot fire${when ? ` ${when}` : ''}: ${where}${cause}`;
  const step = mendText(deadEnd) ?? advice ?? 'correct the rule';
  const line = notJudgedLine({ alert, reason: 'it cannot fire' });
  const accept = byDefault ? `add \`${line}\` to the scenario's criteria` : `write its criterion as \`${line}\``;
  const facts = {
    deadEnd,
    expr: rule.expression.text,
    for: rule.forMs,
    labels: rule.labels,
    annotations: rule.annotations,
  };
  // An alert that had to fire and did not has failed, and this says why.
  if (result.result === 'fail') return { ...result, ...facts, reason: `${result.reason}; ${finding}; ${step}` };
  return {
    ...result,
    ...facts,
    result: 'inconclusive',
    reason: `${finding}; ${step}; to pass without it, ${accept}`,
    couldFire: undefined,
    excuse: undefined,
    caveat: undefined,
    // Nothing rests on lengthened data any more.
    ...(result.stretched && { stretch: undefined, stretched: [] }),
  };
}

function mendText({ mended, wouldHold }: DeadEnd): string | undefined {
  if (mended === undefined) return undefined;
  const held = wouldHold ? ', whose condition held in this run' : '';
  return `try \`${mended.replaceAll(/\s+/g, ' ')}\`${held}`;
}
