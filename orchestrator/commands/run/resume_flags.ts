/** The flags and help of `resume`. */
import type { Command } from 'commander';
import { type Cli, inconclusiveOption, JSON_ONLY, lazyAction, RUN } from '../cli/flags.ts';
import { EXIT_CODES } from '../cli/help.ts';

export function declareResume(command: Command, cli: Cli): void {
  command
    .argument('[run]', RUN)
    .option('--json', JSON_ONLY, false)
    .addOption(inconclusiveOption())
    .addHelpText('after', EXIT_CODES)
    .action(lazyAction(cli, async () => (await import('./resume.ts')).resumeCommand));
}
