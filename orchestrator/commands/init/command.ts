/** `init`: describes a user's system to Gameday. */
import { join } from 'node:path';
import { createHome, type InitOptions, type Summary, type WhileRunning } from '../../init/index.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { columns } from '../../print/columns.ts';
import { type Context, commandOn, MANIFEST, pathWord, print } from '../cli/context.ts';
import { withProgress } from '../cli/obtain_tools.ts';

export async function initCommand(context: Context, word: string, flags: InitOptions): Promise<ExitCode> {
  const { workingDirectory, systems, terminal } = context;
  // Most forms of the command start nothing, and need not load the engine.
  const trial: WhileRunning = async (file, work) => (await import('./trial.ts')).whileRunning(context, file, work);
  const surroundings = { workingDirectory, takenNames: systems.names() };
  const home = await withProgress(context, (obtaining) =>
    createHome({ ...surroundings, obtaining }, word, flags, flags.trial === false ? undefined : trial),
  );
  const { green, bold } = terminal.outColors;
  print(context, `${green('✔')} ${home.name}: created in ${pathWord(context, home.directory)}`);
  for (const path of home.paths) print(context, `  ${path}`);
  if (home.summary !== undefined) print(context, `\n${summaryText(home.summary)}`);
  print(context, `\n${bold('Next')}`);
  if (home.preparation !== undefined) print(context, `  ${home.preparation}`);
  for (const next of home.commands) print(context, `  ${commandOn(context, next, join(home.directory, MANIFEST))}`);
  return EXIT.pass;
}

export function summaryText({ rows, notes }: Summary): string {
  const table = columns(rows.map(([label, text]) => [`  ${label}`, text]));
  return [table, notes.join('\n')].filter((block) => block !== '').join('\n\n');
}
