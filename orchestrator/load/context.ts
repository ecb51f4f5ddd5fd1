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

/** The load of an experiment. Call `calibrate`, `begin` and `finish` in this order, and then `close`. */
export interface Load {
  calibrate(): Promise<void>;
  /** Resolves when the set-up is over, and the operations begin. */
  begin(durationMs: number): Promise<void>;
  /** Resolves when the load has ended, and that is recorded. Throws LOAD_FAILED. */
  finish(): Promise<void>;
  /** Asks the load to end before its time. */
  end(): Promise<void>;
  close(): void;
  /** Stops its processes. */
  stop(graceMs: number): Promise<void>;
}
