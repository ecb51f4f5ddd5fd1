/** What a search has found. Its scenario file is replaced with every change, so an interrupted search keeps what it has. */
import { join } from 'node:path';
import type { ParameterValues } from '../../api/system.ts';
import { listText } from '../../basics/list_text.ts';
import { CHECKERS } from '../inputs/checkers/list.ts';
import { CRASH } from '../model/breakdowns.ts';
import type { FaultKind } from '../model/fault_kinds.ts';
import { RUN_FILES } from '../model/record.ts';
import type { KeptData, Objection, TrialResult } from '../model/trial.ts';
import type { SearchContext } from './context.ts';
import { type Design, scenarioText } from './design.ts';

/** These take data from a disk. Whatever a checker finds after them is kept apart from what it finds without them. */
const OF_DATA: readonly string[] = ['corrupt_file', 'flipped_bit', 'lying_fsync', 'power_failure', 'torn_write'];
/** Of several faults at the time of an objection, the first in this order is blamed. */
const BY_FORCE: readonly string[] = [
  ...OF_DATA,
  ...['io_error', 'disk_full', 'misbehave', 'operate', 'replace', 'remove', 'add', 'upgrade', 'kill', 'restart'],
  ...['partition', 'pause', 'disk_stall'],
];
const LOSSES = ['durability', 'message_delivery', 'lost-append'];

/** A trial with an objection. */
export interface FailedTrial {
  readonly design: Design;
  readonly result: TrialResult;
  readonly seed: number;
  /** The trial's number, from 1. */
  readonly trial: number;
  /** From the start of the first trial to the end of this one. */
  readonly afterMs: number;
}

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

export interface FindingResult {
  /** The name of a checker, or `crash` for a node that ended by itself or did not come back. */
  readonly checker: string;
  /** Empty for `crash`. */
  readonly alert: string;
  readonly text: string;
  /** The type of anomaly, the name of the manifest's own checker, or the pattern of a crash's line. */
  readonly anomaly?: string;
  /** Those with which its scenario starts. In a trial with an upgrade they are the earlier release's. */
  readonly parameters: ParameterValues;
  /** The kind of fault that most likely brings it about. Empty if its trials have none in common at that time. */
  readonly faults: readonly string[];
  /** The number of trials that showed it before it was shrunk. It exceeds 1 only with `--keep-going`. */
  readonly count: number;
  /** The first of them. */
  readonly trial: number;
  readonly secondsToFinding: number;
  /** Null if that was not settled. */
  readonly hasRepeated: boolean | null;
  readonly reproduces: Reproduction;
  readonly steps: readonly string[];
  readonly isSmallest: boolean;
  /** The nodes' data at the end of the first trial. Null if they were not kept, as those of containers. */
  readonly data: (KeptData & { readonly directory: string }) | null;
  /** This and the following fields are paths. */
  readonly scenario: string;
  readonly report: string | null;
  readonly original: string;
  readonly directory: string;
}

export interface Origin {
  /** The objections of the first trial that the finding may follow. */
  readonly objections: readonly Objection[];
  /** Ends the names of its files, such as `-2`. */
  readonly suffix: string;
  /** The kept folder of the first trial. */
  readonly directory: string;
  /** All findings of the search. */
  readonly all: readonly Bug[];
}

/** A kind that was found so often is known, and should no longer hide others. */
const KNOWN_FROM = 2;

export class Bug {
  readonly firstTrial: FailedTrial;
  /** The objection that defines its kind. */
  readonly first: Objection;
  /** The folder with the history, the logs and the data of the trial that objected first. */
  readonly directory: string;
  /** The scenario of that trial. */
  readonly original: string;
  /** The number of trials of the exploration that showed it. */
  count = 1;
  /** The smallest scenario so far. */
  scenario = '';
  counterexample: Counterexample;
  /** It counts only trials after the design was chosen, because the trial that chose it would bias the figure. */
  reproduction: Reproduction = { objected: 0, trials: 0 };
  /** Whether the finding was seen a second time. It is undefined until that is settled. */
  hasRepeated: boolean | undefined;
  /** Whether it is known which objection of the first trial repeats. */
  isSettled = false;
  /** The names of the steps that made it smaller. */
  steps: readonly string[] = [];
  /** Whether no step is left to try. */
  isSmallest = false;
  /** The `report.html` of an ordinary run that shows it. */
  report: string | undefined;
  reportRuns = 0;
  /** The kinds of fault that were suspects each time. */
  #suspects: readonly FaultKind[];
  readonly #origin: Origin;
  readonly #context: Pick<SearchContext, 'system' | 'seed' | 'folder'>;

