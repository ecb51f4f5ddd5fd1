/** Runs `history check` without the other commands, which take longer to load than a hundred histories to check. */
import { Command, CommanderError } from 'commander';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { createTerminal } from '../cli/terminal.ts';
import { checkCommand } from './check.ts';
import { type CheckFlags, withCheckFlags } from './check_flags.ts';

/**
 * @param words those after `history check`
 * @returns undefined if they ask for help, or have a mistake: the whole program answers those
 */
export async function checkAlone(words: readonly string[]): Promise<ExitCode | undefined> {
  const command = withCheckFlags(new Command().helpOption(false).exitOverride());
  try {
    command.configureOutput({ writeErr: () => {} }).parse(words, { from: 'user' });
  } catch (error) {
    if (error instanceof CommanderError) return undefined;
    throw error;
  }
  // A reader that goes away, such as `head`, loses lines and nothing else.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => {});
  const terminal = createTerminal(process.stdout, process.stderr, process.env);
  const flags = command.opts<CheckFlags>();
  try {
    return await checkCommand({ terminal, workingDirectory: process.cwd() }, command.args, flags);
  } catch (error) {
    // Node's own exit code for an error would say that the history is not valid.
    const { describeError, errorDocument } = await import('../cli/error_document.ts');
    terminal.stderr.write(`${describeError(error, false)}\n`);
    if (flags.json) terminal.stdout.write(`${JSON.stringify(errorDocument(error, EXIT.couldNotRun), null, 2)}\n`);
    return EXIT.couldNotRun;
  }
}
