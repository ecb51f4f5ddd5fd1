/** Runs the commands of a runbook one after the other, and judges what they show. */
import { appendFileSync } from 'node:fs';
import { mkdir, mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { messageOf } from '../../../basics/message_of.ts';
import { tidyAway } from '../../files/housekeeping.ts';
import { assignments, expanded, usedIn, type Variables } from '../../model/runbook_variables.ts';
import { missingLines } from './expectations.ts';
import type { StepResult } from './result.ts';
import { runInShell, type ShellOptions, type ShellResult } from './shell.ts';
import type { Command } from './steps.ts';

export interface CommandsOptions extends Pick<ShellOptions, 'variables' | 'registry' | 'signal'> {
  /** The file that gets the commands with their output. */
  readonly transcript: string;
  /** Says why the alert's cause is over, or returns undefined while it lasts. */
  readonly whyTooLate: () => string | undefined;
  readonly timeoutMs?: number;
}

const COMMAND_MS = 15_000;
/** Matches errors of bash that do not reach the exit code because of a pipeline or `||`. */
const NOT_RUN = /^bash: .*: (command not found|unbound variable)$/m;
const QUOTED_MAX = { lines: 4, characters: 300 };

/** The commands share an empty working directory, which is removed afterwards. */
export async function runCommands(commands: readonly Command[], options: CommandsOptions): Promise<StepResult[]> {
  const scratch = await mkdtemp(join(tmpdir(), 'gameday-runbook-'));
  const shell = {
    ...options,
    timeoutMs: options.timeoutMs ?? COMMAND_MS,
    workingDirectory: join(scratch, 'work'),
    outputFile: join(scratch, 'output'),
  };
  try {
    await mkdir(shell.workingDirectory);
    const used = usedIn(commands.map(({ text }) => text).join('\n'), options.variables);
    appendFileSync(options.transcript, [...assignments(used), ''].join('\n'));
    const results: StepResult[] = [];
    for (const command of commands) results.push({ text: command.text, ...(await tryCommand(command, shell)) });
    return results;
  } finally {
    tidyAway(scratch);
  }
}

async function tryCommand(
  command: Command,
  options: CommandsOptions & ShellOptions,
): Promise<Omit<StepResult, 'text'>> {
  const { variables, signal, transcript } = options;
  const used = usedIn([command.text, ...command.shows].join('\n'), variables);
  const unknown = Object.keys(used).find((name) => used[name] === undefined);
  if (unknown !== undefined) return { result: 'not run', reason: `this cluster has no $${unknown}` };
  if (signal.aborted) return { result: 'not run', reason: 'the drill was interrupted' };
  const ended = await runInShell(command.text, options).catch(
    (error): ShellResult => ({ output: '', failure: `could not be run: ${messageOf(error)}` }),
  );
  appendFileSync(transcript, `\n$ ${command.text}\n${ended.output}${ended.failure ? `(${ended.failure})\n` : ''}`);
  if (signal.aborted) return { result: 'not run', reason: 'the drill was interrupted' };
  const mistake = findMismatch(command, ended, variables);
  if (mistake === undefined) return { result: 'pass' };
  const tooLate = options.whyTooLate();
  if (tooLate === undefined) return { result: 'fail', reason: mistake };
  return { result: 'inconclusive', reason: `${mistake}. But ${tooLate}` };
}

function findMismatch({ shows }: Command, { output, failure }: ShellResult, variables: Variables): string | undefined {
  if (failure !== undefined) return `${failure}, and printed ${quoted(output)}`;
  const [complaint] = NOT_RUN.exec(output) ?? [];
  if (complaint !== undefined) return `ran only partly: ${quoted(complaint)}`;
  const expected = shows.map((line) => expanded(line, variables));
  const [missing] = missingLines(expected, output);
  if (missing === undefined) return undefined;
  return `should show \`${missing}\`, but printed ${quoted(output)}`;
}

function quoted(output: string): string {
  const lines = output.split('\n').filter((line) => line.trim() !== '');
  if (lines.length === 0) return 'nothing';
  const beginning = lines.slice(0, QUOTED_MAX.lines).join(' ⏎ ');
  const isCut = lines.length > QUOTED_MAX.lines || beginning.length > QUOTED_MAX.characters;
  return `\`${beginning.slice(0, QUOTED_MAX.characters)}\`${isCut ? ' and more' : ''}`;
}
