/** Copies the output of a member's containers, one after the other, into one file. */

import { statSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { appendStampedLog } from '../../../files/log_marks.ts';
import type { Log } from '../../../members/member.ts';
import { tailOf } from '../../../programs/process/log_cause.ts';
import type { Kubectl } from '../kubectl.ts';

const READ_MS_MAX = 60_000;
const RECONNECT_MS = 500;
const STAMP = /^\d{4}-\S+/;

export class PodLog implements Log {
  readonly file: string;
  readonly #kubectl: Pick<Kubectl, 'spawn'>;
  readonly #pod: string;
  /** The time stamp of the last line in the file. Those of one pod sort as text. */
  #last = '';
  /** Where the output of the present pod begins in the file. */
  #start = 0;
  #reading: Promise<void> = Promise.resolve();
  /** Ends the read that waits for new lines. */
  #stream: AbortController | undefined;
  #isFollowed = false;

  constructor(kubectl: Pick<Kubectl, 'spawn'>, pod: string, file: string) {
    this.#kubectl = kubectl;
    this.#pod = pod;
    this.file = file;
  }

  tail(lines: number): string {
    return tailOf(this.file, lines, this.#start);
  }

  async follow(): Promise<void> {
    await this.save();
    if (this.#isFollowed) return;
    this.#isFollowed = true;
    void this.#keepReading();
  }

  /** Appends the lines that the file lacks, and ignores failures. `words` are more arguments of `kubectl logs`. */
  save(words: readonly string[] = [], moreMs = 0): Promise<void> {
    this.#stream?.abort();
    return this.#read(words, AbortSignal.timeout(READ_MS_MAX + moreMs));
  }

  /** Call it before a new pod starts, whose machine may have another clock. */
  renew(): void {
    this.#last = '';
    this.#start = statSync(this.file, { throwIfNoEntry: false })?.size ?? 0;
  }

  close(): Promise<void> {
    this.#isFollowed = false;
    return this.save();
  }

  async #keepReading(): Promise<void> {
    for (; this.#isFollowed; await delay(RECONNECT_MS)) {
      this.#stream = new AbortController();
      await this.#read(['--follow'], this.#stream.signal);
    }
  }

  #read(words: readonly string[], signal: AbortSignal): Promise<void> {
    this.#reading = this.#reading.then(() => this.#append(words, signal)).catch(() => undefined);
    return this.#reading;
  }

  async #append(words: readonly string[], signal: AbortSignal): Promise<void> {
    const known = this.#last;
    // `--since-time` counts whole seconds, so some lines come again.
    const since = known === '' ? [] : [`--since-time=${known}`];
    const child = this.#kubectl.spawn(['logs', this.#pod, '--timestamps', ...since, ...words], signal);
    child.stderr.resume();
    await appendStampedLog(this.file, child.stdout.setEncoding('utf8'), (lines, isUnfinished) => {
      if (isUnfinished && signal.aborted) return [];
      const stamps = lines.map((line) => STAMP.exec(line)?.[0] ?? '');
      for (const stamp of stamps) if (stamp > this.#last) this.#last = stamp;
      return lines.filter((_, place) => stamps[place]! > known);
    });
  }
}
