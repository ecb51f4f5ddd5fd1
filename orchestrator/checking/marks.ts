/** Collects the operations behind one checker's findings, and stores them for the report. */
import { appendFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Mark, Operation } from '../../checkers/index.ts';
import { RUN_FILES } from '../model/record.ts';

/** If a checker marks more operations, this many are stored, spread evenly from the first to the last. */
const STORED_MAX = 100_000;

export class Marks {
  readonly #marks: { readonly what: string; readonly operation: Operation; reason(): string }[] = [];

  readonly add: Mark = (what, operation, reason) => {
    this.#marks.push({ what, operation, reason });
  };

  get count(): number {
    return this.#marks.length;
  }

  /** Adds the marks to those of the run's other checkers. */
  async store(runDirectory: string, max = STORED_MAX): Promise<void> {
    if (this.count === 0) return;
    const marks = this.#sorted();
    const step = Math.max(1, (marks.length - 1) / (max - 1));
    const lines = Array.from({ length: Math.min(marks.length, max) }, (_, index) => {
      const { operation, what, reason } = marks[Math.round(index * step)]!;
      return `${JSON.stringify({ operation, what, reason: reason() })}\n`;
    });
    await appendFile(join(runDirectory, RUN_FILES.markedOperations), lines.join(''));
  }

  /** Writes every marked operation as a line of a history. */
  async writeOperations(file: string): Promise<void> {
    const lines = this.#sorted().map(({ operation }) => `${JSON.stringify(operation)}\n`);
    await writeFile(file, lines.join(''));
  }

  #sorted() {
    return this.#marks.sort((one, other) => one.operation.start - other.operation.start);
  }
}
