/** What a system provides so that `gameday run --backend simulator` can run its scenarios. */
import type { Metrics } from '../../kit/metrics.ts';
import type { NodeFaultSet } from '../../kit/system.ts';
import type { Micros } from '../types.ts';
import type { Machines } from './machines.ts';

export interface ClusterModel {
  /** Load scripts whose clients it imitates. */
  readonly scripts: readonly string[];
  readonly misbehaviours: readonly string[];
  /** Metrics of the real nodes that say nothing here. They are left out, so that no rule passes on them. */
  readonly unmodelled: RegExp;
  /** What the figures of a run assume, for the report. */
  readonly assumptions: string;
  create(options: ModelOptions): { readonly processes: readonly ModelProcess[]; readonly clients: ModelClients };
}

export interface ModelOptions {
  readonly machines: Machines;
  readonly hostNodes: number;
  readonly script: string;
  readonly deadlineUs: Micros;
}

export interface ModelProcess {
  /** @param metrics new for each start */
  start(metrics: Metrics): void;
  crash(): void;
  isReady(): boolean;
  obey(faults: NodeFaultSet): void;
  /** As `SystemCheckers.state`; null while work is under way. */
  state(): { readonly appliedIndex: number; readonly hash: string } | null;
  /** As `SystemCheckers.readAll`: what is on its disk. */
  entries(): Iterable<Entry>;
}

export interface Entry {
  readonly key: string;
  readonly value: string;
}

export interface ModelClients {
  /** Counters of the script, by their names in k6. */
  readonly counts: Readonly<Record<string, number>>;
  /** Begins one iteration of the script. It ends by its deadline. */
  iterate(onEnd: (ok: boolean, acknowledged: readonly (Entry & { readonly node: number })[]) => void): void;
}
