import type { ProcessRegistry } from '../programs/process/registry.ts';
import type { Journal } from './journal.ts';
import type { RunOptions, Tools } from './options.ts';

/** The state of one run that all of its parts work with. */
export interface RunContext {
  readonly options: RunOptions;
  readonly journal: Journal;
  readonly registry: ProcessRegistry;
  readonly tools: Tools;
}
