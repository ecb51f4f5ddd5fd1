/** The parts of a fault's record from which `recovery.ts` computes its figures. */
import type { EpochMs, Span } from './verdict.ts';

/** A time in which the load kept trying and was not served. */
export interface Outage extends Span {
  /** What was not served while the rest was: `writes`, `reads`, or a request such as `POST /orders`. */
  readonly of?: string;
  /** Set if the load has not seen it end. `to` is then the last failure. */
  readonly isOpen?: true;
  /** Set if no request failed in it. It is then shown as slow answers, and not as an outage. Absent in older records. */
  readonly isWait?: true;
  /** Set if it began after the recovery, and requests only had to wait. It does not prolong the recovery. */
  readonly isStall?: true;
}

/** What the load saw of a fault. */
export interface Impact {
  readonly outages: readonly Outage[];
  /** The operations or requests that failed from the injection until the recovery. Where faults overlap, they count for the later one. */
  readonly failed: number;
  readonly counted: 'operations' | 'requests';
  /** Set if the objective `recovery` counts only from the heal, as for a service without a probe that has lost its database. */
  readonly countsFromHeal?: true;
}

/** A time in which a recovery waited for the nodes of another fault. */
export interface Hold {
  readonly from: EpochMs;
  /** Absent while it lasts. */
  readonly to?: EpochMs;
}
