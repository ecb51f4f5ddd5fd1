/** Prints a result on the command's terminal. */

import { messageOf } from '../../../basics/message_of.ts';
import { pathFrom } from '../../model/shell_word.ts';
import type { ResultDocument, Step } from '../../print/document.ts';
import { printTerminal, type Screen } from '../../print/terminal.ts';
import { writeOverview } from '../../report/index.ts';
import { type Context, note, withProgramNames } from './context.ts';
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

/** Writes the page of a command with several runs, and returns the step that names it. A failure does not cost the verdict. */
export async function overviewSteps(context: Context, result: ResultDocument): Promise<Step[]> {
  try {
    const page = await writeOverview(context.directories.ofCommand(), result);
    return page === undefined ? [] : [reportStep(context, page)];
  } catch (error) {
    note(context, `could not write the page of all runs: ${messageOf(error)}`);
    return [];
  }
}
