/** Says before a run which alerts `stretch: auto` cannot judge, and why. */

import { listText } from '../../../basics/list_text.ts';
import { isAutomatic, OTHERS, withOthers } from '../../model/other_alerts.ts';
import type { Problem } from '../../model/problems.ts';
import type { Criterion, Scenario } from '../../model/scenario.ts';
import { noticeMs, SCRAPE_MS, scrapeTimes } from '../../model/scrape_times.ts';
import { lengthOf } from '../../model/spans.ts';
import { durationLiteral } from '../../model/units.ts';
import { SCRAPES_MIN, type Schedule, tooShortSituation } from '../rules/stretch/plan.ts';
import type { AlertShape, CheckInput } from './check_input.ts';
import { injectionWindows } from './fault_times.ts';

const ALERTS_SHOWN = 5;

/**
 * Says what keeps a rule of the alert from being judged, as in `needs 10s of load …`. Returns undefined if nothing
 * does.
 */
export function stretchObstacle(alert: AlertShape, criterion: Criterion, input: CheckInput): string | undefined {
  const schedule = plannedSchedule(input.scenario, scrapeTimes(input.manifest.metrics).intervalMs);
  const obstacle = alert.stretchObstacle?.();
  const reactionMs = alert.rangeMs + alert.forMs + noticeMs(input.evaluationIntervalMs, schedule.scrapeMs);
  if (obstacle !== undefined && (reactionMs > schedule.loading.to || alert.metrics.length === 0))
    return `cannot be stretched: ${obstacle}`;
  const short = tooShortSituation(criterion, schedule);
  if (short === undefined || reactionMs <= lengthOf(short.played)) return undefined;
  const needed = durationLiteral(SCRAPES_MIN * schedule.scrapeMs);
  return `needs ${needed} ${describeWindow(criterion)} even in stretched time, but has ${durationLiteral(lengthOf(short.played))}`;
}

function describeWindow({ during, outside }: Criterion): string {
  if (during !== undefined) return `during ${during}`;
  return outside === undefined ? 'of load' : `of load outside ${outside === 'faults' ? 'the faults' : outside}`;
}

/** A load without a duration is assumed to last a minute. */
const UNKNOWN_LOAD_MS = 60_000;

function plannedSchedule(scenario: Scenario, scrapeMs: number): Schedule {
  const faults = scenario.faults.flatMap((fault) =>
    injectionWindows(fault).map(({ atMs, healAfterMs }) => ({ name: fault.name, from: atMs, to: atMs + healAfterMs })),
  );
  return {
    loading: { from: 0, to: scenario.load.durationMs || UNKNOWN_LOAD_MS },
    faults,
    scrapeMs: Math.max(SCRAPE_MS, scrapeMs),
  };
}

/** Warns of the alerts covered by `others` that will not be judged, once for each reason. */
export function* unstretchableOthers(input: CheckInput): Iterable<Problem> {
  const { source, scenario, alerts, at } = input;
  const left = withOthers(scenario, alerts.keys()).criteria.flatMap((criterion) => {
    const alert = alerts.get(criterion.alert);
    if (alert === undefined || criterion.byDefault === undefined || !isAutomatic(criterion, alert.isOwn)) return [];
    const obstacle = stretchObstacle(alert, criterion, input);
    const why = alert.unjudged ?? (obstacle && `it ${obstacle}`);
    return why === undefined ? [] : [{ name: alert.name, why }];
  });
  const place = ['criteria', source.criteria?.findIndex(({ alert }) => alert === OTHERS) ?? 0];
  for (const [why, some] of Map.groupBy(left, (each) => each.why)) {
    const names = some.slice(0, ALERTS_SHOWN).map(({ name }) => name);
    const more = some.length > ALERTS_SHOWN ? [`${some.length - ALERTS_SHOWN} more`] : [];
    const reason = some.length === 1 ? why : why.replace(/^it /, 'each ');
    yield at.problem(place, `${listText([...names, ...more])} will not be judged: ${reason}`, 'warning');
  }
}
