/**
 * Faults that a node injects into its own disk, clock, messages or protocol. Each fault contributes a part, and the
 * node is sent the merge of all active parts. Faults can therefore overlap and be healed in any order.
 */

import { setTimeout as delay } from 'node:timers/promises';
import { FSYNC_LIES, type NodeFaultKind, type NodeFaultSet } from '../../api/system.ts';
import { messageOf } from '../../basics/message_of.ts';
import type { ClusterNode } from '../members/types.ts';
import { GamedayError } from '../model/error.ts';
import type { FaultParameters } from '../model/scenario.ts';
import { injectWithEffect, startAgain } from './process.ts';
import type { Fault, Heal, Strike } from './types.ts';

/** How long a restarted node may take to accept its faults again, even on a busy machine. */
const RESTARTED_MS_MAX = 30_000;
/** How long a new fault waits for a node that runs and does not listen yet. */
const LISTENS_MS_MAX = 3000;
const POLL_MS = 50;
/** How long to wait for a write to tear. Under load there are many writes per second. */
const TORN_MS_MAX = 5000;
/** How long a node may take to detect its damaged log, which it reads at startup. */
const REFUSED_MS_MAX = 10_000;

/** The fields of a `NodeFaultSet` that are objects of numbers and flags. */
const SETTINGS = ['disk', 'clock', 'messages', 'hosting'] as const;
type Setting = (typeof SETTINGS)[number] | 'misbehaviour';

/** Returns the settings that one fault contributes to a node's fault set. */
export function partOf(kind: NodeFaultKind, parameters: FaultParameters): NodeFaultSet {
  const { probability = 1, delayMs = 0, offsetMs, rate, as, share } = parameters;
  switch (kind) {
    case 'message_loss':
      return { messages: { loss: probability } };
    case 'message_duplication':
      return { messages: { duplicate: probability } };
    case 'message_reordering':
      return { messages: { reorder: probability } };
    case 'disk_full':
      return { disk: { full: true } };
    case 'slow_fsync':
      return { disk: { slow_fsync_ms: delayMs, slow_fsync_probability: probability } };
    case 'lying_fsync':
      return { disk: { lie_about_fsync: FSYNC_LIES.find((lie) => lie === as) ?? 'skip' } };
    case 'torn_write':
      return { disk: { torn_write: true } };
    case 'flipped_bit':
      return { disk: { flip_bit: true } };
    case 'clock_skew':
      return {
        clock: { ...(offsetMs === undefined ? {} : { skew_ms: offsetMs }), ...(rate === undefined ? {} : { rate }) },
      };
    case 'misbehave':
      return {
        misbehaviour: as === undefined ? [] : [as],
        ...(share === undefined ? {} : { hosting: { misbehaving_share: share } }),
      };
  }
}

/** Merges the parts: shares and delays take the maximum, clock skews add, and clock rates multiply. */
function mergeParts(parts: Iterable<NodeFaultSet>): NodeFaultSet {
  const merged: { -readonly [S in Setting]?: Record<string, unknown> | string[] } = {};
  for (const part of parts) {
    for (const setting of SETTINGS) {
      if (part[setting] !== undefined) merged[setting] = mergeSetting({ ...merged[setting] }, part[setting]);
    }
    if (part.misbehaviour !== undefined)
      merged.misbehaviour = [...new Set([...((merged.misbehaviour as string[]) ?? []), ...part.misbehaviour])];
  }
  return merged as NodeFaultSet;
}

function mergeSetting(into: Record<string, unknown>, part: object): Record<string, unknown> {
  for (const [name, value] of Object.entries(part) as [string, unknown][]) {
    const before = into[name];
    if (typeof value !== 'number' || typeof before !== 'number') into[name] = value;
    else if (name === 'skew_ms') into[name] = before + value;
    else if (name === 'rate') into[name] = before * value;
    else into[name] = Math.max(before, value);
  }
  return into;
}

