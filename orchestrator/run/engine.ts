import type { ParameterValues, SystemManifest } from '../../api/system.ts';
import type { ObtainOptions } from '../../tools/obtain.ts';
import type { RunDirectories } from '../context/directory.ts';
import type { RunEvent } from '../context/events.ts';
import type { Systems } from '../inputs/manifest/systems.ts';
import type { ScenarioCatalogue } from '../inputs/scenario/catalogue.ts';
import type { LoadedScenario } from '../inputs/scenario/load.ts';
import type { ScenarioOptions } from '../inputs/scenario/resolve.ts';
import type { StoredRun } from './backend.ts';
import type { ConductOptions, RunPlan } from './conductor.ts';

/** The systems of a home, and their scenarios. */
export interface Home {
  readonly systems: Systems;
  readonly catalogue: ScenarioCatalogue;
}

/** What a command provides to a planner of experiments: a suite, the search, the drills, the gate or `--dependencies`. */
export interface Engine extends Home {
  /** The root of Gameday's own files. */
  readonly root: string;
  readonly workingDirectory: string;
  readonly directories: RunDirectories;
  /** The command line that starts the command again. It is absent if the command has no process of its own. */
  readonly ownCommand?: readonly string[] | undefined;
  /** Variables that make such a child end with this process. */
  readonly childEnvironment: Readonly<Record<string, string>>;
  readonly signals: {
    readonly signal: AbortSignal;
    /** Names the folder whose processes are killed on a forced exit. */
    watch(directory: string): void;
    /** Forwards the signals of this process until `ended` settles. */
    passOn<T>(send: (signal: NodeJS.Signals) => void, ended: Promise<T>): Promise<T>;
  };
  /** Runs a download or a build, and shows its progress. */
  withProgress<T>(work: (options: ObtainOptions) => Promise<T>): Promise<T>;
  obtainPrograms(manifest: SystemManifest, parameters: ParameterValues | undefined): Promise<unknown>;
  /** How the chosen backend reads scenarios. */
  readonly scenarioOptions: ScenarioOptions;
  /** Adapts the manifests of another home to the chosen backend. */
  onBackend(systems: Systems): Systems;
  /** Reads and checks a scenario, and shows its warnings. Throws USAGE if the backend refuses it. */
  load(file: string): Promise<LoadedScenario>;
  /** Says why the backend cannot run the scenario as the command asks. */
  refusal(loaded: LoadedScenario): Promise<string | undefined>;
  plan(loaded: LoadedScenario): Promise<RunPlan>;
  /** Makes a run with a verdict and a report, and shows its progress. */
  run(plan: RunPlan, options: RunRequest): Promise<StoredRun>;
  /** Shows a line of progress. */
  note(text: string): void;
}

/** How one run differs from what the command line asks for. */
export interface RunRequest extends Partial<ConductOptions> {
  /** Gets the events of the run, and may answer one with a link to Grafana. */
  readonly observer?: { follow(event: RunEvent): string | undefined };
  readonly home?: Home;
  /** Its place among many, such as `2 of 4`. The progress of such a run is one line. */
  readonly row?: string | undefined;
}
