import type { Disk, DiskObserver } from '../storage/disk.ts';
import type { WriteAheadLog } from '../storage/wal.ts';
import type { Transport, TransportEvents } from '../transport/transport.ts';
import type { StateMachine } from './applier.ts';
import type { WriteEvents } from './writes.ts';

/** A node's time sources other than its monotonic clock. */
export interface NodeClock {
  /** Milliseconds since 1970. */
  wallMs(): number;
  /** How many of Raft's ticks pass in the time of one: 1 is true time. */
  tickRate(): number;
}

/** The writing side of the log. */
export type LogWriter = Pick<WriteAheadLog, 'append'>;

/** Wrappers around the parts of a node. They inject faults, so that the parts need no fault code of their own. */
export interface Decorators {
  readonly clock: NodeClock;
  /** @param below makes the real disk, which reports to the observer that it is given */
  disk(below: (observer: DiskObserver) => Disk, observer: DiskObserver): Disk;
  log(log: LogWriter): LogWriter;
  transport(transport: Transport): Transport;
  /** Wraps the handlers of peer traffic, and the sender state that each outgoing frame carries. */
  peerEvents(events: TransportEvents): TransportEvents;
  stateMachine(state: StateMachine): StateMachine;
  writeEvents(events: WriteEvents): WriteEvents;
}

/** Decorators that change nothing. */
export const UNDECORATED: Decorators = {
  clock: { wallMs: () => Date.now(), tickRate: () => 1 },
  disk: (below, observer) => below(observer),
  log: (log) => log,
  transport: (transport) => transport,
  peerEvents: (events) => events,
  stateMachine: (state) => state,
  writeEvents: (events) => events,
};
