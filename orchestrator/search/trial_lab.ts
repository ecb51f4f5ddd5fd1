import { join } from 'node:path';
import type { BackendChoice } from '../backends/choice.ts';
import { type Context, note } from '../commands/cli/context.ts';
import { runOne } from '../commands/run/command.ts';
import { tidyAway } from '../files/housekeeping.ts';
import { scenarioLoader } from '../inputs/project.ts';
import type { LoadedScenario, ScenarioLoader } from '../inputs/scenario/load.ts';
import { hasCode } from '../model/error.ts';
import { RUN_FILES } from '../model/record.ts';
import type { TrialResult } from '../model/trial.ts';
import type { PlannedRun } from '../run/conductor.ts';
import { runTrial } from '../run/trial/trial.ts';
import { type Design, scenarioText } from './design.ts';
import type { SearchFolder } from './folder.ts';
import type { Lab, Refusal } from './lab.ts';

export class TrialLab implements Lab {
  readonly #context: Context;
  readonly #choice: BackendChoice;
  readonly #folder: SearchFolder;
  readonly #system: string;
  readonly #loader: ScenarioLoader;

  constructor(context: Context, choice: BackendChoice, folder: SearchFolder, system: string) {
    this.#context = context;
    this.#choice = choice;
    this.#folder = folder;
    this.#system = system;
    this.#loader = scenarioLoader(context.root, context.systems);
  }

  now(): number {
    return performance.now();
  }

  /** Reads the design as any scenario is read. */
  async load(design: Design): Promise<LoadedScenario | Refusal> {
    const system = this.#system;
    const text = scenarioText(design, { id: `${system}-trial`, title: 'A trial of a search', system });
    try {
      return await this.#read(this.#folder.writeScratch(text));
    } catch (error) {
      if (!hasCode(error, 'SCENARIO_INVALID')) throw error;
      // The places are those of a file that the user never sees.
      return { refused: error.message.replaceAll(/^.*trial\.yaml:\d+:\d+: (error: )?/gm, '') };
    }
  }

  async trial(design: Design, seed: number): Promise<TrialResult | Refusal> {
    const { root, directories, signals, systems } = this.#context;
    signals.signal.throwIfAborted();
    const loaded = await this.load(design);
    if ('refused' in loaded) return loaded;
    const backend = this.#choice.backendFor(loaded);
    const refused = (await this.#choice.refusal(loaded, systems)) ?? backend.obstacle?.(loaded);
    if (refused !== undefined) return { refused };
    const plan = await this.#plan(loaded);
    const onDirectory = (path: string) => signals.watch(path);
    const { manifestFile } = systems;
    return runTrial({ root, directories, plan, seed, manifestFile, signal: signals.signal, onDirectory });
  }

  async report(file: string, alert: string, seed: number): Promise<string | undefined> {
    const context = this.#context;
    note(context, '\nAn ordinary run of the scenario, for its report:');
    const plan = await this.#plan(await this.#read(file));
    const { record, directory } = await runOne(context, plan, { seed, keep: true, traceShare: 0 });
    if (record.verdict?.criteria.some((each) => each.alert === alert && each.result === 'fail'))
      return join(directory.path, RUN_FILES.reportHtml);
    tidyAway(directory.path);
    context.signals.signal.throwIfAborted();
    note(context, record.error ? `It could not run: ${record.error.message}` : 'It has not shown the finding.');
    return undefined;
  }

  #read(file: string): Promise<LoadedScenario> {
    return this.#loader.load(file, this.#choice.scenarioOptions({ ci: false, timeScale: 1 }));
  }

  #plan(loaded: LoadedScenario): Promise<PlannedRun> {
    return this.#choice.plan(loaded, []);
  }
}
