/**
 * Reads all stored entries after the load has ended and all faults are healed. Unless the nodes report a state to
 * compare, every node is read, because one may have lost a write that another still has.
 */

import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { SystemCheckers } from '../../api/system.ts';
import { within } from '../../basics/within.ts';
import { FINAL_READER, type NodeEntries, type Operation, withValue } from '../../checkers/index.ts';
import { wrongAnswer } from '../inputs/manifest/answer.ts';
import type { NodeState } from '../members/types.ts';
import { hasCode } from '../model/error.ts';
import { RUN_FILES } from '../model/record.ts';
import { isSame } from './replicas/watch.ts';

/** The file of the final reads, relative to the run directory. */
export const FINAL_FILE = join(RUN_FILES.history, 'final.ndjson');

export interface ReadNode {
  readonly index: number;
  readonly url: string;
  /** Where the bridge serves the node of a system with `connect`. */
  readonly bridgeUrl?: string | undefined;
  /** Default: running. */
  readonly state?: NodeState;
  isReady(): Promise<boolean>;
  hasRole?(role: string): Promise<boolean>;
}

export function isRunning({ state = 'running' }: ReadNode): boolean {
  return state === 'running';
}

/** Returns the node with the bridge's address as its own. */
export function atBridge(node: ReadNode): ReadNode {
  return { index: node.index, url: node.bridgeUrl!, state: node.state, isReady: () => node.isReady() };
}

export interface FinalState extends NodeEntries {
  /** The start and the end of the read, in epoch milliseconds. */
  readonly start: number;
  readonly end: number;
}

export interface FinalReadsOptions {
  readonly checkers: SystemCheckers;
  readonly nodes: readonly ReadNode[];
  /** How long to wait for lagging nodes to catch up. */
  readonly equalWithinMs: number;
  /** The number of keys in the clients' history. */
  readonly known: number;
  /** Selects the stored entries that are checked. */
  readonly select: (entries: FinalState['entries']) => FinalState['entries'];
  /** Is called after each poll with the states of all nodes that could be read. */
  readonly onPoll?: (states: readonly FinalState[]) => void;
  readonly signal: AbortSignal;
}

const READ_MS_MAX = 30_000;
/** The extra timeout per known key and per node that is read concurrently, since nodes may share a machine. */
const ENTRY_MS = 0.2;
/** Lines are written in batches, because the whole file may exceed the maximum length of a string. */
const LINES_AT_ONCE = 1000;
const POLL_MS = 200;

/** Returns the distinct final states: exactly one if the nodes agree. Rejects if no node can be read. */
export async function readFinalStates(options: FinalReadsOptions): Promise<FinalState[]> {
  const deadline = performance.now() + options.equalWithinMs;
  for (;;) {
    const read = await readNow(options);
    options.onPoll?.(read);
    const states = distinctStates(read);
    if (states.length === 1 || performance.now() > deadline) return states;
    await delay(POLL_MS, undefined, { signal: options.signal });
  }
}

/** A ledger is read at every node, even if the nodes' states have the same hash. */
function needsEveryNode({ model }: SystemCheckers): boolean {
  return model === 'ledger';
}

/** Reads the nodes that are ready, once. Rejects if none can be read. */
export async function readNow(options: FinalReadsOptions): Promise<FinalState[]> {
  const { checkers, nodes, signal } = options;
  const ready: ReadNode[] = [];
  for (const node of nodes) {
    if (await node.isReady()) ready.push(node);
    else if (needsEveryNode(checkers)) throw new Error(`node ${node.index} is not ready`);
    // One node is enough if the nodes' states are compared by their hashes.
    if (ready.length > 0 && checkers.state !== undefined && !needsEveryNode(checkers)) break;
  }
  if (ready.length === 0) throw new Error('no node is ready');
  const timeoutMs = readTimeoutMs(ready.length, options.known);
  const read = await Promise.allSettled(ready.map((node) => readOne(node, timeoutMs, options)));
  signal.throwIfAborted();
  const states = read.flatMap((each) => (each.status === 'fulfilled' ? [each.value] : []));
  const failed = read.find((each) => each.status === 'rejected');
  if (failed !== undefined && needsEveryNode(checkers)) throw failed.reason;
  if (states.length === 0 || hasCode(failed?.reason, 'MANIFEST_ANSWER')) throw failed!.reason;
  return states;
}