  constructor(firstTrial: FailedTrial, origin: Origin, context: Pick<SearchContext, 'system' | 'seed' | 'folder'>) {
    this.firstTrial = firstTrial;
    this.first = origin.objections[0]!;
    this.directory = origin.directory;
    this.#suspects = this.first.suspects ?? [];
    this.#origin = origin;
    this.#context = context;
    this.counterexample = { design: firstTrial.design, objection: this.first };
    this.record(this.counterexample);
    this.original = this.#write('original', `The trial had --seed ${firstTrial.seed}.`);
  }

  /** The kind of fault that most likely brings it about, if there is one. */
  get faults(): FaultKind[] {
    const strongest = strongestOf(this.#suspects);
    return strongest === undefined ? [] : [strongest];
  }

  /** Counts a further trial of the exploration that showed it. */
  addCase({ suspects = [] }: Objection): void {
    this.count += 1;
    this.#suspects = this.#suspects.filter((kind) => suspects.includes(kind));
  }

  /**
   * Whether the objection shows this finding, and no other of the search. Until it is settled, any objection of its
   * first trial will do.
   */
  matches(objection: Objection): boolean {
    const { objections, all } = this.#origin;
    const followed = this.isSettled ? [this.counterexample.objection] : objections;
    const isOther = all.some((other) => other !== this && isSameKind(other.first, objection));
    return !isOther && followed.some((each) => isAlike(each, objection));
  }

  record(counterexample: Counterexample, reproduction: Reproduction = { objected: 0, trials: 0 }): void {
    this.counterexample = counterexample;
    this.reproduction = reproduction;
    const { objected, trials } = reproduction;
    const often =
      trials === 0 ? 'How often it reproduces was not measured.' : `It reproduces in ${objected} of ${trials} trials.`;
    this.scenario = this.#write('finding', often);
  }

  #write(stem: string, remark: string): string {
    const { system, seed, folder } = this.#context;
    const { design, objection } = this.counterexample;
    const name = stem + this.#origin.suffix;
    const comment = [`Found by \`gameday search --seed ${seed}\`: ${objection.text}.`, remark];
    const heading = { id: `${system}-${name}`, title: titleOf(this.counterexample), system, comment };
    return folder.write(`${name}.yaml`, scenarioText(design, heading));
  }
}

export function findingResult(finding: Bug): FindingResult {
  const { firstTrial, counterexample, hasRepeated = null, reproduction, steps, isSmallest, report = null } = finding;
  const { checker, alert, text, anomaly } = counterexample.objection;
  const { data } = firstTrial.result;
  return {
    checker,
    alert,
    text,
    anomaly,
    parameters: counterexample.design.parameters,
    faults: finding.faults,
    count: finding.count,
    trial: firstTrial.trial,
    secondsToFinding: Math.round(firstTrial.afterMs / 100) / 10,
    hasRepeated,
    reproduces: reproduction,
    steps,
    isSmallest,
    data: data === undefined ? null : { ...data, directory: join(finding.directory, RUN_FILES.nodes) },
    scenario: finding.scenario,
    report,
    original: finding.original,
    directory: finding.directory,
  };
}

