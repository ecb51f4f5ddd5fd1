/** Porcupine (https://github.com/anishathalye/porcupine) as a child process: the peer that our linearizability checker is compared with. */
import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createWriteStream } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import type { Operation } from '../checkers/index.ts';

export const PORCUPINE = 'Porcupine 1.3.1';

export interface PorcupineAnswer {
  /** By history: whether it is linearizable. */
  readonly results: readonly (boolean | 'unknown')[];
  /** The time taken to check all histories, excluding the time to read them. */
  readonly seconds: number;
}

/** A Porcupine process that has read a file of histories and checks them on request. */
export class Porcupine implements AsyncDisposable {
  readonly #child: ChildProcessByStdio<Writable, Readable, null>;
  readonly #answers: AsyncIterator<string>;

  /** @param file from {@link writeHistories} @param limitSeconds for each history; 0 for none */
  static async start(binary: string, file: string, limitSeconds = 0): Promise<Porcupine> {
    const porcupine = new Porcupine(binary, [file, `${limitSeconds}s`]);
    await porcupine.#next();
    return porcupine;
  }

  private constructor(binary: string, words: readonly string[]) {
    this.#child = spawn(binary, words, { stdio: ['pipe', 'pipe', 'inherit'] });
    this.#answers = createInterface({ input: this.#child.stdout })[Symbol.asyncIterator]();
  }

  async check(): Promise<PorcupineAnswer> {
    this.#child.stdin.write('check\n');
    const { results, seconds } = JSON.parse(await this.#next()) as { results: string; seconds: number };
    return { results: [...results].map((sign) => (sign === '?' ? 'unknown' : sign === '+')), seconds };
  }

  async #next(): Promise<string> {
    const { done, value } = await this.#answers.next();
    if (done) throw new Error('Porcupine exited without a result: see its output above');
    return value;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#child.exitCode !== null) return;
    const closed = once(this.#child, 'close');
    this.#child.kill();
    await closed;
  }
}

/** A temporary file in the format of `history/*.ndjson`, with a header before each history. */
export async function writeHistories(
  histories: readonly (readonly Operation[])[],
): Promise<AsyncDisposable & { readonly path: string }> {
  const lines = function* () {
    for (const [segment, operations] of histories.entries()) {
      yield `${JSON.stringify({ header: { version: 1, segment, runId: 'benchmark' } })}\n`;
      for (let from = 0; from < operations.length; from += 1000)
        yield `${operations
          .slice(from, from + 1000)
          .map((operation) => JSON.stringify(operation))
          .join('\n')}\n`;
    }
  };
  const directory = await mkdtemp(join(tmpdir(), 'gameday-benchmark-'));
  const path = join(directory, 'histories.ndjson');
  await pipeline(lines, createWriteStream(path));
  return { path, [Symbol.asyncDispose]: () => rm(directory, { recursive: true, force: true }) };
}