/** Reads every running node once, and leaves out those that fail. A stuck node may never answer, so it waits less. */
export async function readEach(options: FinalReadsOptions): Promise<FinalState[]> {
  const running = options.nodes.filter(isRunning);
  const timeoutMs = readTimeoutMs(running.length, options.known) / 3;
  const read = await Promise.allSettled(running.map((node) => readOne(node, Math.ceil(timeoutMs), options)));
  options.signal.throwIfAborted();
  return read.flatMap((each) => (each.status === 'fulfilled' ? [each.value] : []));
}

/** Returns the timeout for reading this many nodes at once, with this many keys each. */
export function readTimeoutMs(nodes: number, keys: number): number {
  return READ_MS_MAX + Math.floor((nodes * keys * ENTRY_MS) / 1000) * 1000;
}

export async function readOne(
  node: Pick<ReadNode, 'index' | 'url'>,
  timeoutMs: number,
  options: FinalReadsOptions,
): Promise<FinalState> {
  const { checkers, select, signal } = options;
  const start = Date.now();
  const entries = new Map<string, string>();
  const reading = new AbortController();
  const isWrittenOnce = checkers.model === 'ledger' || checkers.model === 'set';
  const read = async () => {
    for await (const entry of checkers.readAll(node.url, reading.signal)) {
      if (!isEntry(entry)) throw wrongAnswer('checkers.readAll', '{ key: text, value: text }', entry);
      // An entry that is written once keeps every value that it is given with. Otherwise the last one counts.
      const { key, value } = entry;
      entries.set(key, isWrittenOnce ? withValue(entries.get(key), value) : value);
    }
  };
  try {
    await within(timeoutMs, '`checkers.readAll`', read, signal);
  } catch (error) {
    // A read that was aborted first would fail with an error of its own, which does not name the time.
    reading.abort(error);
    throw error;
  }
  return { entries: select(entries), start, end: Date.now() + 1, node: node.index };
}

function isEntry(entry: unknown): boolean {
  const { key, value } = (entry ?? {}) as { readonly key?: unknown; readonly value?: unknown };
  return typeof key === 'string' && typeof value === 'string';
}

export function distinctStates(states: readonly FinalState[]): FinalState[] {
  const found: FinalState[] = [];
  for (const state of states) if (!found.some(({ entries }) => isSame(entries, state.entries))) found.push(state);
  return found;
}

/** Converts the final states to operations: a read of each stored entry, and of each known key that is missing. */
export function* toReads(states: readonly FinalState[], known: readonly string[]): Iterable<Operation> {
  for (const { entries, start, end, node } of states)
    for (const key of [...entries.keys(), ...known.filter((key) => !entries.has(key))]) {
      const value = entries.get(key) ?? null;
      const outcome = value === null ? 'absent' : 'ok';
      yield { process: FINAL_READER, operation: 'read', start, end, node, key, value, outcome };
    }
}

/** Writes the final reads as a history. The clients' operations must explain them. */
export function writeFinalReads(file: string, runId: string, reads: Iterable<Operation>): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, `${JSON.stringify({ header: { version: 1, segment: 0, runId } })}\n`);
  const lines: string[] = [];
  for (const read of reads)
    if (lines.push(`${JSON.stringify(read)}\n`) === LINES_AT_ONCE) appendFileSync(file, lines.splice(0).join(''));
  appendFileSync(file, lines.join(''));
}
