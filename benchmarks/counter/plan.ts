/** The input of every part of `gameday bench counter`. */
import type { SystemManifest } from '../../api/system.ts';
import type { BenchContext } from '../../orchestrator/model/benchmark.ts';
import type { ProcessRegistry } from '../../orchestrator/programs/process/registry.ts';
import type { Programs } from '../kv/programs.ts';

export interface CounterPlan {
  readonly context: BenchContext;
  readonly registry: ProcessRegistry;
  readonly programs: Programs;
  readonly manifest: SystemManifest;
  /** For `ClusterPlan.tools`. */
  readonly tools: Readonly<Record<string, string>>;
  readonly pairs: number;
  /** Length of one measurement. */
  readonly seconds: number;
  wants(metric: string): boolean;
}
