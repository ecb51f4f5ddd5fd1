/** The flags and help of `doctor`. */
import type { Command } from 'commander';
import { AS_JSON, type Cli } from './cli/flags.ts';

export function declareDoctor(command: Command, cli: Cli): void {
  command
    .option('--json', AS_JSON, false)
    .action((flags: { json: boolean }) =>
      cli.run(async (context) => (await import('./doctor.ts')).doctorCommand(context, flags)),
    );
}
