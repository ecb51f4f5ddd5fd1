/** The calls that the final reads of logs and queues make at the running nodes. */
import { messageOf } from '../../basics/message_of.ts';
import { withTimeLimit } from '../../basics/time_limit.ts';
import { FINAL_READER, nodeName, type Operation } from '../../checkers/index.ts';
import { LEADER } from '../model/bridge.ts';
import { BridgeCallError, callAtBridge, logAtBridge } from '../programs/bridge_api.ts';
import type { FinalReaderInput } from './final_reader.ts';
import { rolesAtBridge } from './leader_reads.ts';

const CALL_MS = 5000;
/** The bridge has four connections to each node for the final reads. */
const NAMES_AT_ONCE = 4;
/** The pause between two polls of a log, or of an empty queue. */
export const POLL_MS = 500;

export interface MessageNodes {
  readonly running: readonly number[];
  /** The running nodes that lead, or all of them if none does. */
  serving(): Promise<readonly number[]>;
  append(node: number, name: string, message: string): Promise<unknown>;
  take(node: number, name: string): Promise<string | null>;
  readLog(node: number, name: string, timeoutMs: number): Promise<string[]>;
}

export function nodesAtBridge({ nodes, signal }: Pick<FinalReaderInput, 'nodes' | 'signal'>): MessageNodes {
  const urls = new Map(nodes.map(({ index, bridgeUrl }) => [index, bridgeUrl!]));
  const running = nodes.filter(({ state = 'running' }) => state === 'running').map(({ index }) => index);
  if (running.length === 0) throw new Error('no node is running');
  if (urls.get(running[0]!) === undefined) throw new Error('logs and queues need `connect` in the manifest');
  const limits = { timeoutMs: CALL_MS, signal };
  return {
    running,
    async serving() {
      const roles = await rolesAtBridge(urls.get(running[0]!)!, signal);
      const leaders = running.filter((node) => roles[node] === LEADER);
      return leaders.length > 0 ? leaders : running;
    },
    append: (node, name, message) => callAtBridge(urls.get(node)!, 'append', [name, message], limits),
    take: (node, name) => callAtBridge(urls.get(node)!, 'take', [name], limits),
    async readLog(node, name, timeoutMs) {
      const messages: string[] = [];
      const limited = withTimeLimit(signal, timeoutMs);
      try {
        for await (const message of logAtBridge(urls.get(node)!, name, limited)) messages.push(message);
      } catch (error) {
        const isLate = limited.aborted && !signal.aborted;
        throw isLate ? new Error(`\`readLog\` did not finish within ${timeoutMs / 1000} s`) : error;
      }
      return messages;
    },
  };
}

/** A call of the final reader. */
export interface Attempt {
  /** Its line in the history; absent if it was not sent. */
  readonly line?: Operation;
  /** Why it got no answer. */
  readonly problem?: string;
}

/**
 * Makes a call, and records it as an operation of the final reader.
 * @param call resolves with the message, or with null for an empty queue
 */
export async function attempt(
  asked: Pick<Operation, 'operation' | 'key' | 'value' | 'node'>,
  call: () => Promise<string | null>,
): Promise<Attempt> {
  const line = { process: FINAL_READER, ...asked, start: Date.now() };
  try {
    const value = await call();
    return { line: { ...line, value, end: Date.now() + 1, outcome: value === null ? 'absent' : 'ok' } };
  } catch (error) {
    const problem = `${nodeName(asked.node)}: ${messageOf(error)}`;
    if (error instanceof BridgeCallError && !error.isSent) return { problem };
    return { line: { ...line, end: null, outcome: 'unknown' }, problem };
  }
}

/** Does the work for each item, a few at a time. */
export async function forEachFew<Item>(items: readonly Item[], work: (item: Item) => Promise<void>): Promise<void> {
  const waiting = items.values();
  const worker = async () => {
    for (const item of waiting) await work(item);
  };
  await Promise.all(Array.from({ length: NAMES_AT_ONCE }, worker));
}
