/** Logs the driver's errors as they happen, without letting a load flood the log. */

import { mask } from '../../../../basics/secrets/mask.ts';
import { errorPattern } from '../../../model/bridge.ts';

/** An error is not repeated within this time. */
const REPEAT_MS = 1000;
/** At most this many different errors of one source are logged in that time. */
const LINES_MAX = 5;

export class ErrorLog {
  readonly #write: (line: string) => void;
  readonly #now: () => number;
  /** For each source, when the errors of the last `REPEAT_MS` were logged, by their pattern. */
  readonly #recent = new Map<string, Map<string, number>>();

  constructor(write: (line: string) => void, now = Date.now) {
    this.#write = write;
    this.#now = now;
  }

  /** @param source such as `node 1` */
  add(source: string, message: string): void {
    const now = this.#now();
    const recent = this.#recent.get(source) ?? new Map<string, number>();
    this.#recent.set(source, recent);
    for (const [pattern, at] of recent) if (now - at >= REPEAT_MS) recent.delete(pattern);
    const pattern = errorPattern(message);
    if (recent.has(pattern) || recent.size >= LINES_MAX) return;
    recent.set(pattern, now);
    this.#write(`${new Date(now).toISOString()} ${source}: ${mask(message)}`);
  }
}
