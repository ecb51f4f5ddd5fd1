/** The diagnostics channel on which a node names each change as soon as it shows it. `gameday bench graph` listens. */
export const CHANGES_CHANNEL = 'gameday:graph:change';

export interface ShownChange {
  /** Of the element. */
  readonly id: string;
  /** Whether a client of this node made the change. */
  readonly isOwn: boolean;
}
