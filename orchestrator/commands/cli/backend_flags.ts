/** `--backend` and the backends' own flags, for the commands that check or run scenarios. */
import { type Command, Option } from 'commander';
import { BACKENDS } from '../../backends/index.ts';
import { type Feature, supports } from '../../model/capabilities.ts';

/** Adds the flags of all backends, or of those that have the feature. Call it last, since it starts new groups in the help. */
export function withBackends(command: Command, feature?: Feature): Command {
  const backends = BACKENDS.filter((backend) => feature === undefined || supports(backend, feature));
  const option = new Option('--backend <name>', 'Where the nodes run (default: from the manifest and scenario)');
  command.addOption(option.choices(backends.map(({ name }) => name)));
  for (const { flags } of backends) {
    if (flags === undefined) continue;
    command.optionsGroup(flags.heading);
    for (const each of flags.options()) command.addOption(each);
  }
  return command;
}
