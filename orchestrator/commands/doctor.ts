/** `doctor`: checks this machine's tools, disk, ports and limits. */

import { EXIT, type ExitCode } from '../model/exit_code.ts';
import { columns } from '../print/columns.ts';
import { examineMachine, type MachineFinding } from '../run/index.ts';
import { type Context, note, print, printJson } from './cli/context.ts';
import { withProgress } from './cli/obtain_tools.ts';

export async function doctorCommand(context: Context, flags: { readonly json: boolean }): Promise<ExitCode> {
  const manifests = await context.systems.manifests();
  const findings = await withProgress(context, (options) => examineMachine(context.root, manifests, options));
  if (flags.json) printJson(context, { findings });
  else print(context, table(context, findings));
  const missing = findings.filter(({ state }) => state === 'missing').map(({ subject }) => subject);
  if (missing.length > 0)
    note(
      context,
      `missing: ${missing.join(', ')}. No scenario can run without ${missing.length === 1 ? 'it' : 'them'}`,
    );
  return missing.length > 0 ? EXIT.fail : EXIT.pass;
}

function table(context: Context, findings: readonly MachineFinding[]): string {
  const { outColors } = context.terminal;
  const paint = { ok: outColors.green, note: outColors.yellow, missing: outColors.red };
  const rows = findings.map(({ subject, state, detail }) => [subject, state, detail]);
  return columns(rows, (cell, column, row) => (column === 1 ? paint[findings[row]!.state](cell) : cell));
}
