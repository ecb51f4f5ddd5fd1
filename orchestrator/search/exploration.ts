/** The first part of a search: random trials, until a checker objects or the time is over. */
import { join } from 'node:path';
import { counted } from '../../basics/counted.ts';
import { Prng } from '../../basics/prng.ts';
import type { TrialResult } from '../model/index.ts';
import { GamedayError } from '../model/index.ts';
import type { SearchContext } from './context.ts';
import { Coverage, isJudged, whyUnjudged } from './coverage.ts';
import { type Design, designText, scenarioText } from './design.ts';
import { Generator } from './generator.ts';

/** A trial in which a checker objected. */
export interface FailedTrial {
  readonly design: Design;
  readonly result: TrialResult;
  readonly seed: number;
  /** The trial's number, from 1. */
  readonly trial: number;
  /** From the start of the first trial to the end of this one. */
  readonly afterMs: number;
}

/** A trial that is no finding, and that a user should look at. */
export interface Incident {
  readonly trial: number;
  readonly text: string;
  /** The path of its scenario. */
  readonly scenario: string;
  readonly seed: number;
  /** The folder with its history and logs, which only the first ones keep. */
  readonly directory?: string;
}

/** The search gives up if this many trials without a fault cannot be judged. */
const PLAIN_TRIALS_MAX = 3;
const REFUSALS_IN_A_ROW_MAX = 50;
/** For each kind of incident, this many trials keep their history and logs. */
const FOLDERS_KEPT = 3;

export class Exploration {
  readonly coverage = new Coverage();
  /** The trials in which a node ended by itself, or did not come back. */
  readonly nodeLosses: Incident[] = [];
  readonly unjudged: Incident[] = [];
  /** The time until the end of the last trial. */
  elapsedMs = 0;
  readonly #context: SearchContext;

  constructor(context: SearchContext) {
    this.#context = context;
  }

  /**
   * No trial begins after `budgetMs`, and the last one runs to its end.
   * @throws USAGE if the system allows no trial
   */
  async run(budgetMs: number): Promise<FailedTrial | undefined> {
    const { seed, capabilities, runner } = this.#context;
    const { coverage } = this;
    const generator = new Generator(seed);
    const startedAt = runner.now();
    let refusals = 0;
    while (coverage.trials === 0 || runner.now() - startedAt < budgetMs) {
      const isPlain = coverage.judgedTrials === 0;
      if (isPlain && coverage.trials === PLAIN_TRIALS_MAX) break;
      const design = isPlain ? generator.plain(capabilities.space()) : generator.next(capabilities.space());
      const outcome = design === undefined ? { refused: 'the system offers no load' } : await this.#try(design);
      this.elapsedMs = runner.now() - startedAt;
      if (outcome !== undefined && 'result' in outcome) return { ...outcome, afterMs: this.elapsedMs };
      refusals = outcome === undefined ? 0 : refusals + 1;
      if (outcome !== undefined && (isPlain || refusals === REFUSALS_IN_A_ROW_MAX))
        throw new GamedayError('USAGE', `no trial of ${this.#context.system} can run: ${outcome.refused}`);
    }
    return undefined;
  }

  async #try(design: Design) {
    const { capabilities, runner, folder, progress } = this.#context;
    const trial = this.coverage.trials + 1;
    const seed = new Prng(this.#context.seed).fork(`trial ${trial}`).nextUint32();
    progress.began(`trial ${trial}`, designText(design));
    const result = await runner.trial(design, seed);
    if ('refused' in result) return result;
    if (capabilities.learn(design, result)) {
      progress.ended('the connection does not offer this workload');
      folder.discard(result);
      return undefined;
    }
    this.coverage.add(design, result);
    progress.ended(outcomeText(result), result.objections.length > 0 || !isJudged(result));
    if (result.objections.length > 0) return { design, result, seed, trial };
    const { casualties = [] } = result;
    const facts = { design, result, seed, trial };
    if (casualties.length > 0) this.#note(this.nodeLosses, casualties.join('; '), facts);
    else if (!isJudged(result)) this.#note(this.unjudged, whyUnjudged(result), facts);
    folder.discard(result);
    return undefined;
  }

  #note(list: Incident[], message: string, { design, result, seed, trial }: Omit<FailedTrial, 'afterMs'>): void {
    const { system, folder } = this.#context;
    const name = `trial-${trial}`;
    const text = message.replaceAll(result.directory, join(folder.path, name));
    const heading = { id: `${system}-${name}`, title: `Trial ${trial} of a search`, system };
    const comment = [`With --seed ${seed}: ${text}`];
    const scenario = folder.write(`${name}.yaml`, scenarioText(design, { ...heading, comment }));
    const directory = list.length < FOLDERS_KEPT ? folder.keep(name, result) : undefined;
    list.push({ trial, text, scenario, seed, ...(directory !== undefined && { directory }) });
  }
}

export function outcomeText(result: TrialResult): string {
  const { objections, operations, faults, casualties = [] } = result;
  if (objections.length > 0) return objections.map(({ checker, text }) => `${checker}: ${text}`).join('; ');
  if (!isJudged(result)) return `not judged: ${whyUnjudged(result)}`;
  const injections = Object.values(faults).reduce((sum, count) => sum + count, 0);
  const counts = `ok: ${counted(operations, 'operation')}, ${counted(injections, 'fault')}`;
  return [counts, ...casualties].join('; ');
}
