/** Prints the result of a comparison of states. */

import { printableLine } from '../../../basics/printable.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { headedColumns } from '../../print/columns.ts';
import type { Verification } from '../../standing/index.ts';
import { type Context, print, printJson } from '../cli/context.ts';

/** @returns the exit code for the result */
export function printVerification(
  context: Context,
  verification: Verification,
  flags: { readonly json: boolean },
): ExitCode {
  if (flags.json) printJson(context, verification);
  else {
    print(context, verificationTable(context, verification));
    print(context, `\n${verdictLine(context, verification)}`);
  }
  return { equal: EXIT.pass, different: EXIT.fail, inconclusive: EXIT.inconclusive }[verification.result];
}

function verificationTable(context: Context, { nodes, index }: Verification): string {
  const { outColors } = context.terminal;
  const at = index === null ? 'state hash' : `state hash at ${index}`;
  const rows = nodes.map(({ node, url, reachable, role, applied_index, entries, state_hash }) => [
    String(node ?? '–'),
    new URL(url).host,
    reachable ? role! : 'unreachable',
    String(applied_index ?? '–'),
    String(entries ?? '–'),
    state_hash ?? '–',
  ]);
  return headedColumns(
    [['node', 'address', 'role', 'applied', 'entries', at], ...rows],
    outColors,
    (cell, column, row) => (column === 2 && !nodes[row - 1]!.reachable ? outColors.yellow(cell) : cell),
  );
}

/** Returns the conclusion as one line, coloured by the result. */
export function verdictLine(context: Context, verification: Verification): string {
  const { outColors } = context.terminal;
  const sentence = printableLine(verification.sentence);
  switch (verification.result) {
    case 'equal':
      return outColors.green(`✔ ${sentence}`);
    case 'different':
      return outColors.red(`✘ INCONSISTENT: ${sentence}`);
    case 'inconclusive':
      return outColors.yellow(`? INCONCLUSIVE: ${sentence}`);
  }
}
