/** Finds and runs the programs with which Linux sets up namespaces. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { GamedayError } from '../../model/error.ts';
import { findProgram } from '../process/mark.ts';

/** The package of each program, by its name in Debian. */
export const PACKAGES = {
  unshare: 'util-linux',
  nsenter: 'util-linux',
  ip: 'iproute2',
  bridge: 'iproute2',
  nft: 'nftables',
} as const;
export type SystemProgram = keyof typeof PACKAGES;

/** Debian has `nft` in `/usr/sbin`, which is only on the PATH of root. */
export function findSystemProgram(name: SystemProgram): string | undefined {
  return findProgram(name, `${process.env.PATH ?? ''}:/usr/sbin:/sbin`, '/');
}

export function systemProgram(name: SystemProgram): string {
  return findSystemProgram(name) ?? name;
}

/** A program that was started and waits for its input. */
export interface WaitingProgram {
  readonly pid: number;
  /** Resolves when the program has written something, or has ended. */
  readonly hasSpoken: Promise<unknown>;
  /** Sends the input, and resolves with the output. @throws PROCESS_START unless the exit code is 0 */
  finish(input: string): Promise<string>;
}

/** Starts a program in a process group of its own, so that Ctrl-C in the terminal cannot end it halfway. */
export async function startProgram([command, ...words]: readonly string[]): Promise<WaitingProgram> {
  const failure = (why: string) => new GamedayError('PROCESS_START', `${[command, ...words].join(' ')} failed: ${why}`);
  const child = spawn(command!, words, { detached: true });
  await once(child, 'spawn').catch((error: Error) => Promise.reject(failure(error.message)));
  let output = '';
  child.stdout.setEncoding('utf8').on('data', (part: string) => {
    output += part;
  });
  const complaint = text(child.stderr);
  const closed = once(child, 'close');
  return {
    pid: child.pid!,
    hasSpoken: Promise.race([once(child.stdout, 'data'), closed]),
    async finish(input) {
      // A program that ends before it has read its input is noticed by its exit code.
      child.stdin.on('error', () => undefined).end(input);
      const [code, signal] = await closed;
      if (code !== 0) throw failure((await complaint).trim() || (signal ?? `exit code ${code}`));
      return output;
    },
  };
}

export async function runProgram(words: readonly string[], input = ''): Promise<string> {
  return (await startProgram(words)).finish(input);
}
