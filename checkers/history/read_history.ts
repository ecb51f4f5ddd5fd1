/** Reads histories in NDJSON: a header such as `{"header":{"version":1}}`, then one operation on each line. */
import { open } from 'node:fs/promises';
import type { ClockStep, Operation } from '../types/findings.ts';
import { type History, HistoryBuilder } from './history.ts';

const HISTORY_VERSION = 1;

/** A file cannot be read as a history. The message names the file, and the line if one is wrong. */
export class HistoryError extends Error {
  override name = 'HistoryError';
  readonly code: 'HISTORY_UNREADABLE' | 'HISTORY_MALFORMED' | 'HISTORY_VERSION';

  constructor(code: HistoryError['code'], message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}

/**
 * Reads one or several files as one history. An incomplete last line, which a killed writer leaves, is counted and left
 * out. Lines that are no part of the format, such as a script's own output, are skipped. Rejects with a {@link HistoryError}.
 */
export function readHistory(files: string | readonly string[], signal?: AbortSignal): Promise<History> {
  return new HistoryReader().read(typeof files === 'string' ? [files] : files, signal);
}

/** Reads files in several calls, and adds each to the same history. */
export class HistoryReader {
  readonly #builder = new HistoryBuilder();
  readonly #clockSteps: ClockStep[] = [];
  readonly #counts = { files: 0, truncatedLines: 0 };

  /** Returns the history of these files and of all earlier ones. */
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
      // Node throws an uncaught error if a file handle's stream gets a signal that is already aborted.
      signal?.throwIfAborted();
      // The chunks are large, because each one costs a turn of the event loop.
      for await (const piece of handle.createReadStream({ highWaterMark: 1 << 20, signal, autoClose: false })) {
        const lines = (rest + decoder.decode(piece as Buffer, { stream: true })).split('\n');
        rest = lines.pop()!;
        for (const line of lines) this.#take(line);
      }
    } catch (error) {
      signal?.throwIfAborted();
      if (error instanceof HistoryError) throw error;
      throw new HistoryError('HISTORY_UNREADABLE', `${this.#file}: ${(error as Error).message}`, { cause: error });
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
    // The writer's own output and its lines of latencies are no operations.
    if (!line.startsWith('{') || line.startsWith('{"timed":') || line.startsWith('{"begun":')) return;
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
    const version = (parsed.header as { readonly version?: number } | undefined)?.version;
    if (version === undefined) throw this.#malformed('no header before the first operation');
    this.#hasHeader = true;
    if (version === HISTORY_VERSION) return;
    throw new HistoryError(
      'HISTORY_VERSION',
      `${this.#file}:1: history of version ${version}, and this Gameday reads version ${HISTORY_VERSION}: check it with the Gameday version that recorded it`,
    );
  }

  #parse(line: string): Readonly<Record<string, unknown>> {
    try {
      return JSON.parse(line) as Readonly<Record<string, unknown>>;
    } catch (error) {
      throw this.#malformed((error as Error).message);
    }
  }

  #malformed(problem: string): HistoryError {
    return new HistoryError(
      'HISTORY_MALFORMED',
      `${this.#file}:${Math.max(1, this.#line)}: ${problem}. Nothing can be concluded from a history with a bad line: repeat the run, or remove the line if you know what it was`,
    );
  }
}
