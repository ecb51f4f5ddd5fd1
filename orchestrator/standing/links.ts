/** The proxies between the nodes of a standing cluster. */

import { join } from 'node:path';
import { startToxiproxy, type ToxiproxyApi } from '../programs/toxiproxy.ts';
import type { UpOptions } from './clusters.ts';

/** @param binary the path of `toxiproxy-server` */
export function linkOpener(binary: string, workingDirectory: string): UpOptions['openLinks'] {
  // If the nodes are retried on other ports, they get new links from the same Toxiproxy process.
  let api: ToxiproxyApi | undefined;
  return async (ways, logDirectory, spawn) => {
    if (api === undefined) {
      ({ api } = await startToxiproxy({
        binary,
        spawn,
        workingDirectory,
        logFile: join(logDirectory, 'toxiproxy.log'),
      }));
    }
    return { api: api.url, plan: await api.openLinks(ways) };
  };
}
