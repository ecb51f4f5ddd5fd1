import type { Command } from 'commander';
import { integerFrom } from '../../backends/flag_values.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { findGrafana } from '../../report/grafana.ts';
import { openSeries } from '../../run/stages.ts';
import { type Context, note, print } from '../cli/context.ts';
import { type Done, RUN } from '../cli/flags.ts';
import { withRun } from './stored_run.ts';

export function addOpenCommand(program: Command, context: Context, done: Done): void {
  program
    .command('open')
    .description("Serve a run's report and metrics until Ctrl-C")
    .argument('[run]', RUN)
    .option('--port <port>', 'Port of the report (default: any free port)', integerFrom(1, 65_535))
    .action(async (run: string | undefined, flags: { port?: number }) => done(await openCommand(context, run, flags)));
}

async function openCommand(
  context: Context,
  word: string | undefined,
  flags: { readonly port?: number },
): Promise<ExitCode> {
  return withRun(context, word, async (input) => {
    // Imported late, because the web server takes a tenth of a second to load.
    const { openRun } = await import('../../report/open.ts');
    const opened = await openRun(input.directory.path, {
      signal: input.signal,
      grafana: findGrafana(process.env),
      openData: () => openSeries(input),
      port: flags.port,
    });
    for (const line of opened.lines) print(context, line);
    note(context, 'Press Ctrl-C to stop.');
    if (!input.signal.aborted)
      await new Promise((resolve) => input.signal.addEventListener('abort', resolve, { once: true }));
    await opened.close();
    return EXIT.pass;
  });
}
