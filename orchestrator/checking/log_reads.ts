/**
 * The final reads of logs: each log at each running node. A node may only be behind, so a log that lacks messages, or
 * whose copies differ, gets one more message, the marker. In an ordered log, a copy that has the marker has caught up.
 * Otherwise the copies are judged when they have stood still for the whole wait.
 */
import { randomUUID } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { listText } from '../../basics/list_text.ts';
import { messageOf } from '../../basics/message_of.ts';
import {
  checkLog,
  eachOperation,
  FINAL_READER,
  isNode,
  type LogCopy,
  nodeName,
  type Operation,
} from '../../checkers/index.ts';
import type { FinalReaderInput, FinalReads } from './final_reader.ts';
import { readTimeoutMs } from './final_reads.ts';
import { attempt, forEachFew, type MessageNodes, nodesAtBridge, POLL_MS } from './message_nodes.ts';
import { DECLARE_SHARDS, logsLookSharded } from './shards/undeclared.ts';
import { WaitTimer } from './wait_timer.ts';

/** While the copies keep changing, the wait lasts at most this many times as long as usual. */
const WAITS_MAX = 4;

type Input = Pick<FinalReaderInput, 'history' | 'claims' | 'terms' | 'signal' | 'names'>;

/** One attempt to read a log at one node. */
interface Read extends Omit<LogCopy, 'messages'> {
  /** Absent if it failed. */
  readonly messages?: readonly string[];
  readonly problem?: string;
  readonly start: number;
  readonly end: number;
}

export function readLogs(input: FinalReaderInput): Promise<FinalReads> {
  return readLogsAt(nodesAtBridge(input), input);
}

/**
 * Reads the logs until they can be judged. Rejects if a node that is behind cannot be told from one that has lost
 * messages.
 */
export async function readLogsAt(nodes: MessageNodes, input: Input, pollMs = POLL_MS): Promise<FinalReads> {
  const { history, signal } = input;
  const appendsByName = Map.groupBy(eachOperation(history), ({ key }) => key!);
  const logs = [...appendsByName]
    .filter(([name]) => input.names?.has(name) ?? true)
    .map(([name, appends]) => new WatchedLog(name, appends, nodes, input));
  for (let open = logs; ;) {
    await forEachFew(open, (log) => log.poll());
    signal.throwIfAborted();
    const leaders = await input.terms.leaders();
    open = open.filter((log) => !log.isSettled(leaders));
    if (open.length === 0) break;
    await forEachFew(open, (log) => log.mark());
    await delay(pollMs, undefined, { signal });
  }
  const sizes = logs.map(({ reads }) =>
    reads.flatMap(({ node, messages }) => (messages ? { node, size: messages.length } : [])),
  );
  if (input.names === undefined && input.claims.convergesWithinSeconds !== 'never' && logsLookSharded(sizes))
    throw new Error(`no node has all logs, so the system looks sharded: ${DECLARE_SHARDS}`);
  return { operations: toOperations(logs), text: describe(nodes, logs) };
}

class WatchedLog {
  readonly name: string;
  readonly markers: Operation[] = [];
  reads: readonly Read[] = [];
  readonly #appends: readonly Operation[];
  readonly #nodes: MessageNodes;
  readonly #input: Input;
  readonly #waited = new WaitTimer();
  #markings = 0;
  #markerProblem: string | undefined;

  constructor(name: string, appends: readonly Operation[], nodes: MessageNodes, input: Input) {
    this.name = name;
    this.#appends = appends;
    this.#nodes = nodes;
    this.#input = input;
  }

