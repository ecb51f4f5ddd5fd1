/** Says whether the machine has room for one more trial. Clusters mostly wait, so that is measured and not guessed. */
import { availableParallelism } from 'node:os';
import { memoryLimitBytes } from '../../../basics/memory_limit.ts';
import { readProcessTable } from '../../programs/process/process_table.ts';
import { watchBusyShare } from '../../programs/process/processors.ts';
import { usageOfProcesses } from '../../programs/process/usage.ts';

/** What was used since the last reading. Shares are of all CPUs, from 0 to 1. */
export interface Reading {
  /** The search, its workers, and all that they run. */
  readonly ownShare: number;
  readonly machineShare: number;
  readonly ownBytes: number;
  readonly freeBytes: number;
}

export const READING_MS = 400;
/** Nodes need some spare CPU to keep their timeouts. */
const BUSY_SHARE = 0.85;
/** On a machine that other work keeps busy, the search takes this share. */
const FAIR_SHARE = 0.4;
const JOBS_PER_CORE = 8;
const JOBS_PER_BUSY_CORE = 2;
const JOBS_MAX = 64;
/** The weight of a reading over `READING_MS` against those before it. */
const SMOOTHING = 0.4;
/** A slow trial, such as one of several JVMs, shows late what it costs. So its readings are longer. */
const READINGS_PER_TRIAL = 16;
const SPARE_BYTES = 2 ** 29;

/** The most trials that a search runs side by side unless `--jobs` says so. */
export function jobsMax(cores = availableParallelism(), bytes = memoryLimitBytes()): number {
  return Math.max(1, Math.floor(Math.min(JOBS_PER_CORE * cores, bytes / SPARE_BYTES, JOBS_MAX)));
}

export class Room {
  readonly #read: () => Reading;
  readonly #now: () => number;
  readonly #cores: number;
  #readAt = Number.NEGATIVE_INFINITY;
  #ownShare = 0;
  #machineShare = 0;
  #freeStarts = 0;
  #shortestTrialMs: number | undefined;

  constructor(read = reader(), now = () => performance.now(), cores = availableParallelism()) {
    this.#read = read;
    this.#now = now;
    this.#cores = cores;
  }

  /** Each reading lets only a few trials begin, since the next one has to show what they cost. */
  take(running: number): boolean {
    const readingMs = Math.max(READING_MS, (this.#shortestTrialMs ?? 0) / READINGS_PER_TRIAL);
    if (this.#now() - this.#readAt >= readingMs) this.#measure(running);
    return running === 0 || this.#freeStarts-- > 0;
  }

  trialTook(ms: number): void {
    this.#shortestTrialMs = Math.min(this.#shortestTrialMs ?? ms, ms);
  }

  #measure(running: number): void {
    const { ownShare, machineShare, ownBytes, freeBytes } = this.#read();
    const weight = 1 - (1 - SMOOTHING) ** ((this.#now() - this.#readAt) / READING_MS);
    this.#readAt = this.#now();
    this.#ownShare += weight * (ownShare - this.#ownShare);
    this.#machineShare += weight * (machineShare - this.#machineShare);
    const isFair = this.#ownShare < FAIR_SHARE && running < JOBS_PER_BUSY_CORE * this.#cores;
    const hasCpu = this.#ownShare < BUSY_SHARE && (this.#machineShare < BUSY_SHARE || isFair);
    const hasMemory = freeBytes > SPARE_BYTES + (2 * ownBytes) / Math.max(1, running);
    this.#freeStarts = hasCpu && hasMemory ? Math.ceil(this.#cores / 8) : 0;
  }
}

/** Returns this process and its descendants. A `ProcessTree` cannot do that: it never holds the process that uses it. */
function ownPids(): number[] {
  const { rows } = readProcessTable();
  const pids = new Set([process.pid]);
  for (const pid of pids) for (const row of rows) if (row.parent === pid) pids.add(row.pid);
  return [...pids];
}

export function reader(): () => Reading {
  const own = () => usageOfProcesses(ownPids());
  let before = { at: performance.now(), cpuSeconds: own().cpuSeconds, busy: watchBusyShare() };
  return () => {
    const { cpuSeconds, memoryBytes } = own();
    const at = performance.now();
    const used = Math.max(0, cpuSeconds - before.cpuSeconds);
    const ownShare = Math.min(1, (1000 * used) / (at - before.at) / availableParallelism());
    const machineShare = before.busy() || 0;
    before = { at, cpuSeconds, busy: watchBusyShare() };
    return { ownShare, machineShare, ownBytes: memoryBytes, freeBytes: process.availableMemory() };
  };
}
