/** The final reads of the models whose data are values by key. */
import type { EntryModel } from '../../../kit/checkers.ts';
import type { History } from '../../home/checkers/history/history.ts';
import { DURABILITY_BY_MODEL } from '../../home/checkers/kinds/durability.ts';
import { entriesAtBridge } from '../../programs/bridge_api.ts';
import { earlierKeys } from './earlier_keys.ts';
import type { FinalReaderInput, FinalReads } from './final_reader.ts';
import { type FinalReadsOptions, type FinalState, readFinalStates, readsOf } from './final_reads.ts';
import { readAtLeader, rolesAtBridge } from './leader_reads.ts';

export async function readEntries(input: FinalReaderInput): Promise<FinalReads> {
  const { checkers, nodes, history, signal } = input;
  const options = { ...input, select: selector(input), known: history.keyCount };
  if (checkers.readAll !== entriesAtBridge) {
    const states = await readFinalStates(options);
    return { states, operations: readsOf(states, history.keyNames) };
  }
  const { states, text } = await readAtLeader({
    ...options,
    roles: () => rolesAtBridge(nodes[0]!.bridgeUrl!, signal),
    lacksWrites: (state) => DURABILITY_BY_MODEL[checkers.model as EntryModel](history, [state]).lostWrites > 0,
  });
  return { states, text, operations: readsOf(states, history.keyNames) };
}

/** Leaves out the entries that were, or may have been, there before the load. */
function selector({ ranBefore, workload, runDirectory, history }: FinalReaderInput): FinalReadsOptions['select'] {
  if (!ranBefore && workload === undefined) return (entries) => entries;
  const earlier = earlierKeys(runDirectory);
  if (earlier === undefined) return (entries) => entriesOfLoad(entries, history);
  return (entries) => new Map([...entries].filter(([key]) => !earlier.has(key)));
}

/** The entries whose key or value is in the history. The value matters because an unanswered create has no key. */
function entriesOfLoad(entries: FinalState['entries'], { keyNames, valueNames }: History): FinalState['entries'] {
  const keys = new Set(keyNames);
  const values = new Set(valueNames);
  return new Map([...entries].filter(([key, value]) => keys.has(key) || values.has(value)));
}
