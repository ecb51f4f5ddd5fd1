/** `--backend` and the backends' own flags, for the commands that check or run scenarios. */

import { type Command, Option } from 'commander';
import type { BackendFlagValues } from '../../backends/choice.ts';
import { BackendChoice } from '../../backends/choice.ts';
import { BACKENDS } from '../../backends/index.ts';
import type { Feature, Host } from '../../run/backend.ts';
import type { Context } from './context.ts';
import type { Named, SystemFlags } from './system_choice.ts';
import { contextOf } from './system_choice.ts';

/** Adds the flags of all backends, or of those that have the feature. Call it last, since it starts new groups in the help. */
export function withBackends(command: Command, feature?: Feature): Command {
  const backends = BACKENDS.filter(({ features }) => feature === undefined || features.includes(feature));
  const option = new Option('--backend <name>', 'Where the nodes run; by default as the manifest and the scenario say');
  command.addOption(option.choices(backends.map(({ name }) => name)));
  for (const { flags } of backends) {
    if (flags === undefined) continue;
    command.optionsGroup(flags.heading);
    for (const each of flags.options()) command.addOption(each);
  }
  return command;
}

export function hostOf(context: Context): Host {
  return {
    root: context.root,
    workingDirectory: context.workingDirectory,
    environment: process.env,
    signal: context.signals.signal,
    obtain: async (names) => (await import('./obtain_tools.ts')).obtainTools(context, names),
  };
}

/** Chooses the systems and the backend. The context has the systems as they are on that backend. */
export async function chooseBackend(
  command: Context,
  flags: SystemFlags & BackendFlagValues,
  named: Named,
): Promise<{ readonly context: Context; readonly choice: BackendChoice }> {
  const choice = new BackendChoice(flags, hostOf(command));
  const context = await contextOf(command, flags, named);
  return { context: { ...context, systems: choice.systems(context.systems) }, choice };
}
