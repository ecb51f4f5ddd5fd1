/** Talks to a running link filter, which drops or delays what a network namespace sends. `tools/link_filter/main.go` is its source. */

import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { within } from '../../basics/within.ts';

const ANSWER_MS = 60_000;

/** What happens to the packets for some addresses. */
export interface FilterRule {
  readonly name: string;
  readonly to: readonly string[];
  /** The share of them that is dropped. */
  readonly loss?: number | undefined;
  readonly delayMs?: number | undefined;
  readonly jitterMs?: number | undefined;
  /** All that arrives from these addresses is dropped. */
  readonly from?: readonly string[];
  /** Unless this is empty, all that arrives over IPv4 from any other address is dropped. */
  readonly fromAllBut?: readonly string[];
}

export class LinkFilter {
  /** The number of packets that each rule had met when the filter last answered. */
  met: Readonly<Record<string, number>> = {};
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #answers: AsyncIterator<string>;
  readonly #complaint: Promise<string>;
  readonly #closed: Promise<unknown>;

  /** Runs the command line, which starts the filter in a namespace. It ends with its stdin, and so also with this process. */
  constructor([command, ...words]: readonly string[]) {
    // The filter must not get the terminal's Ctrl-C.
    this.#child = spawn(command!, words, { env: process.env, detached: true });
    // Both errors also end the output, which `apply` reports.
    this.#child.on('error', () => undefined);
    this.#child.stdin.on('error', () => undefined);
    this.#answers = createInterface(this.#child.stdout)[Symbol.asyncIterator]();
    this.#complaint = text(this.#child.stderr);
    this.#closed = new Promise((resolve) => this.#child.on('close', resolve));
  }

  /** Replaces the rules, and resolves when the kernel has taken their routes. Rejects if the filter has ended. */
  async apply(rules: readonly FilterRule[]): Promise<void> {
    this.#child.stdin.write(`${JSON.stringify(rules)}\n`);
    const answer = await within(ANSWER_MS, 'the filter', () => this.#answers.next());
    if (answer.done) throw new Error((await this.#complaint).trim().split('\n')[0] || 'it has ended');
    this.met = JSON.parse(answer.value) as LinkFilter['met'];
  }

  /** Resolves when the filter has ended. */
  async end(): Promise<void> {
    this.#child.stdin.end();
    await this.#closed;
  }
}
