/** The systems and commands that come with Gameday. This is the only file of this folder that the orchestrator imports. */
import type { CommandModule } from '../api/commands.ts';
import type { SystemManifest } from '../api/system.ts';

/** The manifests by the names of their systems. `npm start` runs the first one. */
export const systems: Readonly<Record<string, () => Promise<{ readonly default: SystemManifest }>>> = {
  kv: () => import('./kv/system.ts'),
  counter: () => import('./counter/system.ts'),
  graph: () => import('./graph/system.ts'),
  avalanche: () => import('./avalanche/system.ts'),
};

export interface BundledCommand {
  readonly summary: string;
  /** The command of the orchestrator after which the help lists this one. */
  readonly after: string;
  /** Whether a clone also has the command as a program of its own, in `bin/`. */
  readonly isProgram?: boolean;
  load(name: string): Promise<CommandModule>;
}

/** `gameday --help` lists these commands without loading a manifest. */
export const commands: Readonly<Record<string, BundledCommand>> = {
  simulate: {
    summary: 'Run a system in simulated time under random faults',
    after: 'search',
    load: () => import('../simulator/command/flags.ts'),
  },
  scale: {
    summary: 'Simulate QR-Avalanche with up to 10,000 nodes',
    after: 'search',
    load: fromManifest('avalanche'),
  },
  plan: {
    summary: 'Estimate machines and cost of QR-Avalanche in a cloud',
    after: 'search',
    load: fromManifest('avalanche'),
  },
  bombarder: {
    summary: 'Start a key-value cluster and put it under load',
    after: 'completion',
    isProgram: true,
    load: fromManifest('kv'),
  },
};

function fromManifest(system: string): BundledCommand['load'] {
  return async (name) => (await systems[system]!()).default.commands![name]!();
}
