/** How an alert depends on the speed of the machine. That decides whether a busy machine can explain its firing. */

/**
 * The values of the annotation `depends_on_speed`, and of a criterion's field of that name.
 * - `latency`: the value is a duration in seconds. A busy machine or a slow disk explains it.
 * - `progress`: work is refused, dropped or left behind, or a node does not answer. A starved machine explains it.
 * - `never`: no machine explains it.
 */
export const SPEED_DEPENDENCES = ['latency', 'progress', 'never'] as const;
export type DeclaredDependence = (typeof SPEED_DEPENDENCES)[number];

/** Only a rule without the annotation can have the last one. */
export type SpeedDependence = DeclaredDependence | 'progress_outside_faults';

interface Rule {
  readonly expr: string;
  readonly annotations: Readonly<Record<string, string>>;
}

/** Returns what the rule declares. An unknown value excuses nothing. */
export function speedDependence(rule: Rule): SpeedDependence {
  const declared = rule.annotations.depends_on_speed;
  if (declared === undefined) return undeclaredDependence(rule);
  return SPEED_DEPENDENCES.find((known) => known === declared) ?? 'never';
}

/** Whether the rule reports a violation of safety: it declares `never`, or lasting damage that is not about speed. */
export function isNeverExcused(rule: Rule): boolean {
  const { depends_on_speed: declared, stays } = rule.annotations;
  return (declared ?? stays) !== undefined && speedDependence(rule) === 'never';
}

/** Returns the rule with a criterion's declaration in place of its own. A rule on safety stays as it is. */
export function withSpeedDependence<Given extends Rule>(rule: Given, declared: DeclaredDependence | undefined): Given {
  if (declared === undefined || isNeverExcused(rule)) return rule;
  return { ...rule, annotations: { ...rule.annotations, depends_on_speed: declared } };
}

/** Rules from before 0.6.0, also those of stored runs, have no annotation. They keep the meaning that they had. */
function undeclaredDependence({ expr, annotations: { description = '' } }: Rule): SpeedDependence {
  const format = /\{\{\s*\$value\s*\|\s*(humanizeDuration|humanizePercentage|printf "%\.\df")\s*\}\}/;
  if (format.exec(description)?.[1] === 'humanizeDuration') return 'latency';
  return /k6_operations_total|k6_dropped_iterations_total|:operations:/.test(expr)
    ? 'progress_outside_faults'
    : 'never';
}
