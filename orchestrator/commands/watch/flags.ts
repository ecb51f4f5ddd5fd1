/** The flags and help of `watch`. */
import { type Command, Option } from 'commander';
import { secondsFrom } from '../cli/duration_flags.ts';
import { type Cli, withSystem } from '../cli/flags.ts';
import type { SystemFlags } from '../cli/system_choice.ts';

export function declareWatch(command: Command, cli: Cli): void {
  withSystem(command)
    .argument('[system]', 'Name of the system, or id of a run (default: what is running)')
    .addOption(intervalOption())
    .action((system: string | undefined, flags: SystemFlags & { interval: number }) =>
      cli.run(async (context) =>
        (await import('./command.ts')).watchCommand(context, system ?? flags.system, flags.interval),
      ),
    );
}

export function intervalOption(): Option {
  return new Option('--interval <seconds>', 'Time between updates').argParser(secondsFrom(0.2, 3600)).default(1);
}
