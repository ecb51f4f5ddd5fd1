/** The flags and help of `list`. */
import { type Command, Option } from 'commander';
import { GamedayError } from '../model/error.ts';
import { AS_JSON, type Cli, withSystem } from './cli/flags.ts';
import type { ListFlags } from './list.ts';

export function declareList(command: Command, cli: Cli): void {
  withSystem(command)
    .argument('[system]', 'List only this system: its name, or the path of its manifest')
    .addOption(new Option('--drills', 'Also list alert drills; --json always includes them').conflicts('runs'))
    .option('--runs', 'List past runs with their verdicts and main figures', false)
    .option('--json', AS_JSON, false)
    .action((system: string | undefined, given: ListFlags) =>
      cli.run(async (context) => {
        if (system !== undefined && given.system !== undefined && system !== given.system)
          throw new GamedayError('USAGE', `name one system, not both ${system} and --system ${given.system}`);
        const flags = { ...given, system: system ?? given.system };
        if (flags.runs) return (await import('./runs/list.ts')).listRunsCommand(context, flags);
        return (await import('./list.ts')).listScenariosCommand(context, flags);
      }),
    );
}
