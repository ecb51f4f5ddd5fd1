/** `list`: shows the scenarios, or with `--runs` the stored runs. */

import type { Command } from 'commander';
import { EXIT, type ExitCode } from '../model/exit_code.ts';
import { type Context, print, printJson } from './cli/context.ts';
import { AS_JSON, type Done, withSystem } from './cli/flags.ts';
import { contextOf, type SystemFlags } from './cli/system_choice.ts';
import { columns } from './cli/terminal.ts';
import { listRunsCommand } from './runs/list.ts';

interface ListFlags extends SystemFlags {
  readonly runs: boolean;
  readonly json: boolean;
}

export function addListCommand(program: Command, context: Context, done: Done): void {
  withSystem(program.command('list'))
    .description('List scenarios, or with --runs what was run')
    .option('--runs', 'List runs: when, how long, and what came out', false)
    .option('--json', AS_JSON, false)
    .action(async (flags: ListFlags) =>
      done(await (flags.runs ? listRunsCommand : listScenariosCommand)(context, flags)),
    );
}

async function listScenariosCommand(command: Context, flags: ListFlags): Promise<ExitCode> {
  const context = await contextOf(command, flags);
  const entries = context.catalogue.list();
  if (flags.json) printJson(context, { scenarios: entries });
  else {
    const rows = [['scenario', 'id', 'title'], ...entries.map(({ name, id, title }) => [name, id, title])];
    const { outColors } = context.terminal;
    print(
      context,
      columns(rows, (cell, _column, row) => (row === 0 ? outColors.dim(cell) : cell)),
    );
  }
  return EXIT.pass;
}
