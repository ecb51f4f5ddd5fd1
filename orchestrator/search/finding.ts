/** What a search has found. Its scenario file is replaced with every change, so an interrupted search keeps what it has. */
import { listText } from '../../basics/list_text.ts';
import { CHECKERS } from '../inputs/index.ts';
import type { Objection } from '../model/index.ts';
import type { SearchContext } from './context.ts';
import { allFaults, type Design, scenarioText } from './design.ts';
import type { FailedTrial } from './exploration.ts';

/** How many trials of one design were run, and in how many of them the checker objected. */
export interface Reproduction {
  readonly objected: number;
  readonly trials: number;
}

/** A design in which the checker has objected, with the last objection. */
export interface Counterexample {
  readonly design: Design;
  readonly objection: Objection;
}

export class Finding {
  readonly firstTrial: FailedTrial;
  /** The folder with the history and the logs of the trial that objected first. */
  readonly directory: string;
  /** The scenario of that trial. */
  readonly original: string;
  /** The smallest scenario so far. */
  scenario = '';
  counterexample: Counterexample;
  /** It counts only trials after the design was chosen, because the trial that chose it would bias the figure. */
  reproduction: Reproduction = { objected: 0, trials: 0 };
  /** Whether the finding was seen a second time. It is undefined until that is settled. */
  hasRepeated: boolean | undefined;
  /** The names of the steps that made it smaller. */
  steps: readonly string[] = [];
  /** Whether no step is left to try. */
  isSmallest = false;
  /** The `report.html` of an ordinary run that shows it. */
  report: string | undefined;
  reportRuns = 0;
  readonly #context: Pick<SearchContext, 'system' | 'seed' | 'folder'>;

  constructor(firstTrial: FailedTrial, context: Pick<SearchContext, 'system' | 'seed' | 'folder'>) {
    const { folder } = context;
    this.firstTrial = firstTrial;
    this.#context = context;
    this.counterexample = { design: firstTrial.design, objection: firstTrial.result.objections[0]! };
    this.record(this.counterexample);
    this.original = folder.write('original.yaml', this.#text('original', `The trial had --seed ${firstTrial.seed}.`));
    this.directory = folder.keep('original', firstTrial.result);
  }

  record(counterexample: Counterexample, reproduction: Reproduction = { objected: 0, trials: 0 }): void {
    this.counterexample = counterexample;
    this.reproduction = reproduction;
    const { objected, trials } = reproduction;
    const often =
      trials === 0 ? 'How often it reproduces was not measured.' : `It reproduces in ${objected} of ${trials} trials.`;
    this.scenario = this.#context.folder.write('finding.yaml', this.#text('finding', often));
  }

  #text(name: string, remark: string): string {
    const { system, seed } = this.#context;
    const { design, objection } = this.counterexample;
    return scenarioText(design, {
      id: `${system}-${name}`,
      title: titleOf(this.counterexample),
      system,
      comment: [`Found by \`gameday search --seed ${seed}\`: ${objection.text}.`, remark],
    });
  }
}

/** Returns a title such as `Acknowledged writes are lost under kill and partition faults`. Counts vary, so it has none. */
function titleOf({ design, objection }: Counterexample): string {
  const { failure } = CHECKERS.find(({ name }) => name === objection.checker)!;
  const kinds = [...new Set(allFaults(design).map(({ kind }) => kind.replaceAll('_', ' ')))];
  if (kinds.length === 0) return `${failure} without any fault`;
  return `${failure} under ${kinds.length > 3 ? `${kinds.length} kinds of` : listText(kinds)} faults`;
}
