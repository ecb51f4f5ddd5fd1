import { Worker } from 'node:worker_threads';
import type { Explored } from '../space.ts';

/** Beside this file, with the same ending. */
const WORKER = new URL(import.meta.url.replace(/search(?=\.\w+$)/, 'worker'));

/** What one worker thread explores. */
export interface Assignment {
  readonly system: string;
  /** Name of a planted bug, or null. */
  readonly bug: string | null;
  readonly space: string;
}

export interface SearchOptions extends Omit<Assignment, 'space'> {
  /** Names of the spaces, in the order in which they are begun. */
  readonly spaces: readonly string[];
  /** Worker threads, ≥ 1. */
  readonly workers: number;
  /** Whether further spaces are explored after a counterexample. */
  readonly keepGoing: boolean;
  /** Ends the search early. */
  readonly signal?: AbortSignal;
  /** Gets the spaces that have been begun. */
  readonly onProgress?: (sofar: readonly Explored[]) => void;
}

/** Explores spaces, each in a worker thread of its own. @returns those that were begun, in the order of `spaces` */
export async function searchSpaces(options: SearchOptions): Promise<Explored[]> {
  const { system, bug, spaces, keepGoing } = options;
  const found = new AbortController();
  const signal = AbortSignal.any([found.signal, ...(options.signal ? [options.signal] : [])]);
  const latest = new Map<string, Explored>();
  const sofar = () => spaces.flatMap((name) => latest.get(name) ?? []);
  const report = (explored: Explored) => {
    latest.set(explored.name, explored);
    options.onProgress?.(sofar());
    if (explored.counterexample !== null && !keepGoing) found.abort();
  };
  const left = [...spaces];
  const work = async () => {
    for (let space = left.shift(); space !== undefined && !signal.aborted; space = left.shift())
      await exploreInThread({ system, bug, space }, report, signal);
  };
  try {
    await Promise.all(Array.from({ length: options.workers }, work));
  } finally {
    found.abort();
  }
  return sofar();
}

async function exploreInThread(
  assignment: Assignment,
  report: (explored: Explored) => void,
  signal: AbortSignal,
): Promise<void> {
  const worker = new Worker(WORKER, { workerData: assignment });
  try {
    await new Promise<void>((resolve, reject) => {
      worker.on('message', report);
      worker.on('error', reject);
      worker.on('exit', () => resolve());
      signal.addEventListener('abort', () => resolve(), { once: true });
    });
  } finally {
    await worker.terminate();
  }
}