/** Tracks the active faults of each node, and sends every change to the node. */
export class NodeFaultState {
  /** The active parts, by node index and then by the name of the injection. */
  readonly #parts = new Map<number, Map<string, NodeFaultSet>>();
  /** The request that is in flight to each node. */
  readonly #inFlight = new Map<number, Promise<void>>();
  /** Each node's promise settles when the node has accepted its faults after its last start. Until then it may not be listening. */
  readonly #restarts = new Map<number, Promise<unknown>>();

  /** Registers faults that an earlier command left on the node, so that later changes keep them. */
  assume(node: ClusterNode, part: NodeFaultSet): void {
    this.#parts.set(node.index, new Map([['before', part]]));
  }

  /** Adds a fault. Rejects, and forgets the fault, if the node does not apply it. */
  async add(node: ClusterNode, name: string, part: NodeFaultSet): Promise<void> {
    const parts = this.#parts.get(node.index) ?? new Map<string, NodeFaultSet>();
    this.#parts.set(node.index, parts.set(name, part));
    try {
      // Another fault may have started the node a moment ago.
      await this.#sendUntil(node, LISTENS_MS_MAX, (error) => /ECONNREFUSED/.test(messageOf(error)));
    } catch (error) {
      parts.delete(name);
      throw error;
    }
  }

  /** Removes a fault. A stopped or paused node is updated later, by `restarted`. */
  async remove(node: ClusterNode, name: string): Promise<void> {
    this.forget(node, name);
    await this.#restarts.get(node.index);
    if (node.state !== 'running') return;
    // Another fault may strike the node meanwhile.
    await this.#send(node).catch((error: unknown) => node.state === 'running' && Promise.reject(error));
  }

  /** Removes a fault without contacting the node, for a process that is about to be replaced. */
  forget(node: ClusterNode, name: string): void {
    this.#parts.get(node.index)?.delete(name);
  }

  /** Sends the active faults again to a node that was restarted or resumed. */
  async restarted(node: ClusterNode): Promise<void> {
    // A node that never had such a fault may have no fault endpoint.
    if (!this.#parts.has(node.index)) return;
    const sent = this.#sendUntil(node, RESTARTED_MS_MAX, () => true);
    this.#restarts.set(node.index, Promise.allSettled([sent]));
    await sent;
  }

  /** Retries for `withinMs`, as long as the node runs and the error may be transient. */
  async #sendUntil(node: ClusterNode, withinMs: number, mayPass: (error: unknown) => boolean): Promise<void> {
    const deadline = performance.now() + withinMs;
    for (;;) {
      try {
        return await this.#send(node);
      } catch (error) {
        if (node.state !== 'running' || !mayPass(error) || performance.now() > deadline) throw error;
        await delay(POLL_MS);
      }
    }
  }

  /** Sends the node its faults. Requests are serialised, because concurrent ones would read back each other's sets. */
  async #send(node: ClusterNode): Promise<void> {
    while (this.#inFlight.has(node.index)) await this.#inFlight.get(node.index)?.catch(() => undefined);
    const request = this.#sendNow(node);
    this.#inFlight.set(node.index, request);
    try {
      await request;
    } finally {
      this.#inFlight.delete(node.index);
    }
  }

  async #sendNow(node: ClusterNode): Promise<void> {
    const wanted = mergeParts(this.#parts.get(node.index)?.values() ?? []);
    const inForce = await node.applyFaults(wanted);
    const missing = difference(wanted, inForce);
    if (missing !== undefined)
      throw new GamedayError(
        'FAULT_NOT_IN_FORCE',
        `node ${node.index} did not apply the fault: it was told ${JSON.stringify(wanted)} and has ${missing}`,
      );
  }
}

/**
 * Returns the first setting that differs from the wanted set, as JSON, or undefined if none does. A setting that is not wanted
 * must be idle.
 */
function difference(wanted: NodeFaultSet, inForce: NodeFaultSet): string | undefined {
  for (const setting of [...SETTINGS, 'misbehaviour'] as const) {
    const has = inForce[setting];
    if (wanted[setting] === undefined) {
      if (!isIdle(has)) return JSON.stringify({ [setting]: has });
      continue;
    }
    for (const [name, value] of Object.entries(wanted[setting])) {
      if (JSON.stringify((has as Record<string, unknown> | undefined)?.[name]) !== JSON.stringify(value))
        return JSON.stringify({ [setting]: has });
    }
  }
  return undefined;
}

