/**
 * The messages between parent and child. They can carry a socket, which stays in the namespace in which it was made.
 */

import type { RunEvent } from '../../context/events.ts';
import type { ReadingAnswer, ReadingRequest } from '../../programs/k6/reading.ts';

/** This variable names the file of the one scenario that the child is to run. */
export const SCENARIO_VARIABLE = 'GAMEDAY_ENCLOSED_SCENARIO';

export type ToParent =
  | ReadingRequest
  /** This is the last message. */
  | { readonly type: 'result'; readonly result: unknown }
  | { readonly type: 'event'; readonly event: RunEvent }
  /** It carries a connection for the receiver of `--remote-write`, and the secret path that the child uses on it. */
  | { readonly type: 'remoteWrite'; readonly path: string };

export type ToChild =
  | ReadingAnswer
  /** The child shows this event among those of the run. */
  | { readonly type: 'event'; readonly event: RunEvent }
  /** It carries a connection for this port on the child's loopback. */
  | { readonly type: 'connection'; readonly port: number };
