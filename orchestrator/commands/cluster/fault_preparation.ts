/** What a cluster has to be started with, so that faults can be injected later: `up --links`, `up --faults`. */

import { join } from 'node:path';
import type { SystemManifest } from '../../../kit/system.ts';
import type { UpOptions } from '../../backends/processes/standing.ts';
import { GamedayError } from '../../model/error.ts';
import { hasLinks } from '../../model/links.ts';
import { reservePorts } from '../../programs/process/ports.ts';
import { startToxiproxy, type ToxiproxyApi } from '../../programs/toxiproxy.ts';
import { newFaultToken } from '../../run/faults/run_faults.ts';
import type { Context } from '../cli/context.ts';
import { obtainTools } from '../cli/obtain_tools.ts';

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
  return {
    openLinks: flags.links ? await linkOpener(context) : undefined,
    faultToken: flags.faults ? newFaultToken() : undefined,
  };
}

async function linkOpener(context: Context): Promise<NonNullable<UpOptions['openLinks']>> {
  const tools = await obtainTools(context, ['toxiproxy-server']);
  // Nodes that have to take other ports get other links; the process stays.
  let api: ToxiproxyApi | undefined;
  return async (ways, logDirectory, spawn) => {
    if (api === undefined) {
      const reserved = await reservePorts(1);
      await reserved.release();
      ({ api } = await startToxiproxy({
        binary: tools.get('toxiproxy-server')!.path,
        apiPort: reserved.ports[0]!,
        spawn,
        workingDirectory: context.root,
        logFile: join(logDirectory, 'toxiproxy.log'),
      }));
    }
    return { api: api.url, plan: await api.openLinks(ways) };
  };
}
