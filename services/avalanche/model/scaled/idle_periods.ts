import type { IdlePeriod } from '../../core/round.ts';
import type { Said } from './messages.ts';

/** The most statements that are held back for one process. */
const HELD_MAX = 64;
const NOBODY = -1;
const NOTHING: readonly Said[] = [];

/** Offsets into a process's part of the array. The first five are the thresholds of `IdlePeriod`, and are 0 while the round is not idle. */
const TICK = 0;
const TRANSACTIONS = 1;
const REPORT_STAKE = 2;
const BALLOT_STAKE = 3;
const REPORTER = 4;
/** The number of statements that are held back. */
const HELD = 5;
const FIGURES = 6;

/**
 * Most ticks and statements make a round do nothing but count. They are held back while the round is idle, and it gets them
 * together: that gives the same result, and its objects are fetched from memory once instead of for each.
 */
export class IdlePeriods {
  /** False if nodes may contradict themselves: then every round gets everything at once. */
  readonly areKept: boolean;
  readonly #figures: Float64Array;
  readonly #held: Said[];

  constructor(processes: number, areKept: boolean) {
    this.areKept = areKept;
    this.#figures = new Float64Array(FIGURES * processes);
    this.#held = new Array(HELD_MAX * processes).fill(null);
  }

  /**
   * @param tick the tick at which the period ends at the latest
   * @param reporters the processes whose reports the round waits for; undefined for one that is not known
   */
  begin(index: number, idlePeriod: IdlePeriod, tick: number, reporters: readonly (number | undefined)[]): void {
    const figures = this.#figures;
    const at = FIGURES * index;
    const awaitsAny = reporters.length > 1 || reporters.includes(undefined);
    figures[at + TICK] = Math.min(tick, idlePeriod.tick);
    figures[at + TRANSACTIONS] = idlePeriod.transactions;
    figures[at + REPORT_STAKE] = awaitsAny ? 0 : idlePeriod.reportStake;
    figures[at + BALLOT_STAKE] = idlePeriod.ballotStake;
    figures[at + REPORTER] = reporters[0] ?? NOBODY;
  }

  /** Whether the round needs this tick. @param transactions the number of undecided transactions at the process */
  endsAt(index: number, tick: number, transactions: number): boolean {
    const at = FIGURES * index;
    return tick >= this.#figures[at + TICK]! || transactions >= this.#figures[at + TRANSACTIONS]!;
  }

  /** Holds back a statement for the height of the round. @returns false if the round needs it */
  hold(index: number, said: Said): boolean {
    const figures = this.#figures;
    const at = FIGURES * index;
    const isReport = said.type === 'report';
    const left = at + (isReport ? REPORT_STAKE : BALLOT_STAKE);
    const held = figures[at + HELD]! | 0;
    if (said.type === 'proposal' || said.stake >= figures[left]! || held === HELD_MAX) return false;
    if (isReport && said.process === figures[at + REPORTER]) return false;
    figures[left]! -= said.stake;
    figures[at + HELD] = held + 1;
    this.#held[HELD_MAX * index + held] = said;
    return true;
  }

  /** Ends the idle period, and returns the statements that were held back, in order. */
  end(index: number): readonly Said[] {
    const at = FIGURES * index;
    const held = this.#figures[at + HELD]! | 0;
    for (let figure = 0; figure < FIGURES; figure++) this.#figures[at + figure] = 0;
    return held === 0 ? NOTHING : this.#held.slice(HELD_MAX * index, HELD_MAX * index + held);
  }
}
