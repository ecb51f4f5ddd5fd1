/** The final reads of the models whose data are values by key. */
import type { EntryModel } from '../../api/checkers.ts';
import { type History, lacksWrites } from '../../checkers/index.ts';
import { entriesAtBridge } from '../programs/bridge_api.ts';
import { earlierKeys } from './earlier_keys.ts';
import type { FinalReaderInput, FinalReads } from './final_reader.ts';
import { type FinalReadsOptions, type FinalState, readEach, readFinalStates, readNow, toReads } from './final_reads.ts';
import { type LeaderReadsOptions, readAtLeader, readRunning, rolesAtBridge } from './leader_reads.ts';
import { ReplicaWatch } from './replicas/watch.ts';
import { ofUndeclaredShards } from './shards/undeclared.ts';

const WATCH_POLL_MS = 500;

export async function readEntries(input: FinalReaderInput): Promise<FinalReads> {
  const { checkers, nodes, history, signal } = input;
  const options = entryOptions(input);
  let last: readonly FinalState[] = [];
  if (checkers.readAll !== entriesAtBridge) {
    const watch = checkers.state === undefined ? watchEntries(() => readNow(options), input) : undefined;
    const states = await readFinalStates({
      ...options,
      onPoll: (poll) => {
        last = poll;
        watch?.note(poll);
      },
    });
    return (
      ofUndeclaredShards(input, states, last) ?? {
        states,
        watch,
        readEach: () => readEach(options),
        operations: toReads(states, history.keyNames),
      }
    );
  }
  const atBridge: LeaderReadsOptions = {
    ...options,
    roles: () => rolesAtBridge(nodes[0]!.bridgeUrl!, signal),
    lacksWrites: (state) => lacksWrites(checkers.model as EntryModel, history, state),
  };
  const watch = watchEntries(() => readRunning(atBridge), input);
  const { states, text } = await readAtLeader({
    ...atBridge,
    onPoll: (poll) => {
      last = poll;
      watch.note(poll);
    },
  });
  return (
    ofUndeclaredShards(input, states, last) ?? { states, text, watch, operations: toReads(states, history.keyNames) }
  );
}

/** Returns the input with the settings by which a node's entries are read. */
export function entryOptions(input: FinalReaderInput): FinalReaderInput & FinalReadsOptions {
  return { ...input, select: selector(input), known: input.history.keyCount };
}

/**
 * Creates the watch that continues after the final reads.
 * @param see reads the nodes once more
 */
export function watchEntries(
  see: () => Promise<FinalState[]>,
  { terms, signal }: Pick<FinalReaderInput, 'terms' | 'signal'>,
): ReplicaWatch<FinalState> {
  return new ReplicaWatch({ see, required: [], terms, pollMs: WATCH_POLL_MS, signal });
}

/** Leaves out the entries that were, or may have been, there before the load. */
function selector({ ranBefore, workload, runDirectory, history }: FinalReaderInput): FinalReadsOptions['select'] {
  if (!ranBefore && workload === undefined) return (entries) => entries;
  const earlier = earlierKeys(runDirectory);
  if (earlier === undefined) return (entries) => entriesOfLoad(entries, history);
  // A script may overwrite an earlier entry.
  const used = new Set(workload === undefined ? history.keyNames : []);
  return (entries) => new Map([...entries].filter(([key]) => used.has(key) || !earlier.has(key)));
}

/**
 * Returns the entries whose key or value is in the history. The value matters because an unanswered create has no key.
 */
function entriesOfLoad(entries: FinalState['entries'], { keyNames, valueNames }: History): FinalState['entries'] {
  const keys = new Set(keyNames);
  const values = new Set(valueNames);
  return new Map([...entries].filter(([key, value]) => keys.has(key) || values.has(value)));
}
