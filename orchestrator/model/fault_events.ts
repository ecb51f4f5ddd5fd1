/** The events for which a fault with `when` waits. */

export type FaultEvent =
  /** A node takes the role. For `follower`, a leader steps down. */
  | { readonly type: 'role'; readonly role: string }
  /** A running node takes a role or gives one up. */
  | { readonly type: 'role_change' }
  /** A node that was not ready is ready again. */
  | { readonly type: 'ready' }
  /** A node logs a line that matches the regular expression. */
  | { readonly type: 'log'; readonly pattern: string };

/** The event that set off an injection. */
export interface SeenEvent {
  /** When Gameday saw it, in epoch milliseconds. */
  readonly at: number;
  /** The position of its node. */
  readonly node: number;
  /** A clause such as `node 1 took the role leader`. */
  readonly text: string;
}

/** How long a fault without `within` waits for its event, or for its call. */
export const EVENT_WITHIN_MS = 10_000;

/** Returns a clause such as `a node is ready again`. */
export function describeEvent(event: FaultEvent): string {
  if (event.type === 'role') return `a node takes the role ${event.role}`;
  if (event.type === 'log') return `a node logs /${event.pattern}/`;
  return event.type === 'ready' ? 'a node is ready again' : 'a node changes its role';
}

/** The least time from the moment at which a fault is due until it is injected. */
export function eventWaitMs({ when }: { readonly when?: { readonly waitMs: number } }): number {
  return when?.waitMs ?? 0;
}
