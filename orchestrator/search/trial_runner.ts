/** Runs the trials of a search on real nodes. */
import { join } from 'node:path';
import { tidyAway } from '../files/housekeeping.ts';
import { scenarioLoader } from '../inputs/project.ts';
import type { LoadedScenario, ScenarioLoader } from '../inputs/scenario/load.ts';
import { hasCode } from '../model/error.ts';
import { RUN_FILES } from '../model/record.ts';
import type { TrialResult } from '../model/trial.ts';
import { type Engine, runTrial } from '../run/index.ts';
import type { Progress, Refusal, TrialRunner, TrialWishes } from './context.ts';
import { type Design, scenarioText } from './design.ts';
import type { SearchFolder } from './folder.ts';

/** What the command provides to a search. */
export interface SearchHost extends Engine {
  readonly progress: Progress & {
    /** Is called once, before the first trial. */
    started(text: string): void;
    note(text: string): void;
  };
}

export class LiveTrialRunner implements TrialRunner {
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

  hasRoom(running: number): boolean {
    return running === 0;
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
    const { signals } = this.#host;
    const signal = AbortSignal.any([signals.signal, ...(wishes.signal ? [wishes.signal] : [])]);
    signal.throwIfAborted();
    const loaded = await this.load(design);
    if ('refused' in loaded) return loaded;
    const refused = await this.#host.refusal(loaded);
    if (refused !== undefined) return { refused };
    return runTrial(this.#host, await this.#host.plan(loaded), { ...wishes, seed, signal });
  }

  async report(file: string, alert: string, seed: number): Promise<string | undefined> {
    const host = this.#host;
    host.progress.note('\nRunning the scenario normally to produce a report:');
    const plan = await host.plan(await this.#loader.load(file, host.scenarioOptions));
    const overviewFile = join(this.#folder.path, RUN_FILES.reportHtml);
    const { record, directory } = await host.run(plan, { seed, keep: true, traceShare: 0, overviewFile });
    const { result, criteria = [] } = record.verdict ?? {};
    const hasFired = criteria.some((each) => each.alert === alert && each.result === 'fail');
    if (alert === '' ? result === 'fail' && record.breakdowns !== undefined : hasFired)
      return join(directory.path, RUN_FILES.reportHtml);
    tidyAway(directory.path);
    host.signals.signal.throwIfAborted();
    host.progress.note(
      record.error ? `It could not run: ${record.error.message}` : 'That run did not reproduce the finding.',
    );
    return undefined;
  }
}
