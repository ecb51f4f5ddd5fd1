/** What the two processes of a run with namespaces tell each other. A socket stays in the namespace in which it was made. */
import type { ReadingAnswer, ReadingRequest } from '../../../programs/k6/reading.ts';
import type { RunEvent } from '../../../run/events.ts';

/** The file of the one scenario that the process inside is to run. */
export const SCENARIO_VARIABLE = 'GAMEDAY_ENCLOSED_SCENARIO';

export type ToOutside =
  | ReadingRequest
  /** The last message. */
  | { readonly type: 'result'; readonly result: unknown }
  | { readonly type: 'event'; readonly event: RunEvent }
  /** Comes with a connection that is meant for the receiver of `--remote-write`. */
  | { readonly type: 'remoteWrite' };

export type ToInside =
  | ReadingAnswer
  /** An event to show among those of the run. */
  | { readonly type: 'event'; readonly event: RunEvent }
  /** Comes with a connection that is meant for this port on loopback. */
  | { readonly type: 'connection'; readonly port: number };
