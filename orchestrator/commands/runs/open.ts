import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { serveRun, Viewer } from '../../run/index.ts';
import type { Context } from '../cli/context.ts';
import { viewerHost, withRun } from './stored_run.ts';

export async function openCommand(
  context: Context,
  word: string | undefined,
  flags: { readonly port?: number },
): Promise<ExitCode> {
  return withRun(context, word, async (input) => {
    const host = viewerHost(context);
    await using viewer = await Viewer.start(host, 'open');
    await serveRun(host, input, viewer, flags.port);
    return EXIT.pass;
  });
}
