/** What the trials so far have shown about a system: its times, the calls that it makes, and the lines that it logs. */
import { lowerMedian } from '../../../basics/median.ts';
import type { CallCount } from '../../model/crash_points.ts';
import { FAULTS } from '../../model/fault_kinds.ts';
import type { TrialResult } from '../../model/trial.ts';
import type { Design } from '../design.ts';

/** The times of a system, beside which the faults are short or long. */
export interface Times {
  /** From the start of a process until it is ready. */
  readonly startMs: number;
  /** From the loss of a leader until there is another. */
  readonly electionMs: number;
  /** The same while other faults get in the way. */
  readonly recoveryMs: number;
}

export type CallPlace = Omit<CallCount, 'count'>;

/** A place at which a fault can wait: a call, or a line of the log. */
export interface Sighting<Place> {
  readonly place: Place;
  readonly count: number;
  /** The time between two occurrences at one node, in the trial in which they were rarest. */
  readonly everyMs: number;
}

/** The times of a system of which nothing was measured yet. */
const ASSUMED = { startMs: 1000, electionMs: 3000 };
const HAND_OVER_MS_MAX = 1000;
const ELECTION_MS_MIN = 500;
const ELECTION_MS_MAX = 12_000;
const USUAL_SHARE = 0.6;

/** Counts how often each place was seen, and how often a fault was aimed at it. */
class Tally<Place> {
  readonly #sightings = new Map<string, Sighting<Place>>();
  readonly #turns = new Map<string, number>();

  get isEmpty(): boolean {
    return this.#sightings.size === 0;
  }

  /** @param nodeMs the time for which it was watched, summed over the nodes */
  add(place: Place, count: number, nodeMs: number): void {
    const key = JSON.stringify(place);
    const before = this.#sightings.get(key) ?? { count: 0, everyMs: 0 };
    this.#sightings.set(key, { place, count: before.count + count, everyMs: Math.max(before.everyMs, nodeMs / count) });
  }

  countOf(place: Place): number {
    return this.#sightings.get(JSON.stringify(place))?.count ?? 0;
  }

  rarestFirst(): Sighting<Place>[] {
    return [...this.#sightings.values()].sort((a, b) => b.everyMs - a.everyMs);
  }

  /**
   * Returns the place whose turn it is, and counts that turn. All places get one turn before any gets a second, and the
   * rare ones go first: faults at random times meet the frequent ones anyway.
   */
  next(isWanted: (sighting: Sighting<Place>) => boolean): Sighting<Place> | undefined {
    const turnsOf = ({ place }: Sighting<Place>) => this.#turns.get(JSON.stringify(place)) ?? 0;
    const [first] = this.rarestFirst()
      .filter(isWanted)
      .sort((a, b) => turnsOf(a) - turnsOf(b));
    if (first !== undefined) this.#turns.set(JSON.stringify(first.place), turnsOf(first) + 1);
    return first;
  }
}

export class Observations {
  readonly calls = new Tally<CallPlace>();
  /** The places are regular expressions. */
  readonly logLines = new Tally<string>();
  readonly #overheadsMs: number[] = [];
  readonly #startsMs: number[] = [];
  readonly #electionsMs: number[] = [];
  #faultyTrials = 0;
  #starts = 0;

  /** The time that a trial takes besides its load. */
  get overheadMs(): number {
    return usual(this.#overheadsMs, 0);
  }

  /** Whether the times were measured, or two trials have tried in vain. */
  get hasTimes(): boolean {
    return this.#startsMs.length + this.#electionsMs.length > 0 || this.#faultyTrials > 1;
  }

  get times(): Times {
    // Only the first election was left alone. Other faults prolong the later ones.
    const [firstMs = ASSUMED.electionMs] = this.#electionsMs;
    // A leader that was only paused for a moment, or has handed over, was not elected.
    const elections = this.#electionsMs.filter((ms) => ms > Math.min(firstMs / 2, HAND_OVER_MS_MAX));
    const usualMs = usual(elections, firstMs);
    const bounded = (ms: number) => Math.round(Math.min(ELECTION_MS_MAX, Math.max(ELECTION_MS_MIN, ms)));
    return {
      startMs: Math.round(usual(this.#startsMs, ASSUMED.startMs)),
      electionMs: bounded(Math.min(firstMs, usualMs)),
      recoveryMs: bounded(Math.max(firstMs, usualMs)),
    };
  }

  /** Whether most starts make this call. A node that is not yet ready also makes those of an election or a catch-up. */
  isOfStart({ call, file }: CallPlace): boolean {
    const count = this.calls.countOf({ call, file, during: 'start' });
    return count > 0 && count >= USUAL_SHARE * this.#starts;
  }

  add({ nodes, durationMs, faults }: Design, result: TrialResult): void {
    const { timings, calls = [], logPatterns = [], injections = [], loadSeconds, seconds } = result;
    this.#overheadsMs.push(seconds * 1000 - (loadSeconds === undefined ? durationMs : loadSeconds * 1000));
    this.#startsMs.push(...(timings?.startMs ?? []));
    this.#electionsMs.push(...(timings?.electionMs ?? []));
    this.#faultyTrials += faults.length === 0 ? 0 : 1;
    const restarts = injections.filter(({ kind, hasStruck }) => hasStruck && FAULTS[kind].restartsNode);
    this.#starts += restarts.flatMap((restart) => restart.nodes).length;
    for (const { call, file, during, count } of calls)
      this.calls.add({ call, file, during }, count, nodes * durationMs);
    for (const { regex, count, isUnderLoad } of logPatterns)
      if (isUnderLoad) this.logLines.add(regex, count, nodes * durationMs);
  }
}

function usual(values: readonly number[], otherwise: number): number {
  return values.length === 0 ? otherwise : lowerMedian(values);
}
