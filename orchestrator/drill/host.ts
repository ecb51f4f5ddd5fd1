/** What the command provides to the drills. */

import type { RunDirectories } from '../context/directory.ts';
import type { Systems } from '../inputs/manifest/systems.ts';
import type { ScenarioCatalogue } from '../inputs/scenario/catalogue.ts';
import type { LoadedScenario } from '../inputs/scenario/load.ts';
import type { ScenarioOptions } from '../inputs/scenario/resolve.ts';
import type { ConductOptions, Launcher, PlannedRun, StoredRun } from '../run/index.ts';

/** The systems of a home, and their scenarios. */
export interface Home {
  readonly systems: Systems;
  readonly catalogue: ScenarioCatalogue;
}

/** It extends the home that the command line has chosen. */
export interface DrillHost extends Home {
  /** The root of Gameday's own files. */
  readonly root: string;
  readonly workingDirectory: string;
  readonly directories: RunDirectories;
  readonly launcher: Launcher;
  /** How the chosen backend reads scenarios. */
  readonly scenarioOptions: ScenarioOptions;
  /** Adapts the manifests of another home to the chosen backend. */
  onBackend(systems: Systems): Systems;
  /** Says why the backend cannot run the scenario as a drill. */
  refusal(loaded: LoadedScenario): Promise<string | undefined>;
  plan(loaded: LoadedScenario): Promise<PlannedRun>;
  /** Makes one run, and shows its progress. */
  run(plan: PlannedRun, home: Home, options: Pick<ConductOptions, 'routes' | 'failFast'>): Promise<StoredRun>;
}
