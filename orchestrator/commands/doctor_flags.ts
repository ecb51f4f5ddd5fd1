/** The flags and help of `doctor`. */
import type { Command } from 'commander';
import { AS_JSON, type Cli, lazyAction } from './cli/flags.ts';

export function declareDoctor(command: Command, cli: Cli): void {
  command
    .option('--json', AS_JSON, false)
    .action(lazyAction(cli, async () => (await import('./doctor.ts')).doctorCommand));
}
