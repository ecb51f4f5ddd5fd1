/** `list`: shows the scenarios. */

import { EXIT, type ExitCode } from '../model/exit_code.ts';
import { type Context, print, printJson } from './cli/context.ts';
import { contextOf, type SystemFlags } from './cli/system_choice.ts';
import { columns } from './cli/terminal.ts';

export interface ScenarioFlags extends SystemFlags {
  readonly json: boolean;
}

export async function listCommand(command: Context, flags: ScenarioFlags): Promise<ExitCode> {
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
