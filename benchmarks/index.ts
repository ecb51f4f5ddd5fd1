/** The benchmarks, by name. `gameday bench` loads this file by its path. */
import type { BenchRegistry } from '../orchestrator/model/benchmark.ts';

export const benches: BenchRegistry = {
  avalanche: async () => (await import('./avalanche.ts')).avalanche,
  bridge: async () => (await import('./bridge.ts')).bridge,
  check: async () => (await import('./check.ts')).check,
  cometbft: async () => (await import('./cometbft.ts')).cometbft,
  commands: async () => (await import('./commands.ts')).commands,
  counter: async () => (await import('./counter.ts')).counter,
  gate: async () => (await import('./gate.ts')).gate,
  graph: async () => (await import('./graph.ts')).graph,
  growth: async () => (await import('./growth.ts')).growth,
  kv: async () => (await import('./kv.ts')).kv,
  'kv-memory': async () => (await import('./kv_memory.ts')).kvMemory,
  network: async () => (await import('./network.ts')).network,
  search: async () => (await import('./search.ts')).search,
  simulator: async () => (await import('./simulator.ts')).simulator,
  telemetry: async () => (await import('./telemetry.ts')).telemetry,
};
