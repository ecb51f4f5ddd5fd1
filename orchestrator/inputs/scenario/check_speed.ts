/** The checks of `depends_on_speed`, in rules and in criteria. */
import { OTHERS } from '../../model/other_alerts.ts';
import type { Problem } from '../../model/problems.ts';
import { SPEED_DEPENDENCES } from '../../model/speed.ts';
import type { CheckInput } from './check_input.ts';

export function* speedDeclarations({ source, alerts, at }: CheckInput): Iterable<Problem> {
  for (const { name, declaredSpeeds = [] } of alerts.values()) {
    const unknown = declaredSpeeds.find((declared) => !SPEED_DEPENDENCES.some((known) => known === declared));
    if (unknown !== undefined)
      yield at.problem(
        ['system'],
        `the rule ${name} has the annotation \`depends_on_speed: ${unknown}\`: expected ${SPEED_DEPENDENCES.join(' or ')}`,
      );
  }
  for (const [index, { alert, depends_on_speed: declared }] of (source.criteria ?? []).entries()) {
    if (declared === undefined) continue;
    const path = ['criteria', index, 'depends_on_speed'];
    if (alert === OTHERS) yield at.problem(path, '`others` takes no `depends_on_speed`: name each alert');
    else if (declared !== 'never' && alerts.get(alert)?.isNeverExcused)
      yield at.problem(path, `a slow machine never excuses ${alert}: remove \`depends_on_speed\``);
  }
}
