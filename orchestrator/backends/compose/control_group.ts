/** Reads a container of this machine's kernel from `/proc` and its control group, which costs a tenth of asking Docker. */

import { join } from 'node:path';
import { textOrEmpty } from '../../../basics/or_undefined.ts';
import type { Stats } from './stats.ts';

type Controller = 'cpuacct' | 'memory' | 'pids';

export class ControlGroup {
  readonly #pid: number;
  readonly #read: (file: string) => string;
  /** The path of the process in each hierarchy that has the container, by the hierarchy's controllers. That of v2 has none. */
  readonly #paths: ReadonlyMap<string, string>;
  readonly #id: string;

  constructor(id: string, pid: number, read = textOrEmpty) {
    const lines = [...read(`/proc/${pid}/cgroup`).matchAll(/^\d+:(.*?):(.*)$/gm)];
    this.#paths = new Map(lines.filter(([line]) => line.includes(id)).map(([, names, path]) => [names!, path!]));
    this.#id = id;
    this.#pid = pid;
    this.#read = read;
  }

  /** Whether the process id that Docker names is that of the container here, too. With Docker Desktop it is not. */
  get exists(): boolean {
    return this.#paths.size > 0;
  }

  processes(): number[] {
    return (this.#read(`${this.#folder('pids')}/cgroup.procs`).match(/\d+/g) ?? []).map(Number);
  }

  /** Returns what Docker would say, or undefined if the files cannot be read. */
  stats(hasOwnNetwork: boolean): Omit<Stats, 'read'> | undefined {
    const microseconds = this.#number('cpuacct', 'cpu.stat', 'usage_usec ');
    const nanoseconds = microseconds === undefined ? this.#number('cpuacct', 'cpuacct.usage') : 1000 * microseconds;
    const anon = this.#number('memory', 'memory.stat', '(?:anon|total_rss) ');
    if (nanoseconds === undefined || anon === undefined) return undefined;
    return {
      cpu_stats: { cpu_usage: { total_usage: nanoseconds } },
      memory_stats: { stats: { anon, shmem: this.#number('memory', 'memory.stat', 'shmem ') } },
      pids_stats: { current: this.#number('pids', 'pids.current'), limit: this.#number('pids', 'pids.max') },
      networks: hasOwnNetwork ? this.#networks() : undefined,
    };
  }

  /** A line of `net/dev` has eight counts of what was received, and then those of what was sent. */
  #networks(): Stats['networks'] {
    const lines = [...this.#read(`/proc/${this.#pid}/net/dev`).matchAll(/^ *(eth\d+): *(\d+)(?: +\d+){7} +(\d+)/gm)];
    const networks = lines.map(([, name, rx, tx]) => [name, { rx_bytes: Number(rx), tx_bytes: Number(tx) }]);
    return networks.length === 0 ? undefined : Object.fromEntries(networks);
  }

  #number(controller: Controller, file: string, label = ''): number | undefined {
    // A container that runs systemd has further groups inside its own.
    const folder = this.#folder(controller).replace(new RegExp(`(${this.#id}[^/]*)/.*`), '$1');
    const value = new RegExp(`^${label}(\\d+)$`, 'm').exec(this.#read(`${folder}/${file}`))?.[1];
    return value === undefined ? undefined : Number(value);
  }

  #folder(controller: Controller): string {
    const hierarchy = [...this.#paths.keys()].find((names) => names.split(',').includes(controller)) ?? '';
    return join('/sys/fs/cgroup', hierarchy, this.#paths.get(hierarchy) ?? this.#id);
  }
}
