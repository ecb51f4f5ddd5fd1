/** The sidecars of one node. They start with the node, and whatever Gameday does to its processes, it does to theirs. */

import type { NodeCommand } from '../../../api/system.ts';
import { exitText, failedStart, LOG_LINES } from '../../members/readiness.ts';
import type { GamedayError } from '../../model/error.ts';
import { sidecarName } from '../../model/sidecar_name.ts';
import { AdoptedProcess } from '../../programs/process/adopted.ts';
import type { Child } from '../../programs/process/child.ts';
import type { ExitStatus } from '../../programs/process/exit_status.ts';
import { Incarnation } from '../../programs/process/incarnation.ts';
import { causeIn } from '../../programs/process/log_cause.ts';
import type { ProcessRegistry } from '../../programs/process/registry.ts';
import type { Launch } from './launcher.ts';

export interface SidecarOptions {
  /** The node's name. */
  readonly node: string;
  /** The names in the manifest's `sidecars`. */
  readonly names: readonly string[];
  readonly launch: Launch;
  readonly registry: ProcessRegistry;
  /** The node's log. That of a sidecar lies next to it: `node_0.sentinel.log`. */
  readonly logFile: string;
  readonly onUnexpectedExit: (name: string, status: ExitStatus, cause: string | undefined) => void;
}

interface Sidecar {
  readonly incarnation: Incarnation;
  /** Absent if an earlier command of Gameday started it. */
  readonly child?: Child;
}

export class Sidecars {
  readonly #options: SidecarOptions;
  /** The started sidecars, by their names in the manifest. */
  readonly #started = new Map<string, Sidecar>();
  #isEnding = false;

  constructor(options: SidecarOptions) {
    this.#options = options;
  }

  get incarnations(): Incarnation[] {
    return [...this.#started.values()].map(({ incarnation }) => incarnation);
  }

  /** Says which sidecar does not run. Undefined if all do. */
  get whatIsMissing(): string | undefined {
    for (const name of this.#options.names) {
      const command = this.#started.get(name)?.incarnation.command;
      if (command === undefined) return `its sidecar ${name} is not running`;
      if (command.status !== undefined) return `its sidecar ${name} ${exitText(command.status)}`;
    }
    return undefined;
  }

  /** The error for a sidecar that this process started and that has ended by itself. */
  get failure(): GamedayError | undefined {
    for (const [name, { child }] of this.#started) {
      if (child?.status === undefined || this.#isEnding) continue;
      const logTail = (lines: number) => child.logTail(lines);
      return failedStart({ name: child.name, exitStatus: child.status, logFile: this.#logFileOf(name), logTail });
    }
    return undefined;
  }

  async start(commands: ReadonlyMap<string, NodeCommand>): Promise<void> {
    const { node, launch, registry } = this.#options;
    for (const [name, command] of commands) {
      const child = await launch(sidecarName(name, node), command, this.#logFileOf(name));
      this.#started.set(name, { incarnation: new Incarnation(child, registry), child });
      this.watchForExit(name);
    }
  }

  /** Reports it if the sidecar ends by itself. An adopted one is polled, which keeps this process alive. */
  watchForExit(name: string): void {
    const sidecar = this.#started.get(name);
    const { node, onUnexpectedExit } = this.#options;
    void sidecar?.incarnation.command.exited.then((status) => {
      sidecar.incarnation.commandEnded();
      if (!this.#isEnding && this.#started.get(name) === sidecar)
        onUnexpectedExit(sidecarName(name, node), status, causeIn(sidecar.child?.logTail(LOG_LINES) ?? ''));
    });
  }

  /** Takes over the sidecars that an earlier command of Gameday started. */
  adopt(): void {
    const { node, names, registry } = this.#options;
    for (const name of names) {
      const wanted = sidecarName(name, node);
      const entry = registry.sharedAs(wanted).at(-1) ?? registry.processes.findLast((it) => it.name === wanted);
      if (entry === undefined || this.#started.get(name)?.incarnation.command.pid === entry.pid) continue;
      this.#started.set(name, { incarnation: new Incarnation(new AdoptedProcess(entry), registry) });
    }
  }

  /** Ends each sidecar with `end`. Their exits are not reported. */
  async end<T>(end: (incarnation: Incarnation) => Promise<T>): Promise<T[]> {
    this.#isEnding = true;
    try {
      const results = await Promise.all(this.incarnations.map(end));
      this.#started.clear();
      return results;
    } finally {
      this.#isEnding = false;
    }
  }

  #logFileOf(name: string): string {
    return this.#options.logFile.replace(/\.log$/, `.${name}.log`);
  }
}
