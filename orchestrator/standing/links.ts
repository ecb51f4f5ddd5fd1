/** The proxies between the nodes of a standing cluster. */

import { startToxiproxy, type ToxiproxyApi } from '../programs/toxiproxy.ts';
import type { UpOptions } from './clusters.ts';

/** @param binary the path of `toxiproxy-server` */
export function linkOpener(binary: string): UpOptions['openLinks'] {
  // If the nodes are retried on other ports, they get new links from the same Toxiproxy process.
  let api: ToxiproxyApi | undefined;
  return async (ways, logDirectory, spawn) => {
    api ??= (await startToxiproxy(binary, logDirectory, spawn)).api;
    return { api: api.url, plan: await api.openLinks(ways) };
  };
}
