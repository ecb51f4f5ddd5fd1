/** What became of the requests of one route that began in one second. */
import { RequestTally } from '../requests/tally.ts';

export interface Route {
  /** Such as `GET /items/#`, `writes` or `the checks "has items"`. Each scenario of a script has routes of its own. */
  readonly name: string;
  readonly scenario?: string | undefined;
  /** With Gameday's k6 library the requests are its operations, since it may retry a request or expect a status such as 404. */
  readonly kind: 'request' | 'check' | 'iteration';
}

/** A quicker answer is never slow. */
export const SLOW_MS_MIN = 300;

const CUT_OFF_SHARE = 0.1;

export class Counts {
  served = 0;
  failed = 0;
  /** Those that failed with a status that the script names, and so may provoke. They are not among `failed`. */
  rejected = 0;
  /** Those that were never answered, or are still waiting. They are not among `failed`. */
  unanswered = 0;
  /** Those that k6 interrupted too soon to tell, or that have only just begun. They count for nothing else. */
  interrupted = 0;
  /** The time that the served ones took in all. */
  servedSeconds = 0;
  /** The durations of all that ended. */
  readonly durations = new RequestTally();
  longestSeconds = 0;
  /** When the first and the last one began that was not served, or may have been slow. */
  firstBadAt = Number.POSITIVE_INFINITY;
  lastBadAt = 0;
  /** When the last one ended that failed. */
  failedUntil = 0;
  /** When the last one ended that was served. */
  servedUntil = 0;

  static sum(parts: Iterable<Counts | undefined>): Counts {
    const sum = new Counts();
    for (const part of parts) if (part !== undefined) sum.add(part);
    return sum;
  }

  add(other: Counts): void {
    this.served += other.served;
    this.failed += other.failed;
    this.rejected += other.rejected;
    this.unanswered += other.unanswered;
    this.interrupted += other.interrupted;
    this.servedSeconds += other.servedSeconds;
    this.durations.add(other.durations);
    this.longestSeconds = Math.max(this.longestSeconds, other.longestSeconds);
    this.noteBad(other.firstBadAt, other.lastBadAt);
    this.failedUntil = Math.max(this.failedUntil, other.failedUntil);
    this.servedUntil = Math.max(this.servedUntil, other.servedUntil);
  }

  noteBad(from: number, to: number): void {
    this.firstBadAt = Math.min(this.firstBadAt, from);
    this.lastBadAt = Math.max(this.lastBadAt, to);
  }

  /** The number of those that failed or were never answered. */
  get unserved(): number {
    return this.failed + this.unanswered;
  }

  /** The number of all that began. */
  get started(): number {
    return this.served + this.rejected + this.unserved;
  }

  /** Whether so many were interrupted that the others, which were the quick ones, say nothing. */
  get isCutOff(): boolean {
    return this.interrupted > CUT_OFF_SHARE * this.started && this.unanswered === 0;
  }

  /** Returns seconds, or null without durations. */
  quantile(share: number): number | null {
    const seconds = this.durations.quantile(share);
    return seconds && Math.min(seconds, this.longestSeconds);
  }

  slowerThan(seconds: number): number {
    return this.longestSeconds <= seconds ? 0 : this.durations.slowerThan(seconds);
  }
}
