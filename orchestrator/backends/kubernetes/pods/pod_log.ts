/** Copies the output of a member's containers, one after the other, into one file. */

import { statSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { appendStampedLog } from '../../../files/log_marks.ts';
import type { Log } from '../../../members/member.ts';
import { tailOf } from '../../../programs/process/log_cause.ts';
import type { Api } from './api.ts';

const READ_MS_MAX = 60_000;
/** A pod may take this long to terminate. */
const END_MS_MAX = 600_000;
const RECONNECT_MS = 500;
const STAMP = /^\d{4}-\S+/;

interface Origin {
  readonly pod: string;
  readonly container: string;
  /** The time stamp of its last line in the file. Those of one pod sort as text. */
  last: string;
}

export class PodLog implements Log {
  readonly file: string;
  readonly #api: Pick<Api, 'open'>;
  #origin: Origin | undefined;
  /** Where the output since the last start begins in the file. */
  #start = 0;
  #reading: Promise<void> = Promise.resolve();
  /** Ends the read that waits for new lines. */
  #stream: AbortController | undefined;
  readonly #closed = new AbortController();
  #isFollowed = false;

  constructor(api: Pick<Api, 'open'>, file: string) {
    this.#api = api;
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

  /** Later reads are of this pod. */
  turnTo({ name }: { readonly name: string }, container: string): void {
    this.#origin = { pod: name, container, last: '' };
  }

  /** Appends the lines that the file lacks, and ignores failures. `previous` is the container before the present one. */
  save(option?: 'previous'): Promise<void> {
    this.#stream?.abort();
    return this.#read(option, AbortSignal.timeout(READ_MS_MAX));
  }

  /** As `save`, until the container has ended. */
  saveToEnd(): Promise<void> {
    this.#stream?.abort();
    return this.#read('follow', AbortSignal.any([this.#closed.signal, AbortSignal.timeout(END_MS_MAX)]));
  }

  /** Call it before the member starts again. */
  renew(): void {
    this.#start = statSync(this.file, { throwIfNoEntry: false })?.size ?? 0;
  }

  close(): Promise<void> {
    this.#isFollowed = false;
    this.#closed.abort();
    return this.save();
  }

  async #keepReading(): Promise<void> {
    for (; this.#isFollowed; await delay(RECONNECT_MS)) {
      this.#stream = new AbortController();
      await this.#read('follow', this.#stream.signal);
    }
  }

  #read(option: 'previous' | 'follow' | undefined, signal: AbortSignal): Promise<void> {
    const origin = this.#origin;
    this.#reading = this.#reading.then(() => origin && this.#append(origin, option, signal)).catch(() => undefined);
    return this.#reading;
  }

  async #append(origin: Origin, option: string | undefined, signal: AbortSignal): Promise<void> {
    const { pod, container, last: known } = origin;
    // `sinceTime` counts whole seconds, so some lines come again.
    const query = {
      container,
      timestamps: 'true',
      ...(known && { sinceTime: known }),
      ...(option && { [option]: 'true' }),
    };
    const body = await this.#api.open(`pods/${pod}/log?${new URLSearchParams(query)}`, { signal });
    await appendStampedLog(this.file, body.setEncoding('utf8'), (lines, isUnfinished) => {
      if (isUnfinished && signal.aborted) return [];
      const stamps = lines.map((line) => STAMP.exec(line)?.[0] ?? '');
      for (const stamp of stamps) if (stamp > origin.last) origin.last = stamp;
      return lines.filter((_, place) => stamps[place]! > known);
    });
  }
}
