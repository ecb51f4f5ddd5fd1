/**
 * The final reads of a system with `connect`. The leader's entries decide, because a follower may lag, or hold writes
 * that it will drop when it resynchronises. Without a leader, those of every node that answers do.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { listText } from '../../basics/list_text.ts';
import { messageOf } from '../../basics/message_of.ts';
import { LEADER } from '../model/bridge.ts';
import { askBridge } from '../programs/bridge_api.ts';
import {
  distinctStates,
  type FinalReadsOptions,
  type FinalState,
  isRunning,
  type ReadNode,
  readOne,
  readTimeoutMs,
} from './final_reads.ts';
import { isSame } from './replicas/watch.ts';

export interface LeaderReadsOptions extends FinalReadsOptions {
  /** Resolves with the role of each node, by its index. It is null for a node that does not answer. */
  roles(): Promise<readonly (string | null)[]>;
  /** Whether acknowledged writes are missing from the state. */
  lacksWrites(state: FinalState): boolean;
  /** How long the deciding entries must stay the same, unless all nodes hold everything. Default: 3 s. */
  readonly quietMs?: number;
  /** The pause between two polls. Default: 500. */
  readonly pollMs?: number;
}

export interface LeaderReads {
  /** The distinct states of the deciding nodes. */
  readonly states: readonly FinalState[];
  /** A clause such as `read at node 1 (the leader); node 0 is down`. */
  readonly text: string;
}

/** What one poll showed of one running node. */
interface Seen {
  readonly index: number;
  readonly role: string | null;
  /** Absent if the node could not be read. */
  readonly state?: FinalState;
  readonly problem?: string;
}

/** What one poll showed of all running nodes. */
interface Poll {
  readonly seen: readonly Seen[];
  readonly leaders: readonly Seen[];
  /** The leaders, or all nodes if none leads. */
  readonly deciding: readonly Seen[];
  readonly states: readonly FinalState[];
  readonly hasLoss: boolean;
}

const QUIET_MS = 3000;
const POLL_MS = 500;
const ROLES_MS = 10_000;

/**
 * Asks for the role of each node, which is null if the node does not answer.
 * @param url the address of any node at the bridge
 */
export async function rolesAtBridge(url: string, signal: AbortSignal): Promise<(string | null)[]> {
  return JSON.parse(await askBridge(`${url}/roles`, { timeoutMs: ROLES_MS, signal })) as (string | null)[];
}

/**
 * Polls the nodes until the deciding entries are stable. Rejects if the nodes that answer within `equalWithinMs` do not
 * show what is lost.
 */
export async function readAtLeader(options: LeaderReadsOptions): Promise<LeaderReads> {
  const { nodes, equalWithinMs, quietMs = QUIET_MS, pollMs = POLL_MS, signal } = options;
  if (!nodes.some(isRunning)) throw new Error('no node is running');
  const deadline = performance.now() + equalWithinMs;
  let poll = await pollNodes(options);
  let sameSince = performance.now();
  while (!isUnanimous(poll) && performance.now() < deadline) {
    await delay(pollMs, undefined, { signal });
    const before = poll;
    poll = await pollNodes(options);
    if (isInFlux(poll) || !decidesAlike(before, poll)) sameSince = performance.now();
    else if (performance.now() - sameSince >= quietMs) break;
  }
  const unread = poll.deciding.filter(({ state }) => state === undefined);
  // A deciding node that was not read may hold what the others lack.
  if (poll.states.length === 0 || (poll.hasLoss && unread.length > 0))
    throw new Error(unread.map(whyUnread).join('; '));
  return { states: poll.states, text: describe(poll, nodes) };
}

/** Polls the running nodes once, and returns the states of those that can be read. */
export async function readRunning(options: LeaderReadsOptions): Promise<FinalState[]> {
  return statesOf(await seeAll(options));
}

function statesOf(seen: readonly Seen[]): FinalState[] {
  return seen.flatMap(({ state }) => state ?? []);
}

async function seeAll(options: LeaderReadsOptions): Promise<Seen[]> {
  const running = options.nodes.filter(isRunning);
  const timeoutMs = readTimeoutMs(running.length, options.known);
  const roles = await options.roles();
  const read = await Promise.all(running.map((node) => see(node, roles[node.index] ?? null, timeoutMs, options)));
  options.signal.throwIfAborted();
  const rolesAfter = await options.roles();
  // Entries that were read while the role changed may be those of either role, or of half a resynchronisation.
  return read.map((node): Seen => {
    const role = rolesAfter[node.index] ?? node.role;
    return role === node.role ? node : { index: node.index, role, problem: 'its role changed while it was read' };
  });
}

async function pollNodes(options: LeaderReadsOptions): Promise<Poll> {
  const seen = await seeAll(options);
  options.onPoll?.(statesOf(seen));
  const leaders = seen.filter(({ role }) => role === LEADER);
  const deciding = leaders.length > 0 ? leaders : seen;
  const states = distinctStates(statesOf(deciding));
  return { seen, leaders, deciding, states, hasLoss: states.some((state) => options.lacksWrites(state)) };
}

async function see(node: ReadNode, role: string | null, timeoutMs: number, options: FinalReadsOptions): Promise<Seen> {
  const { index } = node;
  if (role === null) return { index, role };
  try {
    return { index, role, state: await readOne({ index, url: node.bridgeUrl! }, timeoutMs, options) };
  } catch (error) {
    return { index, role, problem: messageOf(error) };
  }
}

/** Whether every running node holds the same, with nothing missing. No failover can change that. */
function isUnanimous({ seen, states: [first], hasLoss }: Poll): boolean {
  return first !== undefined && !hasLoss && seen.every(({ state }) => state && isSame(state.entries, first.entries));
}

/** Whether the result depends on a node that may yet step down, be elected, or answer. */
function isInFlux({ seen, leaders, deciding, states, hasLoss }: Poll): boolean {
  if (states.length !== 1) return true;
  const isAnyUnknown = seen.some(({ role }) => role === null) || deciding.some(({ state }) => state === undefined);
  return hasLoss && (leaders.length === 0 || isAnyUnknown);
}

function decidesAlike(one: Poll, other: Poll): boolean {
  const leadersOf = ({ leaders }: Poll) => leaders.map(({ index }) => index).join();
  return (
    leadersOf(one) === leadersOf(other) &&
    one.states.length === other.states.length &&
    one.states.every(({ entries }, place) => isSame(entries, other.states[place]!.entries))
  );
}

function whyUnread({ index, role, problem }: Seen): string {
  return role === null ? `node ${index} does not answer` : `node ${index} could not be read (${problem})`;
}

function describe({ seen, leaders, deciding, states }: Poll, nodes: readonly ReadNode[]): string {
  const read = deciding.filter(({ state }) => state !== undefined);
  const names = `${read.length === 1 ? 'node' : 'nodes'} ${listText(read.map(({ index }) => String(index)))}`;
  const notes = [leaders.length === 0 && 'no node is the leader', states.length > 1 && 'they differ'];
  const others = nodes.map(({ index, state }) => {
    const node = seen.find((each) => each.index === index);
    if (node === undefined) return `node ${index} is ${state === 'paused' ? 'paused' : 'down'}`;
    if (node.state === undefined) return whyUnread(node);
    const { entries } = node.state;
    return (
      !states.some((judged) => isSame(judged.entries, entries)) && `node ${index} (a follower) holds different data`
    );
  });
  const where = `read at ${names}${leaders.length === 1 ? ' (the leader)' : ''}`;
  return [where, ...notes, ...others].filter(Boolean).join('; ');
}
