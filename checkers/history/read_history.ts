/** Reads `history/*.ndjson`: a header, then one operation a line. */

import { open } from 'node:fs/promises';
import { GamedayError } from '../../orchestrator/model/error.ts';
import type { ClockStep, Operation } from '../types/findings.ts';
import { type History, HistoryBuilder } from './history.ts';
import { isTimedLine } from './timings.ts';

export const HISTORY_VERSION = 1;

/** First line of a file: `{"header":{"version":1,"segment":0,"runId":"…"}}`. */
export interface HistoryHeader {
  readonly version: number;
  readonly segment: number;
  readonly runId: string;
}

/**
 * Reads one or several files as one history. A last line without its end was cut off when its writer was killed: it is left out and counted. What
 * the script itself prints with `console.log` is passed over. A recorded step of the clock is kept, and voids every judgement by time. Throws
 * {@link GamedayError}.
 */
export function readHistory(files: string | readonly string[], signal?: AbortSignal): Promise<History> {
  return new HistoryReader().read(typeof files === 'string' ? [files] : files, signal);
}

/** Like {@link readHistory}, for files that come one after the other. */
export class HistoryReader {
  readonly #builder = new HistoryBuilder();
  readonly #clockSteps: ClockStep[] = [];
  readonly #counts = { files: 0, truncatedLines: 0 };

  /** @returns the history of these files and all earlier ones */
  async read(files: readonly string[], signal?: AbortSignal): Promise<History> {
    for (const file of files) {
      this.#counts.files++;
      if (await new FileReader(file, this.#builder, this.#clockSteps).read(signal)) this.#counts.truncatedLines++;
    }
    return this.#builder.finish({ ...this.#counts, clockSteps: [...this.#clockSteps] });
  }
}

/** Each line of a history has one of these keys. Other JSON lines are the script's own output. */
const OWN_KEYS = ['operation', 'header', 'clockStep'];

class FileReader {
  readonly #file: string;
  readonly #builder: HistoryBuilder;
  readonly #clockSteps: ClockStep[];
  #line = 0;
  #hasHeader = false;

  constructor(file: string, builder: HistoryBuilder, clockSteps: ClockStep[]) {
    this.#file = file;
    this.#builder = builder;
    this.#clockSteps = clockSteps;
  }

  /** Reads the file, and returns whether its last line was cut off. */
  async read(signal?: AbortSignal): Promise<boolean> {
    const decoder = new TextDecoder();
    let rest = '';
    try {
      await using handle = await open(this.#file);
      // Large pieces: every one costs a turn of the event loop.
      for await (const piece of handle.createReadStream({ highWaterMark: 1 << 20, signal, autoClose: false })) {
        const lines = (rest + decoder.decode(piece as Buffer, { stream: true })).split('\n');
        rest = lines.pop()!;
        for (const line of lines) this.#take(line);
      }
    } catch (error) {
      signal?.throwIfAborted();
      if (error instanceof GamedayError) throw error;
      throw new GamedayError('HISTORY_UNREADABLE', `${this.#file}: ${(error as Error).message}`, { cause: error });
    }
    if (rest.trim() === '') {
      if (!this.#hasHeader) throw this.#malformed('the file has no header');
      return false;
    }
    return !this.#takeIfWhole(rest);
  }

  /** Takes a last line without a newline if it is complete JSON, and returns whether it was. */
  #takeIfWhole(line: string): boolean {
    try {
      JSON.parse(line);
    } catch {
      if (!this.#hasHeader) throw this.#malformed('the only line is cut off');
      return false;
    }
    this.#take(line);
    return true;
  }

  #take(line: string): void {
    this.#line++;
    // Skip the script's own output and the report's timings. A line that is lost this way shows in the run's count of lines.
    if (!line.startsWith('{') || isTimedLine(line)) return;
    const parsed = this.#parse(line);
    if (!OWN_KEYS.some((key) => key in parsed)) return;
    if (!this.#hasHeader) this.#takeHeader(parsed);
    else if ('clockStep' in parsed)
      this.#clockSteps.push({ file: this.#file, line: this.#line, detail: JSON.stringify(parsed.clockStep) });
    else {
      try {
        this.#builder.add(parsed as unknown as Operation);
      } catch (error) {
        if (error instanceof RangeError) throw this.#malformed(error.message);
        throw error;
      }
    }
  }

  #takeHeader(parsed: Readonly<Record<string, unknown>>): void {
    const version = (parsed.header as Partial<HistoryHeader> | undefined)?.version;
    if (version === undefined) throw this.#malformed('no header before the first operation');
    this.#hasHeader = true;
    if (version === HISTORY_VERSION) return;
    throw new GamedayError(
      'HISTORY_VERSION',
      `${this.#file}:1: history of version ${version}, and this Gameday reads version ${HISTORY_VERSION}: check it with the Gameday that recorded it`,
    );
  }

  #parse(line: string): Readonly<Record<string, unknown>> {
    try {
      return JSON.parse(line) as Readonly<Record<string, unknown>>;
    } catch (error) {
      throw this.#malformed((error as Error).message);
    }
  }

  #malformed(problem: string): GamedayError {
    return new GamedayError(
      'HISTORY_MALFORMED',
      `${this.#file}:${Math.max(1, this.#line)}: ${problem}. Nothing can be concluded from a history with a bad line: repeat the run, or remove the line if you know what it was`,
    );
  }
}
