/** The systems, commands and backends that come with Gameday. The orchestrator loads this file by its path. */
import type { Bundle, BundledCommand } from '../basics/bundle.ts';

/** The manifests by the names of their systems. `npm start` runs the first one. */
export const systems: Bundle['systems'] = {
  kv: () => import('./kv/system.ts'),
  counter: () => import('./counter/system.ts'),
  graph: () => import('./graph/system.ts'),
  avalanche: () => import('./avalanche/system.ts'),
};

/** `gameday --help` lists these commands without loading a manifest. */
export const commands: Bundle['commands'] = {
  simulate: {
    summary: 'Run a system in simulated time under random faults',
    after: 'start',
    load: () => import('../simulator/command/flags.ts'),
  },
  scale: {
    summary: 'Simulate QR-Avalanche with up to 10,000 nodes',
    after: 'start',
    load: fromManifest('avalanche'),
  },
  plan: {
    summary: 'Estimate the machines and cloud cost for QR-Avalanche',
    after: 'start',
    load: fromManifest('avalanche'),
  },
  bombarder: {
    summary: 'Start a key-value cluster and put it under load',
    after: 'start',
    isProgram: true,
    load: fromManifest('kv'),
  },
};

export const backends: Bundle['backends'] = [async () => (await import('../simulator/backend/backend.ts')).simulator];

function fromManifest(system: string): BundledCommand['load'] {
  return async (name) => (await systems[system]!()).default.commands![name]!();
}
