/** How an alert depends on the speed of the machine. That decides whether a busy machine can explain its firing. */

/**
 * The values of the annotation `depends_on_speed`, and of a criterion's field of that name.
 * - `latency`: the value is a duration in seconds. A busy machine or a slow disk explains it.
 * - `progress`: work is refused, dropped or left behind, or a node does not answer. A starved machine explains it.
 * - `never`: no machine explains it.
 */
export const SPEED_DEPENDENCES = ['latency', 'progress', 'never'] as const;
export type DeclaredDependence = (typeof SPEED_DEPENDENCES)[number];

/** A rule cannot declare `progress_outside_faults`: it is inferred for a rule without the annotation. */
export type SpeedDependence = DeclaredDependence | 'progress_outside_faults';

interface Rule {
  readonly annotations: Readonly<Record<string, string>>;
  readonly dependsOnSpeed: SpeedDependence;
}

/** Returns what the annotations declare. An unknown value excuses nothing. */
export function declaredDependence({
  depends_on_speed: declared,
}: Rule['annotations']): DeclaredDependence | undefined {
  return declared === undefined ? undefined : (SPEED_DEPENDENCES.find((known) => known === declared) ?? 'never');
}

/** Whether the rule reports a violation of safety: it declares `never`, or lasting damage that is not about speed. */
export function isNeverExcused({ annotations, dependsOnSpeed }: Rule): boolean {
  return (annotations.depends_on_speed ?? annotations.stays) !== undefined && dependsOnSpeed === 'never';
}

/** Returns the rule with a criterion's declaration in place of its own. A rule on safety stays as it is. */
export function withSpeedDependence<Given extends Rule>(rule: Given, declared: DeclaredDependence | undefined): Given {
  if (declared === undefined || isNeverExcused(rule)) return rule;
  return { ...rule, dependsOnSpeed: declared, annotations: { ...rule.annotations, depends_on_speed: declared } };
}
