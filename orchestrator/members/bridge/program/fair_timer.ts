/**
 * A timer that does not count the time in which the bridge stood still. After a stall, timers run before the answers that
 * have arrived meanwhile are read, so an ordinary one would blame a connection for the stall.
 */

/** The timer runs out at the latest after this multiple of its time, plus one stall. */
const EXTENSION_MAX = 4;

/**
 * Calls `work` after `ms`, and returns a function that cancels this.
 * @param stalledMs returns for how long the event loop has stood still so far
 */
export function fairTimer(ms: number, stalledMs: () => number, work: () => void): () => void {
  const latestAt = performance.now() + EXTENSION_MAX * ms;
  let counted = stalledMs();
  const check = () => {
    const extraMs = Math.min(stalledMs() - counted, ms);
    counted = stalledMs();
    if (extraMs < 1 || performance.now() >= latestAt) return work();
    timer = setTimeout(check, extraMs);
  };
  let timer = setTimeout(check, ms);
  return () => clearTimeout(timer);
}
