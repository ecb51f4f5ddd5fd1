/** Finds nodes that listen only on loopback. In a namespace of their own, nobody can reach them there. */
import { statSync } from 'node:fs';
import { orUndefined, textOrEmpty } from '../../../basics/or_undefined.ts';
import { hasCode } from '../../model/error.ts';
import type { NodeNetwork } from '../../programs/namespaces/node_network.ts';
import { loopbackPorts } from '../../programs/process/proc_net.ts';
import type { ProcessRegistry } from '../../programs/process/registry.ts';

interface Member {
  readonly name: string;
  readonly ports: Readonly<Record<string, number>>;
}

/** For each look the kernel walks all its sockets twice for each member. Most clusters have started before the first. */
const LOOK_EVERY_MS = 2000;

export class LoopbackWatch {
  readonly #network: Pick<NodeNetwork, 'file' | 'host'>;
  readonly #members: readonly Member[];
  readonly #registry: Pick<ProcessRegistry, 'processes'>;
  readonly #warn: (message: string) => void;
  /** The message from the last poll. */
  #seen: string | undefined;
  #hasWarned = false;

  constructor(
    network: Pick<NodeNetwork, 'file' | 'host'>,
    members: readonly Member[],
    registry: Pick<ProcessRegistry, 'processes'>,
    warn: (message: string) => void,
  ) {
    this.#network = network;
    this.#members = members;
    this.#registry = registry;
    this.#warn = warn;
  }

  /** Watches while the nodes start. It only warns, since a server may listen on loopback while it prepares itself. */
  async during<T>(starting: Promise<T>): Promise<T> {
    let lasting: string | undefined;
    const timer = setInterval(() => {
      const before = this.#seen;
      this.#seen = this.#look();
      if (this.#seen === undefined || this.#seen !== before) return;
      lasting = this.#seen;
      this.#warnOnce(lasting);
    }, LOOK_EVERY_MS);
    try {
      const started = await starting;
      this.#warnOnce(this.#look());
      return started;
    } catch (error) {
      const cause = lasting ?? this.#seen;
      if (cause !== undefined && hasCode(error, 'CLUSTER_START')) error.message += `\n${cause}`;
      throw error;
    } finally {
      clearInterval(timer);
    }
  }

  #warnOnce(message: string | undefined): void {
    if (message === undefined || this.#hasWarned) return;
    this.#hasWarned = true;
    this.#warn(message);
  }

  /** Describes the first port of the manifest that is open only on loopback. */
  #look(): string | undefined {
    const pids = new Map(this.#registry.processes.map(({ pid }) => [inodeOf(`/proc/${pid}/ns/net`), pid]));
    for (const [position, { name, ports }] of this.#members.entries()) {
      const pid = pids.get(inodeOf(this.#network.file(position)));
      if (pid === undefined) continue;
      const hidden = loopbackPorts(['tcp', 'tcp6'].map((table) => textOrEmpty(`/proc/${pid}/net/${table}`)).join('\n'));
      const port = Object.keys(ports).find((each) => hidden.includes(ports[each]!));
      if (port !== undefined)
        return `${name} listens only on 127.0.0.1 with its port "${port}". It has its own network namespace, so that address is unreachable: make it listen on \`node.host\` (${this.#network.host(position)})`;
    }
    return undefined;
  }
}

/** Returns the inode of a namespace's file, or undefined if its process has ended. */
function inodeOf(file: string): number | undefined {
  return orUndefined(() => statSync(file).ino);
}