  async poll(): Promise<void> {
    const before = this.reads;
    this.#waited.poll();
    this.reads = await Promise.all(this.#nodes.running.map((node) => this.#read(node)));
    const isStill = before.length > 0 && this.reads.every((read, place) => isSame(read, before[place]!));
    if (!isStill) this.#waited.change();
  }

  /** Appends a marker, unless one is acknowledged. */
  async mark(): Promise<void> {
    if (this.#marker() !== undefined) return;
    const serving = await this.#nodes.serving();
    const node = serving[this.#markings++ % serving.length]!;
    const value = `gameday-marker-${randomUUID()}`;
    const { line, problem } = await attempt({ operation: 'append', key: this.name, value, node }, async () => {
      await this.#nodes.append(node, this.name, value);
      return value;
    });
    if (line !== undefined) this.markers.push(line);
    this.#markerProblem = problem;
    if (problem === undefined) this.#waited.change();
  }

  /** Whether the last poll can be judged. Throws if the wait is over and it cannot. */
  isSettled(leaders: readonly number[]): boolean {
    const { claims, terms } = this.#input;
    const copies = this.reads.filter((read): read is Read & LogCopy => read.messages !== undefined);
    const unread = this.reads.filter(({ messages }) => messages === undefined);
    const { isOrdered, lost, disagreeing } = checkLog([...this.#appends, ...this.markers], copies, claims);
    const marker = this.#marker();
    const hasCaughtUp = isOrdered && marker !== undefined && copies.some(({ messages }) => messages.includes(marker));
    const isLossOpen = lost.count > 0 && !hasCaughtUp;
    const differs = disagreeing.count > 0;
    if (unread.length === 0 && !isLossOpen && !differs) return true;
    const log = `the log ${JSON.stringify(this.name)}`;
    if (this.#waited.stillMs < terms.stuckAfterMs) {
      if (this.#waited.totalMs > WAITS_MAX * terms.stuckAfterMs) throw new Error(`the copies of ${log} keep changing`);
      return false;
    }
    if (copies.length === 0 || (isLossOpen && unread.length > 0)) throw new Error(unread.map(whyUnread).join('; '));
    const read = copies.map(({ node }) => node);
    const excuse = differs ? terms.excuse(read, leaders) : undefined;
    if (excuse !== undefined) throw new Error(`${log} differs between the nodes, but ${excuse}`);
    if (marker !== undefined || !(isLossOpen || differs)) return true;
    const wrong = isLossOpen ? 'is missing messages' : 'differs between the nodes';
    throw new Error(
      `${log} ${wrong}, but accepts no new messages, so the system has not recovered (${this.#markerProblem})`,
    );
  }

  #marker(): string | undefined {
    return this.markers.find(({ outcome }) => outcome === 'ok')?.value ?? undefined;
  }

  async #read(node: number): Promise<Read> {
    const read = { node, name: this.name, start: Date.now() };
    const timeoutMs = readTimeoutMs(this.#nodes.running.length, this.#appends.length);
    try {
      return { ...read, messages: await this.#nodes.readLog(node, this.name, timeoutMs), end: Date.now() + 1 };
    } catch (error) {
      return { ...read, problem: messageOf(error), end: Date.now() + 1 };
    }
  }
}

function isSame({ messages: one }: Read, { messages: other }: Read): boolean {
  return one?.length === other?.length && (one ?? []).every((message, index) => message === other![index]);
}

/** Converts the reads of logs into operations of the final reader, in the form that the checkers take. */
function* toOperations(logs: readonly WatchedLog[]): Iterable<Operation> {
  for (const { markers, reads } of logs) {
    yield* markers;
    for (const { node, name, messages, start, end } of reads) {
      const line = { process: FINAL_READER, operation: 'read', key: name, value: null, start, end, node } as const;
      for (const value of messages ?? []) yield { ...line, value, outcome: 'ok' };
      yield messages === undefined ? { ...line, end: null, outcome: 'unknown' } : { ...line, outcome: 'absent' };
    }
  }
}

function whyUnread({ node, problem }: Read): string {
  return `${nodeName(node)} could not be read (${problem})`;
}

function describe({ running }: MessageNodes, logs: readonly WatchedLog[]): string {
  const failed = logs.flatMap(({ reads }) => reads.filter(({ messages }) => messages === undefined));
  const unread = new Map(failed.map((read) => [read.node, whyUnread(read)]));
  const read = running.filter((node) => isNode(node) && !unread.has(node)).map(String);
  const where = read.length > 0 && `logs read at ${read.length === 1 ? 'node' : 'nodes'} ${listText(read)}`;
  return [where, ...unread.values()].filter(Boolean).join('; ') || 'logs read through the driver';
}
