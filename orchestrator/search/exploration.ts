/** The first part of a search: trials side by side, until one has a finding or the time is over. */
import { join } from 'node:path';
import { counted } from '../../basics/counted.ts';
import { tidy } from '../files/housekeeping.ts';
import { GamedayError } from '../model/error.ts';
import { DIVERGED, type Objection } from '../model/trial.ts';
import { Agenda, type Task } from './agenda.ts';
import type { Refusal, SearchContext } from './context.ts';
import { Coverage, isJudged, whyUnjudged } from './coverage.ts';
import { scenarioText } from './design.ts';
import { type FailedTrial, type Findings, isAlike, type Reproduction } from './finding.ts';
import { outcomeText } from './outcome.ts';
import { COVERAGE_FILE, COVERAGE_VERSION } from './saved_coverage.ts';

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

interface Ended extends FailedTrial {
  readonly task: Task;
  /** Whether another trial ran at some time beside it. */
  readonly hadCompany: boolean;
}

interface Suspect extends Ended {
  /** How often it has run alone, without showing its objection again. */
  readonly repeats?: number;
}

/** The search gives up if this many trials without a fault cannot be judged. */
const PLAIN_TRIALS_MAX = 3;
const REFUSALS_IN_A_ROW_MAX = 50;
/** For each kind of incident, this many trials keep their history and logs. */
const FOLDERS_KEPT = 3;
const REPEATS_ALONE = 2;
/** If this many clusters in a row do not start beside others, half as many run at a time. */
const FAILED_STARTS_MAX = 2;
/** A replica that has not caught up after so long on a quiet machine is not waiting for the CPU. */
const STILL_MS = 10_000;
const SAVE_EVERY_MS = 10_000;

export class Exploration {
  readonly agenda: Agenda;
  readonly coverage = new Coverage();
  /** The trials in which a node ended by itself, or did not come back, whether that is a finding or not. */
  readonly nodeLosses: Incident[] = [];
  readonly unjudged: Incident[] = [];
  /** A sentence for each objection that the other trials may have caused. */
  readonly doubts: string[] = [];
  /** The time until the end of the last trial. */
  elapsedMs = 0;
  /** The sum of the trials' times. It exceeds `elapsedMs` if they ran side by side. */
  trialsMs = 0;
  /** The most trials that ran at a time. */
  jobs = 1;
  readonly #context: SearchContext;
  readonly #findings: Findings;
  readonly #running = new Set<Promise<void>>();
  /** Ends the trials that are under way. */
  #ending = new AbortController();
  /** Ends a trial that is repeated alone, too. */
  readonly #over = new AbortController();
  /** The trials whose objections have to be repeated alone. */
  readonly #suspects: Suspect[] = [];
  /** The numbers of nodes and the parameters with which a cluster has started. */
  readonly #started = new Set<string>();
  /** Those with which a cluster did not start beside others, and which get one try alone. */
  readonly #unproven = new Set<string>();
  readonly #toStartAlone: Task[] = [];
  readonly #errors: unknown[] = [];
  /** What the user has been told of blocked hosts. */
  readonly #blocked = new Set<string>();
  #jobsMax = Number.POSITIVE_INFINITY;
  #failedStarts = 0;
  #startedAt = 0;
  #savedAt = 0;
  #lastNumber = 0;
  #refusals = 0;

  constructor(context: SearchContext, findings: Findings) {
    this.#context = context;
    this.#findings = findings;
    this.agenda = new Agenda(context);
  }

