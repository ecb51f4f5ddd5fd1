/** Starts a program that serves HTTP, and waits until it is ready. */
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { GamedayError } from '../../model/error.ts';
import { httpAnswer, isSuccess } from '../http_answer.ts';
import type { Child, ChildOptions } from './child.ts';

export interface ServerProgram extends Pick<ChildOptions, 'name' | 'command' | 'arguments' | 'environment'> {
  readonly url: string;
  /** This URL answers 2xx once the program is ready. */
  readonly readyUrl: string;
  /** How long it may take to start; a minute unless given. */
  readonly startMs?: number;
}

export interface ServerPlace {
  /** The working directory, which gets the log `<name>.log`. */
  readonly directory: string;
  readonly spawn: (child: ChildOptions) => Promise<Child>;
  readonly signal: AbortSignal;
}

const START_MS = 60_000;
const ANSWER_MS = 2000;
const POLL_MS = 100;

/**
 * Starts the program and waits until it is ready. Otherwise it stops the program, and throws PROCESS_START with the end of the
 * log, or the signal's reason.
 */
export async function startServer(program: ServerProgram, { directory, spawn, signal }: ServerPlace): Promise<Child> {
  const { url: _, readyUrl, startMs = START_MS, ...command } = program;
  const child = await spawn({
    ...command,
    workingDirectory: directory,
    logFile: join(directory, `${program.name}.log`),
  });
  const deadline = performance.now() + startMs;
  while (!(await isReady(readyUrl))) {
    if (child.status === undefined && !signal.aborted && performance.now() < deadline) {
      await delay(POLL_MS);
      continue;
    }
    await child.stop(0);
    signal.throwIfAborted();
    throw new GamedayError('PROCESS_START', `${child.name} did not start; the end of its log:\n${child.logTail(5)}`);
  }
  return child;
}

/** Whether the URL answers 2xx now, on a new connection and without a proxy. */
export async function isReady(readyUrl: string): Promise<boolean> {
  return isSuccess(await httpAnswer(readyUrl, ANSWER_MS));
}
