import type { ViewerHost } from '../../run/index.ts';
import { type Context, note, print } from '../cli/context.ts';
import { obtainOptionalTools } from '../cli/obtain_tools.ts';

/** Connects the viewer of `open` and `run --observe` to the terminal. */
export function viewerHost(context: Context): ViewerHost {
  return {
    root: context.root,
    data: context.directories.data,
    signal: context.signals.signal,
    print: (text) => print(context, text),
    note: (text) => note(context, text),
    obtainGrafana: async () => (await obtainOptionalTools(context, ['grafana'])).get('grafana'),
  };
}
