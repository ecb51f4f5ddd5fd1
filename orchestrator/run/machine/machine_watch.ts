/**
 * Exports the machine's load every second: who used the processors, how long the run's processes waited for one, how
 * long an fsync took, and how late a timer fired. This shows whether the machine, and not the system, caused slow
 * responses.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { type FileHandle, open, rm } from 'node:fs/promises';
import type { Metrics } from '../../../basics/metrics.ts';
import { textOrEmpty } from '../../../basics/or_undefined.ts';
import { processStat } from '../../programs/process/process_stat.ts';
import { watchBusyShare } from '../../programs/process/processors.ts';

export interface MachineWatchOptions {
  readonly metrics: Metrics;
  /** Process ids of the run's nodes and load; read every second, since faults replace them. */
  readonly pids: () => readonly number[];
  /** The cores to measure, if k6 has a core of its own. The default is all cores. */
  readonly cores?: readonly number[];
  /** A file that may be written to, on the disk that the nodes use. */
  readonly probeFile: string;
  /** The mount point of procfs; `/proc` by default. macOS has none. */
  readonly proc?: string;
}

const INTERVAL_MS = 1000;
/** A short timer shows how late the event loop is; the longest delay of a second is kept. */
const TIMER_MS = 50;
/** Limits the processes whose threads are read, because each thread costs a file read. */
const PROCESSES_WITH_THREADS_MAX = 10;
const PROBE_BYTES = Buffer.alloc(4096, 1);

/** Counters since the start of the machine, or of a process or thread; in ticks, except `waitedNs`. */
interface Reading {
  readonly at: number;
  readonly total: number;
  readonly idle: number;
  readonly stolen: number;
  /** CPU ticks by process id. */
  readonly used: ReadonlyMap<number, number>;
  /** The time spent runnable but waiting for a processor, by thread id. */
  readonly waitedNs: ReadonlyMap<number, number>;
}

export class MachineWatch {
  readonly #options: MachineWatchOptions;
  readonly #gauges: ReturnType<typeof createGauges>;
  readonly #timers: NodeJS.Timeout[] = [];
  #last: Reading | undefined;
  #hasProc = false;
  #busyShare = watchBusyShare();
  #longestDelayMs = 0;
  #probing: Promise<void> = Promise.resolve();
  #isProbing = false;
  #file: FileHandle | undefined;

  constructor(options: MachineWatchOptions) {
    this.#options = options;
    this.#gauges = createGauges(options.metrics);
  }

  async start(): Promise<void> {
    this.#file = await open(this.#options.probeFile, 'w');
    this.#last = this.#read();
    this.#hasProc = this.#last !== undefined;
    let due = performance.now() + TIMER_MS;
    const lateness = setInterval(() => {
      const now = performance.now();
      this.#longestDelayMs = Math.max(this.#longestDelayMs, now - due);
      due = now + TIMER_MS;
    }, TIMER_MS);
    this.#timers.push(lateness.unref(), setInterval(() => this.sample(), INTERVAL_MS).unref());
  }

