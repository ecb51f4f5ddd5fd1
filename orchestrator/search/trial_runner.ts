/** Runs the trials of a search on real nodes. */
import { join } from 'node:path';
import type { RunDirectories } from '../context/directory.ts';
import { tidyAway } from '../files/housekeeping.ts';
import type { Systems } from '../inputs/manifest/systems.ts';
import { scenarioLoader } from '../inputs/project.ts';
import type { ScenarioCatalogue } from '../inputs/scenario/catalogue.ts';
import type { LoadedScenario, ScenarioLoader } from '../inputs/scenario/load.ts';
import type { ScenarioOptions } from '../inputs/scenario/resolve.ts';
import { hasCode } from '../model/error.ts';
import { RUN_FILES } from '../model/record.ts';
import type { TrialResult } from '../model/trial.ts';
import { type Launcher, type PlannedRun, runTrial, type StoredRun } from '../run/index.ts';
import type { Progress, Refusal, TrialRunner, TrialWishes } from './context.ts';
import { type Design, scenarioText } from './design.ts';
import type { SearchFolder } from './folder.ts';

/** What the command provides to a search. */
export interface SearchHost {
  /** The root of Gameday's own files. */
  readonly root: string;
  readonly directories: RunDirectories;
  readonly systems: Systems;
  readonly catalogue: ScenarioCatalogue;
  readonly launcher: Launcher;
  readonly signals: {
    readonly signal: AbortSignal;
    /** Names the folder of the trial whose processes must be killed on a forced exit. */
    watch(directory: string): void;
  };
  /** How the chosen backend reads scenarios. */
  readonly scenarioOptions: ScenarioOptions;
  /** Says why the backend or this machine cannot run the scenario. */
  refusal(loaded: LoadedScenario): Promise<string | undefined>;
  plan(loaded: LoadedScenario): Promise<PlannedRun>;
  /** Makes an ordinary run, with a verdict and a report. */
  run(plan: PlannedRun, seed: number): Promise<StoredRun>;
  readonly progress: Progress & {
    /** Is called once, before the first trial. */
    started(text: string): void;
    note(text: string): void;
  };
}

export class LiveTrialRunner implements TrialRunner {
  readonly jobs = 1;
  readonly #host: SearchHost;
  readonly #folder: SearchFolder;
  readonly #system: string;
  readonly #loader: ScenarioLoader;

  constructor(host: SearchHost, folder: SearchFolder, system: string) {
    this.#host = host;
    this.#folder = folder;
    this.#system = system;
    this.#loader = scenarioLoader(host.root, host.systems);
  }

  now(): number {
    return performance.now();
  }

  /** Writes the design as a scenario, and reads it back with the usual checks. */
  async load(design: Design): Promise<LoadedScenario | Refusal> {
    const system = this.#system;
    const text = scenarioText(design, { id: `${system}-trial`, title: 'A trial of a search', system });
    try {
      return await this.#loader.load(this.#folder.writeScratch(text), this.#host.scenarioOptions);
    } catch (error) {
      if (!hasCode(error, 'SCENARIO_INVALID')) throw error;
      // The positions in the message belong to a file that the user never sees.
      return { refused: error.message.replaceAll(/^.*trial\.yaml:\d+:\d+: (error: )?/gm, '') };
    }
  }

  async trial(design: Design, seed: number, wishes: TrialWishes = {}): Promise<TrialResult | Refusal> {
    const { root, directories, signals, systems } = this.#host;
    const signal = AbortSignal.any([signals.signal, ...(wishes.signal ? [wishes.signal] : [])]);
    signal.throwIfAborted();
    const loaded = await this.load(design);
    if ('refused' in loaded) return loaded;
    const refused = await this.#host.refusal(loaded);
    if (refused !== undefined) return { refused };
    const plan = await this.#host.plan(loaded);
    const onDirectory = (path: string) => signals.watch(path);
    const { manifestFile } = systems;
    const { keepsData, recordsCalls } = wishes;
    return runTrial({ root, directories, plan, seed, manifestFile, signal, onDirectory, keepsData, recordsCalls });
  }

  async report(file: string, alert: string, seed: number): Promise<string | undefined> {
    const host = this.#host;
    host.progress.note('\nAn ordinary run of the scenario, for its report:');
    const plan = await host.plan(await this.#loader.load(file, host.scenarioOptions));
    const { record, directory } = await host.run(plan, seed);
    const { result, criteria = [] } = record.verdict ?? {};
    const hasFired = criteria.some((each) => each.alert === alert && each.result === 'fail');
    if (alert === '' ? result === 'fail' && record.breakdowns !== undefined : hasFired)
      return join(directory.path, RUN_FILES.reportHtml);
    tidyAway(directory.path);
    host.signals.signal.throwIfAborted();
    host.progress.note(record.error ? `It could not run: ${record.error.message}` : 'It has not shown the finding.');
    return undefined;
  }
}
