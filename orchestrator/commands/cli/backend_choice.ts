/** Chooses the backend, for the commands that check or run scenarios. */

import { BackendChoice, type BackendFlagValues } from '../../backends/index.ts';
import type { Host } from '../../run/index.ts';
import type { Context } from './context.ts';
import { contextOf, type Named, type SystemFlags } from './system_choice.ts';

export function hostOf(context: Context): Host {
  return {
    root: context.root,
    workingDirectory: context.workingDirectory,
    environment: process.env,
    signal: context.signals.signal,
    obtain: async (names) => (await import('./obtain_tools.ts')).obtainTools(context, names),
  };
}

/** Chooses the systems and the backend. The returned context has the manifests as that backend adapts them. */
export async function chooseBackend(
  command: Context,
  flags: SystemFlags & BackendFlagValues,
  named: Named,
): Promise<{ readonly context: Context; readonly choice: BackendChoice }> {
  const choice = new BackendChoice(flags, hostOf(command));
  const context = await contextOf(command, flags, named);
  return { context: { ...context, systems: choice.systems(context.systems) }, choice };
}
