/** The messages between a search and its worker processes. */
import type { ErrorRecord } from '../../model/error.ts';
import type { TrialResult } from '../../model/trial.ts';
import type { ReadingAnswer, ReadingRequest } from '../../programs/k6/reading.ts';
import type { Refusal, TrialWishes } from '../context.ts';
import type { Design } from '../design.ts';

/** This variable names the folder of the search for which a process works. */
export const FOLDER_VARIABLE = 'GAMEDAY_SEARCH_FOLDER';

export type ToWorker =
  | ReadingAnswer
  | {
      readonly type: 'trial';
      readonly design: Design;
      readonly seed: number;
      readonly wishes: Omit<TrialWishes, 'signal' | 'onChecking'>;
    }
  /** Ends the trial under way, which then answers with `failed`. */
  | { readonly type: 'cancel' };

export type ToPool =
  | ReadingRequest
  /** The worker listens. A message that came earlier would be lost. */
  | { readonly type: 'ready' }
  | { readonly type: 'checking' }
  | { readonly type: 'ended'; readonly result: TrialResult | Refusal }
  | { readonly type: 'failed'; readonly error: ErrorRecord };
