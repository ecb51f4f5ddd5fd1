/**
 * Resolves when no promise has work left. It must be called from a microtask: Node then empties the queue of microtasks
 * before it runs the callbacks of `nextTick`. No timer and no I/O comes in between, so the order is always the same.
 */
export function promisesSettled(): Promise<void> {
  return new Promise(process.nextTick);
}
