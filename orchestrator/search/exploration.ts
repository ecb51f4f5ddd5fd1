/** The first part of a search: random trials, until one has an objection or the time is over. */
import { join } from 'node:path';
import { Prng } from '../../basics/prng.ts';
import { GamedayError } from '../model/error.ts';
import type { Refusal, SearchContext } from './context.ts';
import { Coverage, isJudged, whyUnjudged } from './coverage.ts';
import { type Design, designText, scenarioText } from './design.ts';
import type { FailedTrial, Findings } from './finding.ts';
import { Generator } from './generator.ts';
import { outcomeText } from './outcome.ts';

/** A trial that a user should look at. */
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
  /** The trials in which a node ended by itself, or did not come back, whether that is a finding or not. */
  readonly nodeLosses: Incident[] = [];
  readonly unjudged: Incident[] = [];
  /** The time until the end of the last trial. */
  elapsedMs = 0;
  /** The sum of the trials' times. It exceeds `elapsedMs` if they ran side by side. */
  trialsMs = 0;
  readonly #context: SearchContext;
  readonly #findings: Findings;
  readonly #generator: Generator;
  /** Ends the trials that are still under way. */
  readonly #over = new AbortController();
  #startedAt = 0;
  #lastNumber = 0;
  #refusals = 0;

  constructor(context: SearchContext, findings: Findings) {
    this.#context = context;
    this.#findings = findings;
    this.#generator = new Generator(context.seed, context.strategy);
  }

  /**
   * No trial begins after `budgetMs`, and the last ones run to their end.
   * @throws USAGE if the system allows no trial
   */
  async run(budgetMs: number): Promise<void> {
    const { capabilities, runner } = this.#context;
    const { coverage } = this;
    this.#startedAt = runner.now();
    const goesOn = () =>
      !this.#over.signal.aborted && (coverage.trials === 0 || runner.now() - this.#startedAt < budgetMs);
    while (coverage.judgedTrials === 0) {
      if (!goesOn() || coverage.trials === PLAIN_TRIALS_MAX) return;
      const refusal = await this.#try(this.#generator.plain(capabilities.space()));
      if (refusal !== undefined) throw this.#cannotRun(refusal);
    }
    const errors: unknown[] = [];
    const job = async () => {
      try {
        while (goesOn()) await this.#tryNext();
      } catch (error) {
        if (!this.#over.signal.aborted) errors.push(error);
        this.#over.abort();
      }
    };
    await Promise.all(Array.from({ length: runner.jobs }, job));
    if (errors.length > 0) throw errors[0];
  }

  async #tryNext(): Promise<void> {
    const space = this.#context.capabilities.space();
    const refusal = await this.#try(this.#generator.next(space, { avoid: this.#findings.toAvoid }));
    this.#refusals = refusal === undefined ? 0 : this.#refusals + 1;
    if (this.#refusals >= REFUSALS_IN_A_ROW_MAX) throw this.#cannotRun(refusal!);
  }

  #cannotRun({ refused }: Refusal): GamedayError {
    return new GamedayError('USAGE', `no trial of ${this.#context.system} can run: ${refused}`);
  }

  async #try(drawn: Design | undefined): Promise<Refusal | undefined> {
    if (drawn === undefined) return { refused: 'the system offers no load' };
    const { capabilities, runner, folder, progress } = this.#context;
    const design = { ...drawn, mayExit: capabilities.mayExit(drawn.parameters) };
    const trial = ++this.#lastNumber;
    const label = `trial ${trial}`;
    const seed = new Prng(this.#context.seed).fork(label).nextUint32();
    const beganAt = runner.now();
    const giveNumberBack = () => {
      if (this.#lastNumber === trial) this.#lastNumber -= 1;
    };
    progress.began(label, designText(design));
    const result = await runner
      .trial(design, seed, { keepsData: true, recordsCalls: this.#context.recordsCalls, signal: this.#over.signal })
      .catch((error: unknown) => {
        progress.dropped?.(label);
        throw error;
      });
    if ('refused' in result) {
      progress.dropped?.(label);
      giveNumberBack();
      return result;
    }
    try {
      if (this.#over.signal.aborted) progress.dropped?.(label);
      else if (capabilities.learn(design, result)) {
        progress.ended('the connection does not offer this workload', false, label);
        giveNumberBack();
      } else {
        this.elapsedMs = runner.now() - this.#startedAt;
        this.trialsMs += runner.now() - beganAt;
        this.#take({ design, result, seed, trial, afterMs: this.elapsedMs }, label);
      }
    } finally {
      folder.discard(result);
    }
    return undefined;
  }

  #take(ended: FailedTrial, label: string): void {
    const { design, result } = ended;
    const { objections, casualties = [] } = result;
    this.coverage.add(design, result);
    this.#generator.learn(design, result);
    this.#context.progress.ended(outcomeText(result, design), objections.length > 0 || !isJudged(result), label);
    const directory = objections.length > 0 ? this.#findings.add(ended) : undefined;
    if (this.#findings.isComplete) this.#over.abort();
    if (casualties.length > 0) this.#note(this.nodeLosses, casualties.join('; '), ended, directory);
    else if (!isJudged(result)) this.#note(this.unjudged, whyUnjudged(result), ended);
  }

  /** @param kept the folder that a finding has kept of the trial */
  #note(list: Incident[], message: string, { design, result, seed, trial }: FailedTrial, kept?: string): void {
    const { system, folder } = this.#context;
    const name = `trial-${trial}`;
    const text = message.replaceAll(result.directory, kept ?? join(folder.path, name));
    const heading = { id: `${system}-${name}`, title: `Trial ${trial} of a search`, system };
    const comment = [`With --seed ${seed}: ${text}`];
    const scenario = folder.write(`${name}.yaml`, scenarioText(design, { ...heading, comment }));
    const directory = kept ?? (list.length < FOLDERS_KEPT ? folder.keepLogs(name, result) : undefined);
    list.push({ trial, text, scenario, seed, ...(directory !== undefined && { directory }) });
  }
}