/** Returns a title such as `Acknowledged writes are lost under kill and partition faults`. Counts vary, so it has none. */
function titleOf({ design, objection }: Counterexample): string {
  const breakdown =
    objection.anomaly === 'no service' ? 'The cluster stops serving clients' : 'A node crashes or does not recover';
  const failure = CHECKERS.find(({ name }) => name === objection.checker)?.failure ?? breakdown;
  const kinds = [...new Set(design.faults.map(({ kind }) => kind.replaceAll('_', ' ')))];
  if (kinds.length === 0) return `${failure} without any fault`;
  return `${failure} under ${kinds.length > 3 ? `${kinds.length} kinds of` : listText(kinds)} faults`;
}

// Says which objections are of one kind, so that a search that goes on lists each kind once.

/** Whether two objections say the same, whatever the faults were. */
export function isAlike(a: Objection, b: Objection): boolean {
  return a.checker === b.checker && a.anomaly === b.anomaly;
}

function isSameKind(a: Objection, b: Objection): boolean {
  return isAlike(a, b) && blamedFor(a) === blamedFor(b);
}

/** Returns the kind of fault that sets the objection apart from those that are alike. A crash has its line for that. */
function blamedFor({ checker, anomaly = checker, suspects = [] }: Objection): FaultKind | undefined {
  const blamed = strongestOf(suspects);
  if (checker === CRASH || blamed === undefined) return undefined;
  return LOSSES.includes(anomaly) || OF_DATA.includes(blamed) ? blamed : undefined;
}

function strongestOf(kinds: readonly FaultKind[]): FaultKind | undefined {
  const rank = (kind: FaultKind) => (BY_FORCE.includes(kind) ? BY_FORCE.indexOf(kind) : BY_FORCE.length);
  return kinds.toSorted((a, b) => rank(a) - rank(b) || a.localeCompare(b))[0];
}

/** The findings of a search, one for each kind of objection. */
export class Findings {
  /** In the order in which they were found. */
  readonly all: Bug[] = [];
  readonly #context: SearchContext;
  readonly #keepsGoing: boolean;

  /** @param keepsGoing without it, only the first objection makes a finding */
  constructor(context: SearchContext, keepsGoing: boolean) {
    this.#context = context;
    this.#keepsGoing = keepsGoing;
  }

  /** Whether no further trial is wanted. */
  get isComplete(): boolean {
    return !this.#keepsGoing && this.all.length > 0;
  }

  /** The kinds of fault behind the known findings. */
  get toAvoid(): FaultKind[] {
    return [...new Set(this.all.flatMap(({ count, faults }) => (count >= KNOWN_FROM ? faults : [])))];
  }

  isNew(objection: Objection): boolean {
    return !this.all.some(({ first }) => isSameKind(first, objection));
  }

  /**
   * Keeps the trial's folder if it shows a new kind, and returns its path then.
   * @param repeats how it fared alone, if it had run beside other trials
   */
  add(failed: FailedTrial, repeats?: Reproduction): string | undefined {
    const { folder, progress } = this.#context;
    const { objections } = failed.result;
    const counted = new Set<Bug>();
    let directory: string | undefined;
    for (const objection of objections) {
      const known = this.all.find(({ first }) => isSameKind(first, objection));
      if (known !== undefined && !counted.has(known)) known.addCase(objection);
      if (known !== undefined) counted.add(known);
      if (known !== undefined || this.isComplete) continue;
      const suffix = this.all.length === 0 ? '' : `-${this.all.length + 1}`;
      directory ??= folder.keep(`original${suffix}`, failed.result);
      const origin = { objections: this.#keepsGoing ? [objection] : objections, suffix, directory, all: this.all };
      const finding = new Bug(failed, origin, this.#context);
      if (repeats?.trials) finding.record(finding.counterexample, repeats);
      if (repeats?.trials) finding.hasRepeated = repeats.objected > 0;
      this.all.push(finding);
      counted.add(finding);
      progress.found(finding.scenario);
    }
    this.save();
    return directory;
  }

  /** A search that goes on keeps `findings.json` up to date, for whoever follows it. */
  save(): void {
    if (!this.#keepsGoing || this.all.length === 0) return;
    this.#context.folder.write('findings.json', `${JSON.stringify(this.all.map(findingResult), null, 2)}\n`);
  }
}
