import type { Micros } from '../types.ts';

/** What the processes run on. `docs/guides/simulation.md` says how the costs were fitted. */
export interface Hardware {
  /** Of each machine. */
  readonly cores: number;
  /** All processes and their clients are on one machine; otherwise each process has its own. */
  readonly isShared: boolean;
  /** All work takes so many times as long. */
  readonly costFactor: number;
  /** On a shared machine all work takes longer by this share, for each further process on a core: each finds the caches cold. */
  readonly crowding: number;
  /** Added to work that finds its thread asleep: system calls, and the scheduler. */
  readonly wakeUs: Micros;
  /** Main thread, on each side: a write or a read of a TLS socket, and the envelope. */
  readonly messageUs: Micros;
  /** The same, for its length. */
  readonly bytesPerUs: number;
  /** Of k6, for a request. It counts only on a shared machine. */
  readonly clientUs: Micros;
  /** An fsync takes between a half and one and a half times this. */
  readonly syncUs: Micros;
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
};
