/** What a scenario asks of each alert. Version 1 judges the alerts that it names; in version 2 all others must stay silent. */

import { parseDuration } from '../../model/duration.ts';
import { type Asked, OTHERS } from '../../model/other_alerts.ts';
import type { AlertNotJudged, Criterion, OtherAlerts } from '../../model/scenario.ts';
import type { CriterionSource, ScenarioSource } from './document.ts';

/** Not for an alert that is not judged, nor for all others. */
export function isJudgedByName({ alert, not_judged }: CriterionSource, { version }: ScenarioSource): boolean {
  return not_judged === undefined && (version === 1 || alert !== OTHERS);
}

/** What the file says; `withOthers` adds the alerts that it does not name. The source has passed the schema. */
export function criteriaOf(source: ScenarioSource): Asked {
  const { version, criteria = [] } = source;
  const notJudged = criteria.flatMap(({ alert, not_judged: reason }): AlertNotJudged[] =>
    reason === undefined ? [] : [{ alert, reason }],
  );
  const others = version === 1 || notJudged.some(({ alert }) => alert === OTHERS) ? undefined : othersOf(criteria);
  return {
    criteria: criteria.filter((each) => isJudgedByName(each, source)).map(criterion),
    ...(others === undefined ? {} : { others }),
    ...(notJudged.length === 0 ? {} : { notJudged }),
  };
}

function othersOf(criteria: readonly CriterionSource[]): OtherAlerts {
  const outside = criteria.find(({ alert }) => alert === OTHERS)?.outside;
  return { expect: 'silent', outside };
}

function criterion({ alert, expect, during, outside, within, stretch }: CriterionSource): Criterion {
  return {
    alert,
    expect: expect!,
    during,
    outside,
    withinMs: within === undefined ? undefined : parseDuration(within)!,
    stretch,
  };
}
