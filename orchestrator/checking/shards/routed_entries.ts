/**
 * The final reads of entries where a driver routes, and it is not known which nodes hold a key. A node's `readAll` may
 * return its own entries or those of the whole cluster, so the answers of the leaders are put together.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { counted } from '../../../basics/counted.ts';
import { LEADER } from '../../model/bridge.ts';
import type { FinalReaderInput, FinalReads } from '../final_reader.ts';
import { type FinalReadsOptions, type FinalState, readEach, toReads } from '../final_reads.ts';
import { nodesText } from '../replicas/describe.ts';
import { isSame } from '../replicas/watch.ts';
import { joined } from './entries.ts';
import { keptKeys, missingKeys } from './lost_keys.ts';

const QUIET_MS = 3000;
const POLL_MS = 500;

export interface RoutedOptions extends FinalReadsOptions, Pick<FinalReaderInput, 'history'> {
  /** The number of nodes that could be read if all members were there. */
  readonly readable: number;
  /** Resolves with the role of each node, by its index. */
  roles(): Promise<readonly (string | null)[]>;
  readonly quietMs?: number;
  readonly pollMs?: number;
}

interface Poll {
  readonly all: readonly FinalState[];
  /** Those of the leaders, or all if none leads. */
  readonly deciding: readonly FinalState[];
  readonly whole: FinalState;
  /** Why the answers cannot be judged, if they stay like this. */
  readonly doubt: string | undefined;
}

/** Polls until the answers have stood still for a while. Rejects if they do not show what is lost. */
export async function readRoutedEntries(options: RoutedOptions): Promise<FinalReads> {
  const { history, equalWithinMs, quietMs = QUIET_MS, pollMs = POLL_MS, signal } = options;
  const deadline = performance.now() + equalWithinMs;
  let poll = await pollNodes(options);
  // An old leader may be about to drop what only it has, so one poll is never enough.
  for (let since = performance.now(); performance.now() - since < quietMs && performance.now() < deadline;) {
    await delay(pollMs, undefined, { signal });
    const before = poll;
    poll = await pollNodes(options);
    if (poll.doubt !== undefined || !isSame(before.whole.entries, poll.whole.entries)) since = performance.now();
  }
  if (poll.doubt !== undefined) throw new Error(poll.doubt);
  const { all, deciding, whole } = poll;
  const keys = new Set(history.keyNames);
  const count = ({ entries }: FinalState) => [...entries.keys()].filter((key) => keys.has(key)).length;
  const areOwn = deciding.some(({ entries }) => entries.size < whole.entries.size);
  // A node without keys may have had those that are lost.
  const isComplete = missingKeys(options, whole).length === 0;
  const counts = all.map((state) => [state.node, count(state)] as const).filter(([, own]) => own > 0 || isComplete);
  return {
    states: [whole],
    operations: toReads([whole], history.keyNames),
    text: `read through ${nodesText(deciding.map(({ node }) => node))}${areOwn ? ', and merged' : ''}`,
    shards: [],
    ownKeys: areOwn ? Object.fromEntries(counts) : undefined,
  };
}

async function pollNodes(options: RoutedOptions): Promise<Poll> {
  const all = await readEach(options);
  const roles = await options.roles();
  const leaders = all.filter(({ node }) => roles[node] === LEADER);
  const deciding = leaders.length > 0 ? leaders : all;
  const whole = joined(deciding.map((state) => [state]))[0]!;
  return { all, deciding, whole, doubt: doubtOf({ all, deciding, whole }, options) };
}

function doubtOf({ all, deciding, whole }: Omit<Poll, 'doubt'>, options: RoutedOptions): string | undefined {
  if (all.length === 0) return 'no node could be read';
  const remedy = 'make `readAll` return all entries of the cluster, or add `shardOf` and `shards()`';
  const lost = new Set(missingKeys(options, whole));
  const pairs = deciding.flatMap((one, place) => deciding.slice(place + 1).map((other) => [one, other] as const));
  const [one, other] = pairs.find(([a, b]) => disagree(a, b, lost.size === 0)) ?? [];
  if (one !== undefined)
    return `node ${one.node} and node ${other!.node} share keys but differ, and it is unknown whose data will survive: ${remedy}`;
  if (lost.size === 0) return undefined;
  for (const state of all.filter((each) => !deciding.includes(each))) {
    const kept = keptKeys(options, state, lost).length;
    if (kept > 0)
      return `node ${state.node} has ${counted(kept, 'key')} that no leader has, and its shard may simply have no leader: ${remedy}`;
  }
  const seeAll = pairs.length > 0 && whole.entries.size > 0 && pairs.every(([a, b]) => isSame(a.entries, b.entries));
  const unread = options.readable - all.length;
  if (unread === 0 || seeAll) return undefined;
  return `writes are missing, but ${counted(unread, 'node')} could not be read and may hold them: ${remedy}`;
}

/** Whether two nodes give different values for a key, or else, if `isStrict`, share some keys and not all. */
function disagree({ entries: one }: FinalState, { entries: other }: FinalState, isStrict: boolean): boolean {
  const shared = [...one.keys()].filter((key) => other.has(key));
  if (shared.some((key) => one.get(key) !== other.get(key))) return true;
  return isStrict && shared.length > 0 && shared.length < Math.max(one.size, other.size);
}
