/** Kills nodes of the local cluster at random while the load goes on, one at a time, and starts each again. */
import { setTimeout as delay } from 'node:timers/promises';
import type { Prng } from '../../../../basics/prng.ts';
import type { StandingNodes } from '../../../../orchestrator/index.ts';
import { NodeClient } from '../node_client.ts';

export interface ChaosOptions {
  readonly cluster: StandingNodes;
  readonly intervalSeconds: number;
  readonly random: Prng;
  /** Aborted when the load ends or the command is interrupted. */
  readonly signal: AbortSignal;
  readonly onEvent: (event: ChaosEvent) => void;
}

export interface ChaosEvent {
  readonly step: 'killed' | 'ready';
  readonly node: number;
  readonly role: string;
  /** Milliseconds since the load began. */
  readonly atMs: number;
  /** The time from the kill until the node is ready again. */
  readonly recoveryMs?: number;
}

/** A node stays dead for this share of the interval, within bounds. That is long enough for the others to elect a leader. */
const DOWN_SHARE = 0.3;
const DOWN_MS_MIN = 500;
const DOWN_MS_MAX = 3000;
/** The time that a node may need to become ready on a busy machine. */
const RECOVERY_MS_MAX = 4000;
/** After the last promised kill the load goes on for this share of an interval, so that it meets the node that comes back, too. */
const TAIL_SHARE = 0.8;

/** Returns the seconds that a load needs for this many kills. The first comes after one interval, and each waits for the previous node. */
export function paceForKills(kills: number, intervalSeconds: number): number {
  const recovery = (downMs(intervalSeconds) + RECOVERY_MS_MAX) / 1000;
  const between = Math.max(intervalSeconds, recovery);
  return Math.ceil(intervalSeconds + (kills - 1) * between + Math.max(intervalSeconds * TAIL_SHARE, recovery));
}

function downMs(intervalSeconds: number): number {
  return Math.min(DOWN_MS_MAX, Math.max(DOWN_MS_MIN, intervalSeconds * 1000 * DOWN_SHARE));
}

export class Chaos {
  readonly #options: ChaosOptions;
  readonly #events: ChaosEvent[] = [];
  #dead: number | undefined;

  constructor(options: ChaosOptions) {
    this.#options = options;
  }

  get events(): readonly ChaosEvent[] {
    return this.#events;
  }

  /** Resolves after the signal, once every node is back. Rejects if a node cannot be started again. */
  async run(): Promise<void> {
    const { intervalSeconds, signal } = this.#options;
    const startedAt = performance.now();
    try {
      for (let round = 1; ; round += 1) {
        // Kills are timed from the start of the load, not from the last recovery.
        await this.#wait(startedAt + round * intervalSeconds * 1000 - performance.now());
        if (signal.aborted) return;
        await this.#killOne(startedAt);
      }
    } finally {
      // Restart the killed node, however the loop has ended.
      const { cluster } = this.#options;
      const dead = cluster.stopped().find(({ index }) => index === this.#dead);
      if (dead !== undefined) await cluster.startNode(dead.index);
    }
  }

  async #killOne(startedAt: number): Promise<void> {
    const { cluster, random, intervalSeconds } = this.#options;
    const node = random.pick(cluster.nodes);
    const role = (await new NodeClient(node.url).status())?.role ?? 'unknown';
    const killedAt = performance.now();
    this.#dead = node.index;
    if (await cluster.kill(node.index))
      this.#event({ step: 'killed', node: node.index, role, atMs: killedAt - startedAt });
    await this.#wait(downMs(intervalSeconds));
    await cluster.startNode(node.index);
    this.#dead = undefined;
    const readyAt = performance.now();
    this.#event({ step: 'ready', node: node.index, role, atMs: readyAt - startedAt, recoveryMs: readyAt - killedAt });
  }

  #event(event: ChaosEvent): void {
    this.#events.push(event);
    this.#options.onEvent(event);
  }

  async #wait(milliseconds: number): Promise<void> {
    await delay(Math.max(0, milliseconds), undefined, { signal: this.#options.signal }).catch(() => undefined);
  }
}

export function countKills(events: readonly ChaosEvent[] | undefined): number {
  return (events ?? []).filter(({ step }) => step === 'killed').length;
}
