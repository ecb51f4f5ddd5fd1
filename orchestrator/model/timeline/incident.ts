/** An incident, as `run.json` stores it. */
import { RECONNECT_MS } from '../clients.ts';
import type { EpochMs } from '../verdict.ts';

/**
 * - `no answers`: requests wait, and none is answered any more.
 * - `errors`: requests or checks fail. A request that is never answered has failed.
 * - `slowness`: requests take much longer.
 * - `not ready`: no replica of a service is ready.
 */
export type Symptom = 'no answers' | 'errors' | 'slowness' | 'not ready';

/** A stretch in which clients are clearly worse off than in the healthy part of the run, or no replica of a service is ready. */
export interface Incident {
  readonly from: EpochMs;
  /** Its end or, if it is open, the end of the load or the next injection. */
  readonly to: EpochMs;
  /** Set if the run does not show that it ended. */
  readonly isOpen?: true | undefined;
  /** Set if it is open, and the run does not show that it lasts either. */
  readonly isUnclear?: true | undefined;
  /** Set if it is open, and some route is no longer served at all. */
  readonly isOutage?: true | undefined;
  /** A fault, a rise in load, or nothing that Gameday did. */
  readonly cause: 'fault' | 'load' | 'none';
  /** With the cause `fault`: the name of the injection. */
  readonly fault?: string | undefined;
  /** With the cause `load`: when the load was back at its earlier level. Absent if it never was. */
  readonly relievedAt?: EpochMs | undefined;
  /** The gravest first. Of an open incident, those that it has in the end. */
  readonly symptoms: readonly Symptom[];
  /** What the clients saw, as a clause: `50 % of the requests failed`. Of an open incident, what they saw in the end. */
  readonly text: string;
  /** The routes and checks that were worse off, the worst first. */
  readonly routes: readonly string[];
  /** The services of which no replica was ready. */
  readonly unready?: readonly string[] | undefined;
}

/** Whether the clients were only served slowly, which a busy machine may explain. */
export function isOnlySlow({ symptoms }: Pick<Incident, 'symptoms'>): boolean {
  return symptoms[0] === 'slowness';
}

/** Whether the service is surely failing at the end of an incident, and no fault or overload accounts for that. */
export function isLeftFailing(incident: Incident): boolean {
  const { isOpen, isUnclear, isOutage, cause, to, relievedAt = to } = incident;
  if (!isOpen || isUnclear || isOnlySlow(incident) || cause === 'fault') return false;
  return cause === 'none' || isOutage === true || to - relievedAt >= RECONNECT_MS;
}
