/** Prepares what the flags `--links`, `--faults` and `--observe` of `up` need. */

import type { SystemManifest } from '../../../api/system.ts';
import { isSwitchedOff } from '../../../tools/locate.ts';
import type { Tools } from '../../context/options.ts';
import { newFaultToken } from '../../faults/run_faults.ts';
import { GamedayError } from '../../model/error.ts';
import { hasLinks } from '../../model/links.ts';
import { linkOpener, TRACING_TOOLS, type UpOptions } from '../../standing/index.ts';
import type { Context } from '../cli/context.ts';
import { obtainOptionalTools, obtainTools } from '../cli/obtain_tools.ts';

export async function prepareForFaults(
  context: Context,
  manifest: SystemManifest,
  flags: { readonly links: boolean; readonly faults: boolean },
): Promise<Pick<UpOptions, 'openLinks' | 'faultToken'>> {
  const { name, nodeFaults } = manifest;
  if (flags.links && !hasLinks(manifest))
    throw new GamedayError(
      'USAGE',
      `--links: ${name} does not support proxies between its nodes (its manifest has no \`links\`)`,
    );
  if (flags.faults && nodeFaults === undefined)
    throw new GamedayError(
      'USAGE',
      `--faults: the nodes of ${name} have no fault endpoints (its manifest has no \`nodeFaults\`)`,
    );
  const toxiproxy = (await obtainTools(context, flags.links ? ['toxiproxy-server'] : [])).get('toxiproxy-server');
  return {
    openLinks: toxiproxy && linkOpener(toxiproxy.path),
    faultToken: flags.faults ? newFaultToken() : undefined,
  };
}

/** Obtains Prometheus, and those of the other tools that are available. The collector and Jaeger come together or not at all. */
export async function obtainObserverTools(context: Context): Promise<Tools> {
  const needed = await obtainTools(context, ['prometheus']);
  const isTraced = !TRACING_TOOLS.some((name) => isSwitchedOff(name, { environment: process.env }));
  const others = await obtainOptionalTools(context, ['alertmanager', ...(isTraced ? TRACING_TOOLS : []), 'grafana']);
  const tools = new Map([...needed, ...others]);
  if (!TRACING_TOOLS.every((name) => tools.has(name))) for (const name of TRACING_TOOLS) tools.delete(name);
  return tools;
}