  /**
   * No trial begins after `budgetMs`, and the last ones run to their end.
   * @throws USAGE if the system allows no trial
   */
  async run(budgetMs: number): Promise<void> {
    const { runner } = this.#context;
    const { coverage, agenda } = this;
    const running = this.#running;
    this.#startedAt = runner.now();
    const goesOn = () =>
      !this.#findings.isComplete && (coverage.trials === 0 || runner.now() - this.#startedAt < budgetMs);
    while (coverage.judgedTrials === 0) {
      if (!goesOn() || coverage.trials === PLAIN_TRIALS_MAX) return;
      const refusal = await this.#try(agenda.first(coverage.trials));
      if (refusal !== undefined) throw this.#cannotRun(refusal);
    }
    for (;;) {
      while (this.#ending.signal.aborted) await this.#interlude();
      const hasRoom = goesOn() && running.size < this.#jobsMax && runner.hasRoom(running.size);
      const task = hasRoom ? agenda.next(this.#findings.toAvoid) : undefined;
      if (task !== undefined) this.#begin(task);
      else if (running.size === 0) return;
      else await Promise.race([...running, ...(runner.nextLook ? [runner.nextLook()] : [])]);
    }
  }

  /** Writes what is covered. A search that judged nothing leaves the last one as the place to go on from. */
  save(): void {
    const { folder, subject, runner } = this.#context;
    if (this.coverage.judgedTrials === 0) return;
    this.#savedAt = runner.now();
    const saved = { version: COVERAGE_VERSION, subject, ...this.agenda.toSave() };
    tidy(`write ${COVERAGE_FILE}`, () => folder.write(COVERAGE_FILE, `${JSON.stringify(saved)}\n`));
  }

  #begin(task: Task): void {
    const trial = this.#try(task).then((refusal) => {
      this.#refusals = refusal === undefined ? 0 : this.#refusals + 1;
      if (this.#refusals >= REFUSALS_IN_A_ROW_MAX) throw this.#cannotRun(refusal!);
    });
    this.#follow(trial);
    this.jobs = Math.max(this.jobs, this.#running.size);
  }

  /** Counts a trial as running until it ends. The others are ended if it fails, or leaves something to do alone. */
  #follow(trial: Promise<void>, signal = this.#ending.signal): Promise<void> {
    const followed = trial
      .catch((error: unknown) => error !== signal.reason && this.#errors.push(error))
      .then(() => {
        this.#running.delete(followed);
        this.#endIfNeeded();
      });
    this.#running.add(followed);
    return followed;
  }

  #endIfNeeded(): void {
    const waiting = this.#errors.length + this.#suspects.length + this.#toStartAlone.length;
    if (this.#errors.length > 0 || this.#findings.isComplete) this.#over.abort();
    if (waiting > 0 || (this.#findings.isComplete && this.#running.size > 0)) this.#ending.abort();
  }

  /** Waits until the trials have ended, and then runs one that has to be alone. */
  async #interlude(): Promise<void> {
    await Promise.all(this.#running);
    this.#ending = new AbortController();
    const isSettled = (suspect: Suspect) => this.#errors.length > 0 || !this.#isDoubtful(suspect);
    while (this.#suspects.length > 0 && isSettled(this.#suspects[0]!)) this.#conclude(this.#suspects.shift()!);
    if (this.#errors.length > 0) throw this.#errors[0];
    const suspect = this.#suspects.shift();
    if (suspect !== undefined) await this.#whileAlone(suspect);
    else for (const task of this.#toStartAlone.splice(0)) if (!this.#findings.isComplete) await this.#try(task);
    this.#endIfNeeded();
  }

  /** Repeats a trial. Resolves when that has ended, or when it only waits for a replica that has stopped. */
  async #whileAlone(suspect: Suspect): Promise<void> {
    const { runner } = this.#context;
    let until = Number.POSITIVE_INFINITY;
    const onChecking = () => {
      until = Math.min(until, runner.now() + STILL_MS);
    };
    const trial = this.#follow(this.#repeat(suspect, onChecking), this.#over.signal);
    while (this.#running.has(trial) && runner.now() < until) await Promise.race([trial, runner.nextLook?.() ?? trial]);
  }

  /** Whether the trial has a new objection that the other trials may have caused. */
  #isDoubtful({ result }: Ended): boolean {
    const fresh = result.objections.filter((objection) => this.#findings.isNew(objection));
    return !this.#findings.isComplete && fresh.some(restsOnTimeout);
  }

  #cannotRun({ refused }: Refusal): GamedayError {
    return new GamedayError('USAGE', `no trial of ${this.#context.system} can run: ${refused}`);
  }

  async #try(task: Task): Promise<Refusal | undefined> {
    const { capabilities, runner, folder, progress, recordsCalls } = this.#context;
    const { design, seed } = task;
    const { signal } = this.#ending;
    const trial = ++this.#lastNumber;
    const label = `trial ${trial}`;
    const [beganAt, others] = [runner.now(), this.#running.size];
    const drop = (reason?: string) => {
      progress.dropped?.(label);
      this.agenda.dropped(task, reason);
      if (this.#lastNumber === trial) this.#lastNumber -= 1;
    };
    progress.began(label, task.text);
    const result = await runner
      .trial(design, seed, { keepsData: true, recordsCalls, hashesCode: task.isFirst, signal })
      .catch((error: unknown) => {
        drop();
        throw error;
      });
    if ('refused' in result) {
      drop(result.refused);
      return result;
    }
    const hadCompany = others > 0 || this.#lastNumber > trial;
    const ended = { task, design, result, seed, trial, hadCompany, afterMs: runner.now() - this.#startedAt };
    try {
      if (signal.aborted && result.objections.length === 0) drop();
      else if (this.#isCrowdedOut(ended, others)) drop();
      else if (capabilities.learn(design, result)) {
        progress.ended('the connection does not offer this workload', false, label);
        drop();
      } else {
        this.elapsedMs = ended.afterMs;
        this.trialsMs += runner.now() - beganAt;
        progress.ended(outcomeText(result), result.objections.length > 0 || !isJudged(result), label);
        if (hadCompany && this.#isDoubtful(ended)) this.#suspects.push(ended);
        else this.#take(ended);
      }
    } finally {
      if (!this.#suspects.includes(ended)) folder.discard(result);
    }
    return undefined;
  }

  /** Whether the cluster may have failed to start only because of the others, as with fixed ports. */
  #isCrowdedOut({ task, result, design, hadCompany }: Ended, others: number): boolean {
    const hasStarted = result.loadSeconds !== undefined || result.operations > 0;
    const cluster = JSON.stringify([design.nodes, design.parameters]);
    if (hasStarted) this.#started.add(cluster);
    if (hasStarted && hadCompany) this.#failedStarts = 0;
    if (hasStarted || !hadCompany || result.objections.length > 0) return false;
    if (!this.#started.has(cluster)) {
      if (this.#unproven.has(cluster)) return false;
      this.#unproven.add(cluster);
      this.#toStartAlone.push(task);
      return true;
    }
    if (++this.#failedStarts < FAILED_STARTS_MAX) return true;
    this.#failedStarts = 0;
    this.#jobsMax = Math.max(1, Math.floor(Math.min(this.#jobsMax, others + 1) / 2));
    const now = `at most ${counted(this.#jobsMax, 'trial')} at a time from now on`;
    this.#context.progress.note?.(
      `a cluster did not start while other trials were running (${whyUnjudged(result)}): ${now}`,
    );
    return true;
  }

  /**
   * Other trials can make a sound cluster slow. So an objection that rests on a timeout is a finding only if it shows again
   * without them. Any other is proved by its history or its log.
   */
  async #repeat(suspect: Suspect, onChecking: () => void): Promise<void> {
    const { runner, folder, progress } = this.#context;
    const { design, result, task, repeats = 0 } = suspect;
    const seed = suspect.seed + repeats;
    progress.began('alone', task.text);
    const wishes = { keepsData: true, onChecking, signal: this.#over.signal };
    const again = await runner.trial(design, seed, wishes).catch((error: unknown) => {
      progress.dropped?.('alone');
      this.#conclude(suspect);
      throw error;
    });
    this.elapsedMs = runner.now() - this.#startedAt;
    if ('refused' in again) {
      progress.dropped?.('alone');
      return this.#conclude(suspect);
    }
    progress.ended(outcomeText(again), again.objections.length > 0, 'alone');
    const repeated = result.objections.filter(
      (one) => this.#findings.isNew(one) && again.objections.some((other) => isAlike(one, other)),
    );
    const next = { ...suspect, repeats: repeats + 1 };
    if (repeated.length === 0 && next.repeats < REPEATS_ALONE) this.#suspects.unshift(next);
    else this.#conclude(next, repeated);
    // An objection of another kind has come alone, and so needs no repeat.
    if (repeated.length === 0 && again.objections.length > 0)
      this.#take({ ...suspect, result: again, seed, trial: ++this.#lastNumber });
    folder.discard(again);
  }

  /** @param repeated those of its objections that have shown again */
  #conclude(suspect: Suspect, repeated: readonly Objection[] = []): void {
    const { result, repeats: trials = 0 } = suspect;
    const isDoubtful = (objection: Objection) =>
      !this.#findings.isComplete &&
      this.#findings.isNew(objection) &&
      restsOnTimeout(objection) &&
      !repeated.includes(objection);
    const doubtful = result.objections.filter(isDoubtful);
    this.#take(this.#without(doubtful, suspect), { objected: Number(repeated.length > 0), trials });
    this.#context.folder.discard(result);
  }

  /** Turns objections into a doubt. */
  #without(doubtful: readonly Objection[], suspect: Ended): Ended {
    if (doubtful.length === 0) return suspect;
    const { result, trial } = suspect;
    const objections = result.objections.filter((objection) => !doubtful.includes(objection));
    const problem = `${doubtful[0]!.text}; this happened while other trials were running, but not when the trial ran alone`;
    this.doubts.push(`in trial ${trial}, ${problem}: read its logs, or search with --jobs 1`);
    return {
      ...suspect,
      result: { ...result, objections, ...(objections.length === 0 && { nodeLosses: [], problem }) },
    };
  }

  #take(ended: Ended, repeats?: Reproduction): void {
    const { task, design, result } = ended;
    const { objections, nodeLosses = [] } = result;
    for (const text of result.blocked?.filter((each) => !this.#blocked.has(each)) ?? []) {
      this.#blocked.add(text);
      this.#context.progress.note?.(text);
    }
    this.coverage.add(design, result);
    this.agenda.ended(task, result);
    const directory = objections.length > 0 ? this.#findings.add(ended, repeats) : undefined;
    if (nodeLosses.length > 0) this.#note(this.nodeLosses, nodeLosses.join('; '), ended, directory);
    else if (!isJudged(result)) this.#note(this.unjudged, whyUnjudged(result), ended);
    if (this.#context.runner.now() - this.#savedAt >= SAVE_EVERY_MS) this.save();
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

function restsOnTimeout({ checker, anomaly, lacksPeers }: Objection): boolean {
  if (checker === 'convergence') return anomaly !== DIVERGED;
  return lacksPeers === true || anomaly === 'not ready' || anomaly === 'no service';
}
