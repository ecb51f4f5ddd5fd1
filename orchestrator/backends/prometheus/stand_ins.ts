/** Stand-ins for the series that a run exports about itself. An existing system lacks them, so they are derived from the scenario. */

import { processesOf } from '../../model/hosting.ts';
import { objectiveMetricName, type Scenario } from '../../model/scenario.ts';

export interface StandIn {
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
}

/** Whether the metric is an objective. Objectives always come from the scenario, even if the source has those of another run. */
export function isObjective(name: string): boolean {
  return name.startsWith('gameday_objective_');
}

/** The stand-ins to write. Apart from objectives, metrics in `found` need none: the source has them, as after a run with `--remote-write`. */
export function standIns(scenario: Scenario, found: ReadonlySet<string>): StandIn[] {
  const all: StandIn[] = [
    ...Object.entries(scenario.objectives).map(([name, objective]) => ({
      name: objectiveMetricName(name, objective),
      labels: {},
      value: objective.value,
    })),
    { name: 'gameday_nodes_expected', labels: {}, value: processesOf(scenario) },
    // The whole window counts as load: clients use the system.
    { name: 'gameday_phase', labels: { phase: 'loading' }, value: 1 },
  ];
  return all.filter(({ name }) => isObjective(name) || !found.has(name));
}
