/** Prepares the proxies of `up --links` and the token of `up --faults`, so that faults can be injected later. */

import { join } from 'node:path';
import type { SystemManifest } from '../../../api/system.ts';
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
  // If the nodes are retried on other ports, they get new links from the same Toxiproxy process.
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
