/** Notes how long each log is as time passes. So each line has a time, and no format has to be parsed. */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { orUndefined } from '../../basics/or_undefined.ts';
import { appendLogMarks, type LogMark } from '../files/log_marks.ts';
import { listLogs } from '../inputs/logs/lines.ts';

const EVERY_MS = 50;
/** Hundreds of logs are looked at less often, to leave the processor to their nodes. */
const MS_PER_LOG = 2;

export class LogClock {
  readonly #directory: string;
  readonly #everyMs: number;
  readonly #lengths = new Map<string, number>();
  #lookedAt = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(logDirectory: string, everyMs = EVERY_MS) {
    this.#everyMs = everyMs;
    this.#directory = logDirectory;
  }

  start(): void {
    this.#timer = setTimeout(() => this.start(), Math.max(this.#everyMs, this.#lengths.size * MS_PER_LOG)).unref();
    this.mark();
  }

  /** Marks the logs that have grown. It never throws: a full disk only costs some lines their exact time. */
  mark(): void {
    if (this.#timer === undefined) return;
    const now = Date.now();
    const marks = listLogs(this.#directory).flatMap(({ file }): LogMark[] => {
      const stats = orUndefined(() => statSync(join(this.#directory, file)));
      if (stats === undefined || stats.size === (this.#lengths.get(file) ?? 0)) return [];
      this.#lengths.set(file, stats.size);
      // The time of the last write is more exact than that of this look, unless the file system has another clock.
      return [[Math.min(Date.now(), Math.max(this.#lookedAt, Math.ceil(stats.mtimeMs))), file, stats.size]];
    });
    this.#lookedAt = now;
    orUndefined(() => appendLogMarks(this.#directory, marks));
  }

  stop(): void {
    this.mark();
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }
}