/** Whether a setting is absent or has only the values of a healthy node. */
function isIdle(setting: unknown): boolean {
  if (setting === undefined || setting === null) return true;
  if (Array.isArray(setting)) return setting.length === 0;
  return Object.entries(setting as Record<string, unknown>).every(
    ([name, value]) =>
      value === undefined ||
      value === false ||
      value === 0 ||
      (name === 'rate' && value === 1) ||
      (name === 'slow_fsync_probability' && value === 1) ||
      (name === 'to' && value === null),
  );
}

export interface NodeFaultsOptions {
  readonly nodeState: NodeFaultState;
  /** Returns true, or the reason why these nodes cannot inject the kind. */
  readonly available: (kind: NodeFaultKind) => true | string;
}

type InjectInto = (nodeState: NodeFaultState, strike: Strike, node: ClusterNode) => Promise<Heal>;

export function nodeFaults({ nodeState, available }: NodeFaultsOptions): Readonly<Record<NodeFaultKind, Fault>> {
  const fault = (kind: NodeFaultKind, effect: string, injectInto: InjectInto): Fault => ({
    kind,
    available: () => available(kind),
    inject: (strike) => injectWithEffect(strike, effect, (node) => injectInto(nodeState, strike, node)),
  });
  const lasting = (kind: NodeFaultKind) =>
    fault(kind, 'each target confirmed that it was active', async (state, { name, parameters }, node) => {
      await state.add(node, name, partOf(kind, parameters));
      return () => state.remove(node, name);
    });
  return {
    message_loss: lasting('message_loss'),
    message_duplication: lasting('message_duplication'),
    message_reordering: lasting('message_reordering'),
    disk_full: lasting('disk_full'),
    slow_fsync: lasting('slow_fsync'),
    lying_fsync: lasting('lying_fsync'),
    clock_skew: lasting('clock_skew'),
    misbehave: lasting('misbehave'),
    torn_write: fault('torn_write', 'each target crashed on its torn write', tearWrite),
    flipped_bit: fault('flipped_bit', 'each target refused to start on its damaged data', flipBit),
  };
}

/** Injects `torn_write`. Resolves once the torn write has killed the process. */
async function tearWrite(nodeState: NodeFaultState, strike: Strike, node: ClusterNode) {
  const ended = node.endsWithin(TORN_MS_MAX, strike.signal);
  // The node may die before it responds.
  const request = nodeState.add(node, strike.name, partOf('torn_write', {})).catch((error: unknown) => error);
  const exit = await ended;
  const error = await request;
  if (exit === undefined) {
    await nodeState.remove(node, strike.name).catch(() => undefined);
    throw (
      error ??
      new GamedayError(
        'FAULT_NOT_IN_FORCE',
        `node ${node.index} wrote nothing for ${TORN_MS_MAX / 1000} s, so no write could be torn: put it under load`,
      )
    );
  }
  nodeState.forget(node, strike.name);
  return () => startAgain(node, nodeState);
}

/** Injects `flipped_bit`. Resolves once the node has refused to start on the damaged data. */
async function flipBit(nodeState: NodeFaultState, strike: Strike, node: ClusterNode) {
  await nodeState.add(node, strike.name, partOf('flipped_bit', {}));
  nodeState.forget(node, strike.name);
  await node.kill();
  strike.struck();
  await node.start();
  if ((await node.endsWithin(REFUSED_MS_MAX, strike.signal)) === undefined) {
    await nodeState.restarted(node).catch(() => undefined);
    throw new GamedayError(
      'FAULT_NOT_IN_FORCE',
      `node ${node.index} started with a flipped bit in its data and did not notice within ${REFUSED_MS_MAX / 1000} s`,
    );
  }
  return async () => {
    await node.replace();
    await nodeState.restarted(node);
  };
}
