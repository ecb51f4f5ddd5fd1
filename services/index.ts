/** The systems under test, by name: all that the orchestrator knows of what is in this folder. `npm start` runs the first one. */
import type { SystemManifest } from '../api/system.ts';

export const systems: Readonly<Record<string, () => Promise<{ readonly default: SystemManifest }>>> = {
  kv: () => import('./kv/system.ts'),
  counter: () => import('./counter/system.ts'),
  graph: () => import('./graph/system.ts'),
  avalanche: () => import('./avalanche/system.ts'),
};
