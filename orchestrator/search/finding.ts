/** What a search has found. Its scenario file is replaced with every change, so an interrupted search keeps what it has. */
import type { Objection } from '../model/trial.ts';
import { type Design, scenarioText } from './design.ts';
import type { Hit, Setting } from './exploration.ts';

/** Of the trials of one design, those in which the checker objected. */
export interface Reproduction {
  readonly objected: number;
  readonly trials: number;
}

/** A design in which the checker has objected, with the last objection. */
export interface Specimen {
  readonly design: Design;
  readonly objection: Objection;
}

export class Finding {
  readonly hit: Hit;
  /** The folder with the history and the logs of the trial that objected first. */
  readonly directory: string;
  /** The scenario of that trial. */
  readonly original: string;
  /** The smallest scenario so far. */
  scenario = '';
  specimen: Specimen;
  /** Counts only trials after the design was chosen: the one that chose it would flatter the figure. */
  reproduction: Reproduction = { objected: 0, trials: 0 };
  /** Whether it was seen a second time; undefined until that is settled. */
  hasRepeated: boolean | undefined;
  /** The names of the steps that made it smaller. */
  steps: readonly string[] = [];
  /** Whether no step is left to try. */
  isSmallest = false;
  /** The `report.html` of an ordinary run that shows it. */
  report: string | undefined;
  reportRuns = 0;
  readonly #setting: Pick<Setting, 'system' | 'seed' | 'folder'>;

  constructor(hit: Hit, setting: Pick<Setting, 'system' | 'seed' | 'folder'>) {
    const { folder } = setting;
    this.hit = hit;
    this.#setting = setting;
    this.specimen = { design: hit.design, objection: hit.result.objections[0]! };
    this.record(this.specimen);
    this.original = folder.write('original.yaml', this.#text('original', `The trial had --seed ${hit.seed}.`));
    this.directory = folder.keep('original', hit.result);
  }

  record(specimen: Specimen, reproduction: Reproduction = { objected: 0, trials: 0 }): void {
    this.specimen = specimen;
    this.reproduction = reproduction;
    const { objected, trials } = reproduction;
    const often =
      trials === 0 ? 'How often it reproduces was not measured.' : `It reproduces in ${objected} of ${trials} trials.`;
    this.scenario = this.#setting.folder.write('finding.yaml', this.#text('finding', often));
  }

  #text(name: string, remark: string): string {
    const { system, seed } = this.#setting;
    const { design, objection } = this.specimen;
    const { checker, alert, text } = objection;
    return scenarioText(design, {
      id: `${system}-${name}`,
      title: `The checker ${checker} objects (${alert})`,
      system,
      comment: [`Found by \`gameday search --seed ${seed}\`: ${text}.`, remark],
    });
  }
}
