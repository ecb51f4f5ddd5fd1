/** Prints a result on the command's terminal. */
import { pathFrom } from '../../model/shell_word.ts';
import type { ResultDocument, Step } from '../../print/document.ts';
import { printTerminal, type Screen } from '../../print/terminal.ts';
import { type Context, withProgramNames } from './context.ts';
import { widthOf } from './terminal.ts';

interface Flags {
  readonly json?: boolean;
}

/** With `--json` the text for people goes to stderr, so that the log of a CI job has it. */
export function printResult(context: Context, result: ResultDocument, flags: Flags = {}): void {
  const { stdout, stderr } = context.terminal;
  const text = printTerminal(result, screenOf(context, flags));
  // The error of a run may advise a command.
  (flags.json ? stderr : stdout).write(`\n${result.outcome === 'none' ? withProgramNames(context, text) : text}\n`);
}

export function screenOf({ terminal }: Context, { json }: Flags = {}): Screen {
  return json
    ? { width: widthOf(terminal.stderr), colors: terminal.errColors }
    : { width: widthOf(terminal.stdout), colors: terminal.outColors };
}

export function reportStep({ workingDirectory }: Context, page: string): Step {
  return { label: 'report', command: pathFrom(workingDirectory, page) };
}
