/** The final reads of the model `list-append`: every list that a client appended to, read by `transaction`. */

import { eachOperation, FINAL_READER, type Operation } from '../../checkers/index.ts';
import { callAtBridge } from '../programs/bridge_api.ts';
import { watchEntries } from './entry_reads.ts';
import type { FinalReaderInput, FinalReads } from './final_reader.ts';
import type { FinalState } from './final_reads.ts';
import { type LeaderReadsOptions, readAtLeader, readRunning, rolesAtBridge } from './leader_reads.ts';

/** Some databases limit the keys of a transaction. */
const LISTS_AT_ONCE = 20;
const TRANSACTION_MS = 10_000;
const ATTEMPTS_MAX = 5;
/** Each list takes a query of its own, which costs about as much time as this many entries of `readAll`. */
const ENTRIES_PER_LIST = 25;

type Input = Pick<FinalReaderInput, 'history' | 'checkers' | 'nodes' | 'equalWithinMs' | 'terms' | 'signal'>;

/**
 * Reads the lists as the entries of a `FinalState`, in JSON. If the deciding nodes differ, the one that lacks the
 * fewest appends counts.
 */
export async function readLists(input: Input): Promise<FinalReads> {
  const { checkers, nodes, signal } = input;
  const acknowledged = acknowledgedAppends(input);
  const keys = [...acknowledged.keys()];
  const options: LeaderReadsOptions = {
    ...input,
    checkers: { ...checkers, readAll: (url, limited) => listsAt(url, keys, limited) },
    known: keys.length * ENTRIES_PER_LIST,
    select: (entries) => entries,
    roles: () => rolesAtBridge(nodes[0]!.bridgeUrl!, signal),
    lacksWrites: (state) => countMissing(acknowledged, state) > 0,
  };
  const watch = watchEntries(() => readRunning(options), input);
  const { states, text } = await readAtLeader({ ...options, onPoll: (poll) => watch.note(poll) });
  const missing = states.map((state) => countMissing(acknowledged, state));
  const least = Math.min(...missing);
  if (least === 0 && missing.some((count) => count > 0))
    throw new Error(
      `one node holds every acknowledged append and another does not, and it is unknown whose data will survive (${text})`,
    );
  return { operations: toReads(states[missing.indexOf(least)]!), text, watch: keys.length > 0 ? watch : undefined };
}

/** Returns the acknowledged elements of each list to which anybody tried to append. */
function acknowledgedAppends({ history }: Input): Map<string, string[]> {
  const lists = new Map<string, string[]>();
  for (const { outcome, steps = [] } of eachOperation(history))
    for (const [kind, key, element] of steps) {
      if (kind === 'read') continue;
      if (!lists.has(key)) lists.set(key, []);
      if (outcome === 'ok') lists.get(key)!.push(element);
    }
  return lists;
}

function countMissing(acknowledged: ReadonlyMap<string, readonly string[]>, { entries }: FinalState): number {
  let missing = 0;
  for (const [key, elements] of acknowledged) {
    const stored = new Set<string>(JSON.parse(entries.get(key)!));
    missing += elements.filter((element) => !stored.has(element)).length;
  }
  return missing;
}

async function* listsAt(url: string, keys: readonly string[], signal: AbortSignal) {
  for (let first = 0; first < keys.length; first += LISTS_AT_ONCE) {
    const some = keys.slice(first, first + LISTS_AT_ONCE);
    const lists = await readTogether(url, some, signal);
    yield* some.map((key, index) => ({ key, value: JSON.stringify(lists[index] ?? []) }));
  }
}

async function readTogether(url: string, keys: readonly string[], signal: AbortSignal) {
  const steps = keys.map((key) => ({ operation: 'read', key }) as const);
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    const answer = await callAtBridge(url, 'transaction', [steps], { timeoutMs: TRANSACTION_MS, signal });
    if (answer !== 'aborted') return answer;
  }
  throw new Error(`a transaction that only reads was aborted ${ATTEMPTS_MAX} times`);
}

/** Makes one transaction for each list, since the lists were not all read at one moment. */
function* toReads({ entries, start, end, node }: FinalState): Iterable<Operation> {
  const read = { process: FINAL_READER, operation: 'transaction', key: null, value: null, outcome: 'ok' } as const;
  for (const [key, list] of entries) yield { ...read, steps: [['read', key, JSON.parse(list)]], start, end, node };
}
