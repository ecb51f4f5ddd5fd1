/** Reads a scenario's criteria. By default, the alerts that it does not name must stay silent. */

import { parseDuration } from '../../model/duration.ts';
import { type Asked, OTHERS } from '../../model/other_alerts.ts';
import type { AlertNotJudged, Criterion, OtherAlerts } from '../../model/scenario.ts';
import type { CriterionSource } from './document.ts';
import type { MigratedSource } from './version1.ts';

/** Returns whether the criterion judges one named alert. It does not with `not_judged`, or as `others`. */
export function isJudgedByName({ alert, not_judged }: CriterionSource): boolean {
  return not_judged === undefined && alert !== OTHERS;
}

/**
 * Returns the criteria in the file, which has passed the schema. `withOthers` adds the alerts that the file does not
 * name.
 */
export function readCriteria({ judgesOnlyNamed, criteria = [] }: MigratedSource): Asked {
  const notJudged = criteria.flatMap(({ alert, not_judged: reason }): AlertNotJudged[] =>
    reason === undefined ? [] : [{ alert, reason }],
  );
  const others = judgesOnlyNamed || notJudged.some(({ alert }) => alert === OTHERS) ? undefined : readOthers(criteria);
  return {
    criteria: criteria.filter(isJudgedByName).map(criterion),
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
