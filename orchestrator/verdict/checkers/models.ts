import type { SystemCheckers } from '../../../kit/system.ts';
import type { DurabilityResult, ReadsResult } from '../../model/checkers.ts';
import { checkDurability } from './durability.ts';
import type { History } from './history.ts';
import { checkLedger, withValue } from './ledger.ts';
import { checkReplicated } from './replicated.ts';
import { checkCounted, checkSums } from './sums.ts';

export interface Model {
  /** Whether reads are linearizable, which is judged by a search. */
  readonly isLinearizable?: true;
  /** Judges reads that may be behind. */
  readonly reads?: (history: History) => ReadsResult;
  /** Every node is read at the end, even where their states have the same hash. */
  readonly isReadEverywhere?: true;
  /** For an entry that `readAll` gives several times; without it the last value counts. */
  readonly withValue?: typeof withValue;
  /** @param finalState value by key, read once all is quiet */
  readonly writes: (history: History, finalState: ReadonlyMap<string, string>) => DurabilityResult;
}

/** How a history is judged, by what the manifest says that clients operate on. */
export const MODELS: Readonly<Record<SystemCheckers['model'], Model>> = {
  register: { isLinearizable: true, writes: checkDurability },
  replicated: { reads: checkReplicated, writes: checkDurability },
  counter: { reads: checkSums, writes: checkCounted },
  ledger: { isReadEverywhere: true, withValue, writes: checkLedger },
};
