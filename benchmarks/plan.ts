/** The benchmark of a system consists of parts. They share a plan, and `--only` chooses among them. */
import type { SystemManifest } from '../api/system.ts';
import { PROJECT_ROOT } from '../basics/installation.ts';
import { Systems } from '../orchestrator/inputs/manifest/systems.ts';
import type { BenchContext } from '../orchestrator/model/benchmark.ts';
import type { ProcessRegistry } from '../orchestrator/programs/process/registry.ts';
import { type Findings, merged } from './bench.ts';
import { createRegistry } from './cluster.ts';

export interface Plan {
  readonly context: BenchContext;
  readonly registry: ProcessRegistry;
  readonly manifest: SystemManifest;
  readonly pairs: number;
  /** The duration of one measurement under load. */
  readonly seconds: number;
  wants(metric: string): boolean;
}

export type Part<Input> = readonly [metrics: readonly string[], measure: (input: Input) => Promise<Findings>];

export async function createPlan(
  context: BenchContext,
  system: string,
  defaults: Pick<Plan, 'pairs' | 'seconds'>,
): Promise<Plan> {
  const { pairs = defaults.pairs, seconds = defaults.seconds, only } = context.settings;
  const manifest = await (await Systems.project(PROJECT_ROOT)).manifest(system);
  const wants = (metric: string) => only?.includes(metric) ?? true;
  return { context, registry: createRegistry(context), manifest, pairs, seconds, wants };
}

/** Runs the parts that have a wanted metric, and returns only the wanted metrics. */
export async function measureParts<Input>(
  parts: readonly Part<Input>[],
  input: Input,
  wants: Plan['wants'],
): Promise<Findings> {
  const findings: Findings[] = [];
  for (const [names, measure] of parts) if (names.some(wants)) findings.push(await measure(input));
  const { metrics, notes } = merged(findings);
  return { metrics: metrics.filter(({ name }) => wants(name)), notes };
}
