/** Finds a node whose command ignores the port that it was given. */

import type { NodePlace } from '../../../api/system.ts';
import { listeningPorts } from '../../programs/process/listening.ts';

export interface StrayPort {
  readonly reason: string;
  /** Whether the node listens on a port that it was not given. */
  readonly isElsewhere: boolean;
}

/** Says why the node does not hold the port of that name. Returns undefined if it does, or if its ports cannot be seen. */
export function whyPortIsNotHeld(pids: readonly number[], { ports }: NodePlace, name: string): StrayPort | undefined {
  const held = listeningPorts(pids, ports[name]);
  if (held === undefined || held.includes(ports[name]!)) return undefined;
  const others = held.filter((port) => !Object.values(ports).includes(port));
  if (others.length === 0) return { reason: `it does not listen on its port ${ports[name]}`, isElsewhere: false };
  const reason = `it listens on ${others.join(', ')}, but not on its port ${ports[name]}: pass \`node.ports.${name}\` to its command`;
  return { reason, isElsewhere: true };
}

/** The longest time between two searches. It matters only for a port that accepts no connection at the node's address. */
const SEARCH_EVERY_MS = 500;

/** Spares the processor while a node starts: a search for its ports reads all processes, and a refused connection costs little. */
export class PortSearch {
  readonly #accepts: () => Promise<boolean>;
  #searchedAt = Number.NEGATIVE_INFINITY;

  constructor(accepts: () => Promise<boolean>) {
    this.#accepts = accepts;
  }

  /** Whether the node may hold its port by now. The caller then searches. */
  async isDue(): Promise<boolean> {
    if (performance.now() - this.#searchedAt < SEARCH_EVERY_MS && !(await this.#accepts())) return false;
    this.#searchedAt = performance.now();
    return true;
  }
}
