import type { SystemCheckers } from '../../kit/system.ts';
import type { DurabilityResult, ReadsResult } from '../model/checkers.ts';
import { checkDurability } from './durability.ts';
import type { History } from './history.ts';
import { checkReplicated } from './replicated.ts';
import { checkCounted, checkSums } from './sums.ts';

export interface Model {
  /** Null where reads are linearizable, which is judged instead. */
  readonly reads: ((history: History) => ReadsResult) | null;
  /** @param finalState value by key, read once all is quiet */
  readonly writes: (history: History, finalState: ReadonlyMap<string, string>) => DurabilityResult;
}

/** How a history is judged, by what the manifest says that clients operate on. */
export const MODELS: Readonly<Record<SystemCheckers['model'], Model>> = {
  register: { reads: null, writes: checkDurability },
  replicated: { reads: checkReplicated, writes: checkDurability },
  counter: { reads: checkSums, writes: checkCounted },
};
