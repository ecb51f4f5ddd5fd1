/** A command that keeps running on this machine: the server of a node, or one of its sidecars. */

import type { EndListener, Ends, LocalProcesses, Log, Member, NodeState } from '../../members/member.ts';
import type { NodeProcess } from '../../programs/process/adopted.ts';
import type { Child } from '../../programs/process/child.ts';
import { Incarnation } from '../../programs/process/incarnation.ts';
import type { ProcessTable } from '../../programs/process/process_table.ts';
import type { Ending } from '../../programs/process/process_tree.ts';
import type { ProcessRegistry } from '../../programs/process/registry.ts';

export interface CommandOptions extends Pick<Member, 'name' | 'group'> {
  readonly logFile: string;
  readonly registry: ProcessRegistry;
  launch(name: string, logFile: string): Promise<Child>;
}

export class RunningCommand implements Member, LocalProcesses {
  readonly name: string;
  readonly group: string;
  readonly log: Log;
  readonly processes: LocalProcesses = this;
  readonly ends: Ends = {
    status: () => this.#current?.command.status,
    listen: (listener) => this.#listeners.push(listener),
  };
  affected = 0;
  readonly #options: CommandOptions;
  readonly #listeners: EndListener[] = [];
  /** It is kept until its last process is gone, which may be long after its command has ended. */
  #incarnation: Incarnation | undefined;
  /** The incarnation that Gameday is stopping. */
  #ending: Incarnation | undefined;
  #lastStarted: Child | undefined;

  constructor(options: CommandOptions) {
    this.#options = options;
    this.name = options.name;
    this.group = options.group;
    this.log = { file: options.logFile, tail: (lines) => this.#lastStarted?.logTail(lines) ?? '' };
  }

  get #current(): Incarnation | undefined {
    return this.#incarnation === this.#ending ? undefined : this.#incarnation;
  }

  get state(): NodeState {
    if (this.#current === undefined || this.ends.status() !== undefined) return 'stopped';
    return this.#current.isPaused ? 'paused' : 'running';
  }

  get pid(): number {
    return this.#incarnation?.command.pid ?? 0;
  }

  get isInBackground(): boolean {
    return this.ends.status()?.code === 0 && this.ids().length > 0;
  }

  ids(table?: ProcessTable): number[] {
    return this.#incarnation?.processes(table).map(({ pid }) => pid) ?? [];
  }

  async start(): Promise<void> {
    if (this.state !== 'stopped') throw new Error(`${this.name} is ${this.state} and cannot be started`);
    this.#lastStarted = await this.#options.launch(this.name, this.log.file);
    this.adopt(this.#lastStarted);
    this.watchForExit();
  }

  adopt(process: NodeProcess): void {
    this.#incarnation = new Incarnation(process, this.#options.registry);
  }

  /** Reports it if the command ends by itself. An adopted one is polled, which keeps this process alive. */
  watchForExit(): void {
    const incarnation = this.#incarnation;
    void incarnation?.command.exited.then((status) => {
      incarnation.commandEnded();
      if (incarnation === this.#current) for (const listener of this.#listeners) listener(status);
    });
  }

  /** Lets it keep running after the orchestrator ends. */
  release(): void {
    this.#incarnation?.command.release();
  }

  /** Sends SIGKILL, and resolves when all processes are gone. */
  async kill(): Promise<void> {
    this.affected = (await this.#end((incarnation) => incarnation.kill())) ?? 0;
  }

  /** Resolves when all processes are gone, including those that an ended command has left behind. */
  async terminate(graceMs: number, interruption?: AbortSignal): Promise<Ending> {
    this.affected = this.ids().length;
    return (await this.#end((incarnation) => incarnation.terminate(graceMs, interruption))) ?? 'in order';
  }

  async #end<T>(end: (incarnation: Incarnation) => Promise<T>): Promise<T | undefined> {
    const incarnation = this.#incarnation;
    if (incarnation === undefined) return undefined;
    this.#ending = incarnation;
    const result = await end(incarnation);
    if (this.#incarnation === incarnation) this.#incarnation = undefined;
    return result;
  }

  /** Sends SIGSTOP, and resolves when all processes are stopped. */
  async pause(): Promise<void> {
    this.affected = (await this.#incarnation?.pause()) ?? 0;
  }

  /** Sends SIGCONT, and returns false if something else had resumed a process earlier. */
  continue(): boolean {
    return this.#incarnation?.resume() ?? true;
  }

  /** Throws if the pause was incomplete. @param others the commands that were paused with it */
  resume(others: readonly RunningCommand[] = []): void {
    const hasHeld = [this, ...others].map((command) => command.continue()).every(Boolean);
    if (this.state === 'stopped') throw new Error(`${this.name} is stopped and cannot be resumed`);
    if (!hasHeld) throw new Error(`${this.name} was resumed too early, by something other than Gameday`);
  }

  /** A stop or a pause has waited for each of the processes. */
  async verifyDown(): Promise<true> {
    return true;
  }
}
