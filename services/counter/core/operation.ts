import type { KeyWords } from './key_table.ts';
import type { JournalPlace } from './messages.ts';

export interface Operation {
  readonly name: string;
  /** Not 0; negative for a decrement. */
  readonly amount: number;
  readonly key?: KeyWords;
  /** Absent when it is in no journal. */
  readonly journal?: JournalPlace;
}
