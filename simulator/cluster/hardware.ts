import type { Micros } from '../types.ts';

/** The simulated hardware of the processes. `docs/reference/simulation.md` says how the costs were fitted. */
export interface Hardware {
  /** The number of cores of each machine. */
  readonly cores: number;
  /** All processes and their clients are on one machine; otherwise each process has its own. */
  readonly isShared: boolean;
  /** Multiplies the duration of all work. */
  readonly costFactor: number;
  /** On a shared machine all work takes longer by this share, for each further process on a core: each finds the caches cold. */
  readonly crowding: number;
  /** Added to work that finds its thread asleep: system calls, and the scheduler. */
  readonly wakeUs: Micros;
  /** Main thread, on each side: a write or a read of a TLS socket, and the envelope. */
  readonly messageUs: Micros;
  /** The main thread's speed for the bytes of a message, a cost in addition to `messageUs`. */
  readonly bytesPerUs: number;
  /** The CPU time that k6 spends on one request. It counts only on a shared machine. */
  readonly clientUs: Micros;
  /** An fsync takes between a half and one and a half times this. */
  readonly syncUs: Micros;
  /** How fast a disk writes. */
  readonly diskBytesPerUs: number;
  /** How fast a machine sends to all others together. */
  readonly linkBytesPerUs: number;
}

export const HARDWARE: Hardware = {
  cores: 4,
  isShared: false,
  costFactor: 1,
  crowding: 0.0143,
  wakeUs: 85.4,
  messageUs: 39.9,
  bytesPerUs: 700,
  clientUs: 81.2,
  syncUs: 1040,
  diskBytesPerUs: 450,
  // 3.125 Gbit/s.
  linkBytesPerUs: 390,
};
