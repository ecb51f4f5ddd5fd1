/** Reads a scenario's criteria. Version 1 judges only the alerts that it names; in version 2 all others must stay silent. */

import { parseDuration } from '../../model/duration.ts';
import { type Asked, OTHERS } from '../../model/other_alerts.ts';
import type { AlertNotJudged, Criterion, OtherAlerts } from '../../model/scenario.ts';
import type { CriterionSource, ScenarioSource } from './document.ts';

/** Returns whether the criterion judges one named alert. It does not with `not_judged`, or as `others`. */
export function isJudgedByName({ alert, not_judged }: CriterionSource, { version }: ScenarioSource): boolean {
  return not_judged === undefined && (version === 1 || alert !== OTHERS);
}

/**
 * Returns the criteria in the file, which has passed the schema. `withOthers` adds the alerts that the file does not
 * name.
 */
export function readCriteria(source: ScenarioSource): Asked {
  const { version, criteria = [] } = source;
  const notJudged = criteria.flatMap(({ alert, not_judged: reason }): AlertNotJudged[] =>
    reason === undefined ? [] : [{ alert, reason }],
  );
  const others = version === 1 || notJudged.some(({ alert }) => alert === OTHERS) ? undefined : readOthers(criteria);
  return {
    criteria: criteria.filter((each) => isJudgedByName(each, source)).map(criterion),
    ...(others === undefined ? {} : { others }),
    ...(notJudged.length === 0 ? {} : { notJudged }),
  };
}

function readOthers(criteria: readonly CriterionSource[]): OtherAlerts {
  const { outside, stretch } = criteria.find(({ alert }) => alert === OTHERS) ?? {};
  return { expect: 'silent', outside, ...(stretch === 'auto' && { stretch }) };
}

function criterion({ alert, expect, during, outside, within, stretch, depends_on_speed }: CriterionSource): Criterion {
  return {
    alert,
    expect: expect!,
    during,
    outside,
    withinMs: within === undefined ? undefined : parseDuration(within)!,
    stretch,
    dependsOnSpeed: depends_on_speed,
  };
}
