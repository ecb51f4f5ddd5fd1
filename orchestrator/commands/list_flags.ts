/** The flags and help of `list`. */
import { type Command, Option } from 'commander';
import type { Cli } from './cli/cli.ts';
import { AS_JSON, withSystem } from './cli/flags.ts';
import type { ListFlags } from './list.ts';

export function declareList(command: Command, cli: Cli): void {
  withSystem(command)
    .addOption(new Option('--drills', 'List the drills of alerts, too; --json always has them').conflicts('runs'))
    .option('--runs', 'List runs: when, how long, and what came out', false)
    .option('--json', AS_JSON, false)
    .action((flags: ListFlags) =>
      cli.run(async (context) => {
        if (flags.runs) return (await import('./runs/list.ts')).listRunsCommand(context, flags);
        return (await import('./list.ts')).listScenariosCommand(context, flags);
      }),
    );
}
