/** Finds the shared alerts that cannot apply to a scenario, so that they do not hide those that a run failed to judge. */
import type { SystemManifest } from '../../../api/system.ts';
import { type AlertNotJudged, objectiveMetricName, type Scenario } from '../../model/scenario.ts';
import type { AlertShape } from './check_input.ts';
import { neverJudged } from './limits.ts';
import { neverCounted } from './workload.ts';

const OBJECTIVE = /^gameday_objective_(\w+?)_(seconds|ratio|per_second)$/;

/**
 * Adds the inapplicable alerts to the scenario. The system's own alerts never count as such, because one that cannot be
 * judged is a blind spot.
 */
export function withInapplicable(scenario: Scenario, alerts: Iterable<AlertShape>, manifest: SystemManifest): Scenario {
  const inapplicable = [...alerts].flatMap(({ name, isOwn, metrics }): AlertNotJudged[] => {
    const reason =
      neverJudged(metrics, manifest) ?? neverCounted(metrics, scenario.load) ?? unstated(metrics, scenario);
    return isOwn || reason === undefined ? [] : [{ alert: name, reason }];
  });
  return scenario.others === undefined || inapplicable.length === 0 ? scenario : { ...scenario, inapplicable };
}

function unstated(metrics: readonly string[], { objectives }: Scenario): string | undefined {
  const stated = Object.entries(objectives).map(([name, objective]) => objectiveMetricName(name, objective));
  const [name] = metrics
    .filter((metric) => !stated.includes(metric))
    .flatMap((metric) => OBJECTIVE.exec(metric)?.[1] ?? []);
  return name && `the scenario has no objective \`${name}\``;
}
