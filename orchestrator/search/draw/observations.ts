/** What the trials so far have shown about a system: its times, the calls that it makes, and the lines that it logs. */
import type { CallCount, TrialResult } from '../../model/index.ts';
import { callOf, type Design } from '../design.ts';

/** The times of a system, beside which the faults are short or long. */
export interface Times {
  /** From the start of a process until it is ready. */
  readonly startMs: number;
  /** From the loss of a leader until there is another. */
  readonly electionMs: number;
  /** The same while other faults get in the way. */
  readonly recoveryMs: number;
}

/** A place at which a fault can wait: a call, or a line of the log. */
export interface Sighting<Place> {
  readonly place: Place;
  /** The usual time between two occurrences at one node. */
  readonly everyMs: number;
  /** Whether a trial without faults had it. The others belong to elections, recoveries and catch-ups. */
  readonly isRoutine: boolean;
}

/** The times of a system of which nothing was measured yet. */
const ASSUMED = { startMs: 1000, electionMs: 3000 };
const HAND_OVER_MS_MAX = 1000;
const ELECTION_MS_MIN = 500;
const ELECTION_MS_MAX = 12_000;

/** Counts how often each place was seen, and how often a fault was aimed at it. */
class Tally<Place> {
  readonly #entries = new Map<string, { place: Place; count: number; nodeMs: number; isRoutine: boolean }>();
  readonly #aimed = new Map<string, number>();

  get isEmpty(): boolean {
    return this.#entries.size === 0;
  }

  /** @param nodeMs the time for which it was watched, summed over the nodes */
  add(place: Place, count: number, nodeMs: number, isRoutine: boolean): void {
    const key = JSON.stringify(place);
    const before = this.#entries.get(key) ?? { count: 0, nodeMs: 0, isRoutine };
    const sums = { count: before.count + count, nodeMs: before.nodeMs + nodeMs };
    this.#entries.set(key, { place, ...sums, isRoutine: isRoutine || before.isRoutine });
  }

  /** Counts a further turn for a place at which a fault has waited in vain. */
  miss(place: Place): void {
    const key = JSON.stringify(place);
    this.#aimed.set(key, (this.#aimed.get(key) ?? 0) + 1);
  }

  /**
   * Returns the place whose turn it is, and counts that turn. All places get one turn before any gets a second, and the
   * rare ones go first: faults at random times meet the frequent ones anyway.
   */
  next(isWanted: (sighting: Sighting<Place>) => boolean): Sighting<Place> | undefined {
    const [first] = [...this.#entries]
      .map(([key, { place, count, nodeMs, isRoutine }]) => {
        const sighting = { place, everyMs: nodeMs / count, isRoutine };
        return { key, sighting, turns: this.#aimed.get(key) ?? 0 };
      })
      .filter(({ sighting }) => isWanted(sighting))
      .sort((a, b) => a.turns - b.turns || b.sighting.everyMs - a.sighting.everyMs);
    if (first !== undefined) this.#aimed.set(first.key, first.turns + 1);
    return first?.sighting;
  }
}

export class Observations {
  readonly calls = new Tally<Omit<CallCount, 'count'>>();
  /** The places are regular expressions. */
  readonly logLines = new Tally<string>();
  readonly #overheadsMs: number[] = [];
  readonly #startsMs: number[] = [];
  readonly #electionsMs: number[] = [];
  #faultyTrials = 0;
  /** The time that a trial takes besides its load. */
  get overheadMs(): number {
    return median(this.#overheadsMs) ?? 0;
  }

  /** Whether the times were measured, or two trials have tried in vain. */
  get hasTimes(): boolean {
    return this.#startsMs.length + this.#electionsMs.length > 0 || this.#faultyTrials > 1;
  }

  get times(): Times {
    // Only the first election was left alone. Other faults prolong the later ones.
    const [firstMs = ASSUMED.electionMs] = this.#electionsMs;
    // A leader that was only paused for a moment, or has handed over, was not elected.
    const usualMs = median(this.#electionsMs.filter((ms) => ms > Math.min(firstMs / 2, HAND_OVER_MS_MAX))) ?? firstMs;
    const bounded = (ms: number) => Math.round(Math.min(ELECTION_MS_MAX, Math.max(ELECTION_MS_MIN, ms)));
    return {
      startMs: Math.round(median(this.#startsMs) ?? ASSUMED.startMs),
      electionMs: bounded(Math.min(firstMs, usualMs)),
      recoveryMs: bounded(Math.max(firstMs, usualMs)),
    };
  }

  add({ nodes, durationMs, faults }: Design, result: TrialResult): void {
    const { timings, calls = [], logPatterns = [], loadSeconds, seconds } = result;
    this.#overheadsMs.push(seconds * 1000 - (loadSeconds === undefined ? durationMs : loadSeconds * 1000));
    this.#startsMs.push(...(timings?.startMs ?? []));
    this.#electionsMs.push(...(timings?.electionMs ?? []));
    const isRoutine = faults.length === 0;
    this.#faultyTrials += isRoutine ? 0 : 1;
    for (const { call, file, during, count } of calls)
      this.calls.add({ call, file, during }, count, nodes * durationMs, isRoutine);
    const missed = new Set(result.injections?.filter(({ hasStruck }) => !hasStruck).map(({ name }) => name));
    for (const fault of faults.filter((each) => missed.has(each.name) && callOf(each) !== undefined)) {
      const { file, during } = fault.settings;
      this.calls.miss({ call: callOf(fault), file, during } as Omit<CallCount, 'count'>);
    }
    for (const { regex, count, isUnderLoad } of logPatterns)
      if (isUnderLoad) this.logLines.add(regex, count, nodes * durationMs, isRoutine);
  }
}

function median(values: readonly number[]): number | undefined {
  return [...values].sort((a, b) => a - b)[Math.floor((values.length - 1) / 2)];
}
