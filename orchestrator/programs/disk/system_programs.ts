/** Finds and runs the machine's programs for disks, such as `mount` and `mkfs.ext4`. */
import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { delimiter, isAbsolute, join } from 'node:path';

/** These hold `mkfs.ext4` and `losetup`, and are missing from the PATH of cron and `su`. */
const SYSTEM_FOLDERS = ['/usr/sbin', '/sbin'];

export function findProgram(name: string): string | undefined {
  const folders = [...(process.env.PATH ?? '').split(delimiter).filter(isAbsolute), ...SYSTEM_FOLDERS];
  return folders.map((folder) => join(folder, name)).find((path) => existsSync(path));
}

/** The path by which a program reaches the descriptor that it was given. */
export const INHERITED = '/proc/self/fd/3';

export interface Started {
  /** Resolves when the program has printed something, or has exited with 0. */
  readonly answered: Promise<unknown>;
  /** Closes the program's input, and resolves with its output if it exits with 0. */
  finish(): Promise<string>;
}

/** Starts a program in a session of its own, so that Ctrl-C does not stop it halfway. */
export function startProgram(name: string, words: readonly string[], descriptor?: number): Started {
  const child = spawn(findProgram(name) ?? name, words, {
    stdio: ['pipe', 'pipe', 'pipe', descriptor ?? 'ignore'],
    env: { PATH: process.env.PATH, LC_ALL: 'C' },
    cwd: '/',
    detached: true,
  });
  let output = '';
  let errors = '';
  child.stdout!.on('data', (chunk) => {
    output += chunk;
  });
  child.stderr!.on('data', (chunk) => {
    errors += chunk;
  });
  // A program that has ended reads no input. Its exit code says how it went.
  child.stdin!.on('error', () => undefined);
  const ended = new Promise<string>((resolve, reject) => {
    child.once('error', (error) => reject(new Error(`${name} could not be started: ${error.message}`)));
    child.once('close', (code, signal) => {
      if (code === 0) resolve(output);
      else
        reject(new Error(`${name} failed: ${errors.trim().replace(/\s+/g, ' ') || (signal ?? `exit code ${code}`)}`));
    });
  });
  const answered = Promise.race([new Promise((resolve) => child.stdout!.once('data', resolve)), ended]);
  answered.catch(() => undefined);
  const finish = () => {
    child.stdin!.end();
    return ended;
  };
  return { answered, finish };
}

export function runProgram(name: string, words: readonly string[], descriptor?: number): Promise<string> {
  return startProgram(name, words, descriptor).finish();
}
