/** The findings of a search, one for each kind of objection. */
import type { FaultKind } from '../model/fault_kinds.ts';
import type { SearchContext } from './context.ts';
import { Bug, type FailedTrial, findingResult, isSameKind } from './finding.ts';

/** A kind that was found so often is known, and should no longer hide others. */
const KNOWN_FROM = 2;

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

  /** Keeps the trial's folder if it shows a new kind, and returns its path then. */
  add(failed: FailedTrial): string | undefined {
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
