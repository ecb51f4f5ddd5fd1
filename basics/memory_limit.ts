import { totalmem } from 'node:os';

/** Returns the bytes that this process may use: the limit of its container, or the machine's memory. */
export function memoryLimitBytes(): number {
  // Without a limit, `constrainedMemory` returns 0 or the largest number.
  return Math.min(process.constrainedMemory() || totalmem(), totalmem());
}
