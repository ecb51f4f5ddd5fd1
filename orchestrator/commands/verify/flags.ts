/** The flags and help of `verify`. */
import type { Command } from 'commander';
import { AS_JSON, type Cli, withSystem } from '../cli/flags.ts';
import type { SystemFlags } from '../cli/system_choice.ts';

export function declareVerify(command: Command, cli: Cli): void {
  withSystem(command)
    .argument('[system]', 'Name of the system (default: the one that is running)')
    .option('--json', AS_JSON, false)
    .action((system: string | undefined, flags: SystemFlags & { json: boolean }) =>
      cli.run(async (context) => (await import('./command.ts')).verifyCommand(context, system ?? flags.system, flags)),
    );
}
