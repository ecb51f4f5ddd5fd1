import type { RunContext } from '../context/run_context.ts';
import type { Front } from '../members/front.ts';
import type { Fence } from './fence/fence.ts';

/** The parts of a run that the load and the search for the peak need. */
export interface LoadContext extends RunContext {
  readonly targets: readonly string[];
  /** Set if the scenario changes the members of the cluster. */
  readonly membersUrl?: string | undefined;
  readonly front?: Front | undefined;
  readonly fence?: Fence | undefined;
  /** Undefined if no Prometheus watches. */
  readonly prometheusUrl: string | undefined;
  /** Called before each k6 process starts, and when it has come a step further. */
  readonly onSegment: () => void;
  /** Called every second; throws when the run cannot go on. */
  readonly onTick: () => void;
}