  async stop(): Promise<void> {
    for (const timer of this.#timers.splice(0)) clearInterval(timer);
    await this.#probing;
    await this.#file?.close();
    this.#file = undefined;
    await rm(this.#options.probeFile, { force: true });
  }

  sample(): void {
    this.#gauges.timerDelay.set(this.#longestDelayMs / 1000);
    this.#longestDelayMs = 0;
    if (!this.#isProbing && this.#file !== undefined) this.#probing = this.#probe(this.#file);
    const before = this.#last;
    const now = this.#read();
    this.#last = now;
    if (!this.#hasProc) this.#sampleWithoutProc();
    if (before === undefined || now === undefined || now.total <= before.total) return;
    const { processors, waiting } = this.#gauges;
    const total = now.total - before.total;
    const runTicks = growth(before.used, now.used).reduce((sum, ticks) => sum + ticks, 0);
    const longestWait = Math.max(0, ...growth(before.waitedNs, now.waitedNs));
    const stolen = now.stolen - before.stolen;
    const others = total - (now.idle - before.idle) - stolen - runTicks;
    processors.set({ by: 'run' }, Math.min(1, runTicks / total));
    processors.set({ by: 'others' }, Math.max(0, others / total));
    processors.set({ by: 'hypervisor' }, stolen / total);
    waiting.set(Math.min(1, longestWait / 1e6 / (now.at - before.at)));
  }

  /** Without procfs, only the total use of the processors is known. */
  #sampleWithoutProc(): void {
    const share = this.#busyShare();
    if (!Number.isFinite(share)) return;
    this.#gauges.processors.set({ by: 'all' }, share);
    this.#busyShare = watchBusyShare();
  }

  async #probe(file: FileHandle): Promise<void> {
    this.#isProbing = true;
    const begin = performance.now();
    try {
      await file.write(PROBE_BYTES, 0, PROBE_BYTES.length, 0);
      await file.datasync();
      this.#gauges.fsync.set((performance.now() - begin) / 1000);
    } catch {
      // The probe is optional. A full disk is reported by the code that needs the space.
    }
    this.#isProbing = false;
  }

  /** Reads the kernel's counters; undefined without procfs. */
  #read(): Reading | undefined {
    const proc = this.#options.proc ?? '/proc';
    try {
      const names = this.#options.cores?.map((core) => `cpu${core}`) ?? ['cpu'];
      const rows = readFileSync(`${proc}/stat`, 'utf8')
        .split('\n')
        .map((line) => line.split(/\s+/))
        .filter(([name]) => names.includes(name!));
      const ticks = rows[0]!.slice(1).map((_, i) => rows.reduce((sum, row) => sum + Number(row[i + 1]), 0));
      // The columns are user, nice, system, idle, iowait, irq, softirq and steal. The time of guests is part of `user`.
      const [, , , idle = 0, iowait = 0, , , stolen = 0] = ticks;
      const pids = this.#options.pids();
      return {
        at: performance.now(),
        total: ticks.slice(0, 8).reduce((sum, each) => sum + each, 0),
        idle: idle + iowait,
        stolen,
        used: new Map(pids.flatMap((pid) => withChildren(proc, pid)).flatMap((pid) => usedTicks(proc, pid))),
        waitedNs: new Map(pids.slice(0, PROCESSES_WITH_THREADS_MAX).flatMap((pid) => waits(proc, pid))),
      };
    } catch {
      return undefined;
    }
  }
}

/** Returns the increase of each counter. Processes and threads that started between the two readings are skipped. */
function growth(before: ReadonlyMap<number, number>, now: ReadonlyMap<number, number>): number[] {
  return [...now].flatMap(([id, value]) => (before.has(id) ? [value - before.get(id)!] : []));
}

/** A server's workers belong to the run. Of the orchestrator's children, only those that `pids` lists do. */
function withChildren(proc: string, pid: number): number[] {
  if (pid === process.pid) return [pid];
  const children = textOrEmpty(`${proc}/${pid}/task/${pid}/children`).match(/\d+/g) ?? [];
  return [pid, ...children.flatMap((child) => withChildren(proc, Number(child)))];
}

/** Returns the process's CPU ticks as a map entry, or an empty result if the process has exited. */
function usedTicks(proc: string, pid: number): [number, number][] {
  const stat = processStat(pid, proc);
  return stat === undefined ? [] : [[pid, stat.ticks]];
}

function waits(proc: string, pid: number): [number, number][] {
  try {
    return readdirSync(`${proc}/${pid}/task`).flatMap((thread) => {
      const [, waitedNs] = readFileSync(`${proc}/${pid}/task/${thread}/schedstat`, 'utf8').split(' ');
      return [[Number(thread), Number(waitedNs)]] as [number, number][];
    });
  } catch {
    return [];
  }
}

function createGauges(metrics: Metrics) {
  return {
    processors: metrics.gauge({
      name: 'gameday_machine_processors_ratio',
      help: 'Share of the CPUs that was used in the last second: by the run, by others, by the hypervisor for other machines; on macOS by all.',
      labels: ['by'],
    }),
    waiting: metrics.gauge({
      name: 'gameday_machine_waiting_ratio',
      help: 'Longest share of the last second in which a node or k6 was ready to run and waited for a CPU.',
    }),
    fsync: metrics.gauge({
      name: 'gameday_machine_fsync_seconds',
      help: "Duration of the orchestrator's own fsync of 4 KB, once a second.",
    }),
    timerDelay: metrics.gauge({
      name: 'gameday_machine_timer_delay_seconds',
      help: 'Longest delay of a timer of the orchestrator in the last second.',
    }),
  };
}
