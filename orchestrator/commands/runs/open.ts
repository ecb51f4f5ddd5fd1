import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import type { Context } from '../cli/context.ts';
import { serveRun } from '../observe/finished_run.ts';
import { Viewer } from '../observe/viewer.ts';
import { withRun } from './stored_run.ts';

export async function openCommand(
  context: Context,
  word: string | undefined,
  flags: { readonly port?: number },
): Promise<ExitCode> {
  return withRun(context, word, async (input) => {
    await using viewer = await Viewer.start(context, 'open');
    await serveRun(context, input, viewer, flags.port);
    return EXIT.pass;
  });
}
