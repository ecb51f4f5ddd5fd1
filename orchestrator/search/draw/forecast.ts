/**
 * The state that the cluster will be in under the faults that are drawn so far. It counts nodes, since a target such as
 * `leader` is resolved only when the fault strikes.
 */
import type { Times } from './observations.ts';

/** What a fault takes from the cluster. */
export interface Absence {
  readonly fromMs: number;
  readonly lastsMs: number;
  /** The nodes that are away, and were not before. */
  readonly nodes: number;
  /** Whether their processes do not run meanwhile. */
  readonly isStopped: boolean;
  /** Whether they start again, which takes time and costs a leader its role. */
  readonly restarts: boolean;
  readonly hasLeader: boolean;
}

const STEP_MS = 100;

export class Forecast {
  readonly #processes: number;
  readonly #times: Times;
  readonly #absences: (Absence & { readonly untilMs: number })[] = [];
  /** The steps of time in which nobody leads. A majority that is only lost for a moment does not count. */
  readonly #outage = new Set<number>();

  constructor(processes: number, times: Times) {
    this.#processes = processes;
    this.#times = times;
  }

  add(absence: Absence): void {
    const { fromMs, lastsMs, restarts, hasLeader } = absence;
    const { startMs, electionMs, recoveryMs } = this.#times;
    const untilMs = fromMs + lastsMs + (restarts ? startMs : 0);
    this.#absences.push({ ...absence, untilMs });
    const isNoticed = restarts || lastsMs > electionMs;
    if (hasLeader) this.#addOutage(fromMs, fromMs + (isNoticed ? recoveryMs : lastsMs));
    for (let atMs = fromMs; atMs < untilMs; atMs += STEP_MS) {
      // An election needs a majority. And a leader steps down if it has had none for long.
      const needsElection = hasLeader || this.#processes === 1 || atMs - fromMs > electionMs || !this.isServing(atMs);
      const afterMs = this.#processes > 1 && isNoticed ? recoveryMs / 2 : 0;
      if (this.#count(atMs, () => true) > this.#processes / 2 && needsElection)
        this.#addOutage(atMs, atMs + STEP_MS + afterMs);
    }
  }

  /** Returns the first time from `fromMs` on at which no node is away and one leads. */
  wholeFrom(fromMs: number): number {
    let atMs = Math.max(fromMs, ...this.#absences.map(({ untilMs }) => untilMs));
    while (!this.isServing(atMs)) atMs += STEP_MS;
    return atMs;
  }

  /** Returns the number of processes that run. */
  running(atMs: number): number {
    return Math.max(0, this.#processes - this.#count(atMs, ({ isStopped }) => isStopped));
  }

  isServing(atMs: number): boolean {
    return !this.#outage.has(Math.floor(atMs / STEP_MS));
  }

  #count(atMs: number, isCounted: (absence: Absence) => boolean): number {
    return this.#absences
      .filter((absence) => absence.fromMs <= atMs && atMs < absence.untilMs && isCounted(absence))
      .reduce((sum, { nodes }) => sum + nodes, 0);
  }

  #addOutage(fromMs: number, untilMs: number): void {
    for (let step = Math.floor(fromMs / STEP_MS); step * STEP_MS < untilMs; step += 1) this.#outage.add(step);
  }
}
