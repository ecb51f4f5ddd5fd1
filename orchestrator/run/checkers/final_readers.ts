/** The final reads of each model. */
import type { Model } from '../../../api/checkers.ts';
import { readEntries } from './entry_reads.ts';
import type { FinalReader } from './final_reader.ts';
import { readLists } from './list_reads.ts';
import { readLogs } from './log_reads.ts';
import { drainQueues } from './queue_reads.ts';

export const FINAL_READERS: Readonly<Partial<Record<Model, FinalReader>>> = {
  register: readEntries,
  replicated: readEntries,
  counter: readEntries,
  ledger: readEntries,
  set: readEntries,
  'list-append': readLists,
  log: readLogs,
  queue: drainQueues,
};
