/** One incarnation of a node: the process of its command, and all descendants of that process. */
import { setTimeout as delay } from 'node:timers/promises';
import type { NodeProcess } from './adopted.ts';
import type { ExitStatus } from './exit_status.ts';
import { isStopped, type ProcessRow, type ProcessTable, readProcess } from './process_table.ts';
import { anyAwake, type Ending, ProcessTree } from './process_tree.ts';
import type { ProcessRegistry } from './registry.ts';

/** How often a pause is checked. Outside Linux each check starts `ps`. */
const PAUSE_CHECK_MS = process.platform === 'linux' ? 100 : 1000;

interface Pause {
  readonly processes: readonly ProcessRow[];
  readonly timer: NodeJS.Timeout;
  wasBroken: boolean;
}

export class Incarnation {
  readonly command: NodeProcess;
  readonly #tree: ProcessTree;
  readonly #registry: ProcessRegistry;
  #isPaused: boolean;
  /** The pause in progress. Undefined if an earlier Gameday command paused the node. */
  #pause: Pause | undefined;

  constructor(command: NodeProcess, registry: ProcessRegistry) {
    this.command = command;
    this.#tree = new ProcessTree([command.root]);
    this.#registry = registry;
    const row = readProcess(command.pid);
    this.#isPaused = row !== undefined && isStopped(row);
  }

  get isPaused(): boolean {
    return this.#isPaused;
  }

  processes(table?: ProcessTable): readonly ProcessRow[] {
    return this.#tree.members(table);
  }

  /** Waits for the command to exit. Resolves with undefined after `timeoutMs`, or when the signal aborts. */
  async exitWithin(timeoutMs: number, signal: AbortSignal): Promise<ExitStatus | undefined> {
    const ended = new AbortController();
    const late = delay(timeoutMs, undefined, { signal: AbortSignal.any([signal, ended.signal]) });
    const status = await Promise.race([this.command.exited, late.catch(() => undefined)]);
    ended.abort();
    return status;
  }

  /** Call as soon as the command has exited. The node stays in the registry while any of its processes runs. */
  commandEnded(): void {
    if (this.#tree.noteOrphans().length === 0) this.#unregister();
  }

  /** Resolves with the number of processes when all are stopped. */
  async pause(): Promise<number> {
    this.#isPaused = true;
    try {
      const processes = await this.#tree.pause();
      const check = () => {
        pause.wasBroken ||= anyAwake(processes);
      };
      const pause: Pause = { processes, timer: setInterval(check, PAUSE_CHECK_MS).unref(), wasBroken: false };
      this.#pause = pause;
      return processes.length;
    } catch (error) {
      this.#isPaused = false;
      throw error;
    }
  }

  /** @returns false when one of the processes was seen awake during the pause */
  resume(): boolean {
    const pause = this.#pause;
    const wasBroken = pause !== undefined && (pause.wasBroken || anyAwake(pause.processes));
    this.#forgetPause();
    this.#tree.resume();
    return !wasBroken;
  }

  /** Resolves with the number of processes when all are gone. */
  async kill(): Promise<number> {
    this.#forgetPause();
    const count = await this.#tree.kill();
    await this.#unregisterOnExit();
    return count;
  }

  /** See `ProcessTree.terminate`. */
  async terminate(graceMs: number, interruption?: AbortSignal): Promise<Ending> {
    this.#forgetPause();
    const ending = await this.#tree.terminate(graceMs, interruption);
    await this.#unregisterOnExit();
    return ending;
  }

  #forgetPause(): void {
    clearInterval(this.#pause?.timer);
    this.#pause = undefined;
    this.#isPaused = false;
  }

  async #unregisterOnExit(): Promise<void> {
    await this.command.exited;
    this.#unregister();
  }

  #unregister(): void {
    this.#registry.remove(this.command.pid, this.command.root.mark);
  }
}
