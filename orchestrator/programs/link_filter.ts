/** Talks to a running link filter, which drops, delays or counts what a network namespace sends. Its source is in `tools/link_filter/`. */

import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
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
  /** What exceeds this is dropped. */
  readonly bytesPerSecond?: number | undefined;
  /** Packets for these ports are struck when they arrive from `arriving`, and not when they leave for `to`. */
  readonly ports?: readonly number[];
  readonly arriving?: readonly string[];
  /** All that arrives from these addresses is dropped. */
  readonly from?: readonly string[];
  /** The same, except for answers of DNS. */
  readonly fromClients?: readonly string[];
  /** Unless this is empty, all that arrives over IPv4 from any other address is dropped. */
  readonly fromAllBut?: readonly string[];
}

/** What a meter sees of its namespace. */
export interface LinkReading {
  /** Those of the namespace. */
  readonly addresses: readonly string[];
  /** The TCP payload since the last reading, by the address of the peer. */
  readonly sent: Readonly<Record<string, number>>;
  /** The established connections, by the address of the peer. */
  readonly connections: Readonly<Record<string, number>>;
}

/** A program that runs, here or elsewhere. */
interface Running {
  readonly stdin: Writable;
  readonly stdout: Readable;
  readonly stderr: Readable;
  readonly exitCode: Promise<unknown>;
}

/** A command line, or a function that starts the program. */
export type Launch = readonly string[] | (() => Promise<Running>);

function spawned([command, ...words]: readonly string[]): Running {
  // The filter must not get the terminal's Ctrl-C.
  const child = spawn(command!, words, { env: process.env, detached: true });
  // Both errors also end the output, which `ask` reports.
  child.on('error', () => undefined);
  child.stdin.on('error', () => undefined);
  const { stdin, stdout, stderr } = child;
  return { stdin, stdout, stderr, exitCode: new Promise((resolve) => child.on('close', resolve)) };
}

/** The program answers each line of JSON with another. */
export class LinkProgram {
  readonly #running: Promise<Running & { answers: AsyncIterator<string>; complaint: Promise<string> }>;

  /** Starts the filter in a namespace. It ends with its stdin, and so also with this process. */
  constructor(launch: Launch) {
    this.#running = Promise.resolve(typeof launch === 'function' ? launch() : spawned(launch)).then((running) => ({
      ...running,
      answers: createInterface(running.stdout)[Symbol.asyncIterator](),
      complaint: text(running.stderr),
    }));
  }

  /** Rejects if the program has ended, or did not start. */
  async ask<Answer>(request: unknown): Promise<Answer> {
    const { stdin, answers, complaint } = await this.#running;
    stdin.write(`${JSON.stringify(request)}\n`);
    const answer = await within(ANSWER_MS, 'the filter', () => answers.next());
    if (answer.done) throw new Error((await complaint).trim().split('\n')[0] || 'it has exited');
    return JSON.parse(answer.value) as Answer;
  }

  /** Resolves when the filter has ended. */
  async end(): Promise<void> {
    const ending = ({ stdin, exitCode }: Running) => {
      stdin.end();
      return exitCode;
    };
    await this.#running.then(ending, () => undefined);
  }
}

export class LinkFilter extends LinkProgram {
  /** The number of packets that each rule had met when the filter last answered. */
  met: Readonly<Record<string, number>> = {};

  /** Replaces the rules, and resolves when the kernel has taken their routes. Rejects if the filter has ended. */
  async apply(rules: readonly FilterRule[]): Promise<void> {
    this.met = await this.ask(rules);
  }
}

export class LinkMeter extends LinkProgram {
  read(): Promise<LinkReading> {
    return this.ask(null);
  }
}
