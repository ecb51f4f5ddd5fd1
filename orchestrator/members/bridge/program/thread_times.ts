/** Reads how long the event loop's thread has run, and how long it has waited for a processor. */
import { openSync, readSync } from 'node:fs';

/** Milliseconds since any fixed moment. */
export interface ThreadTimes {
  readonly runningMs: number;
  /** Undefined where the system does not say, as on macOS. */
  readonly starvedMs: number | undefined;
}

/** Linux has both in nanoseconds, as the first two numbers of this file. */
const SCHEDSTAT = '/proc/thread-self/schedstat';

export function threadTimesReader(): () => ThreadTimes {
  const buffer = Buffer.alloc(80);
  try {
    const file = openSync(SCHEDSTAT, 'r');
    const read = () => {
      const [running, starved] = buffer.toString('latin1', 0, readSync(file, buffer, 0, buffer.length, 0)).split(' ');
      return { runningMs: Number(running) / 1e6, starvedMs: Number(starved) / 1e6 };
    };
    // A kernel that keeps no such statistics has zeros there.
    if (read().runningMs > 0) return read;
  } catch {
    // The times of the whole process have to do.
  }
  return () => {
    const { user, system } = process.cpuUsage();
    return { runningMs: (user + system) / 1000, starvedMs: undefined };
  };
}
