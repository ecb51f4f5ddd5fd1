/** The input of every part of `gameday bench graph`. */
import type { SystemManifest } from '../../api/system.ts';
import type { BenchContext } from '../../orchestrator/model/benchmark.ts';
import type { ProcessRegistry } from '../../orchestrator/programs/process/registry.ts';

export interface GraphPlan {
  readonly context: BenchContext;
  readonly registry: ProcessRegistry;
  readonly manifest: SystemManifest;
  readonly pairs: number;
  /** Length of one measurement. */
  readonly seconds: number;
}
