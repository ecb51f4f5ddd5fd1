import type { Describer } from './describe.ts';
import type { Space } from './space.ts';
import type { Outcome, Plan, RunOptions } from './types.ts';

/** A system that can be simulated: what the command, the fleet and the shrinker know of it. */
export interface SimulatedSystem {
  readonly name: string;
  /** Mistakes that can be planted, so that it shows whether they are found. */
  readonly bugs: readonly { readonly name: string }[];
  readonly describer: Describer;
  plan(seed: number): Plan;
  /** @param plan one of this system's. `bug`: name of a planted one, or null */
  run(plan: Plan, options: RunOptions & { readonly bug: string | null }): Outcome | Promise<Outcome>;
  /** What `--exhaustive` searches, if the system has anything. @param bug name of a planted one, or null */
  spaces?(bug: string | null): readonly Space[];
  /** The parts of the system that no space covers. */
  readonly notSearched?: string;
}
