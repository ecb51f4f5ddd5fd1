/** The nodes of a cluster as `run.json` lists them. */

import { relative } from 'node:path';
import type { SystemManifest } from '../../../api/system.ts';
import type { NodeRecord } from '../../model/index.ts';
import type { Cluster } from './types.ts';

export function nodeRecords({ nodes }: Cluster, { metrics }: SystemManifest, runDirectory: string): NodeRecord[] {
  return nodes.map((node) => ({
    index: node.index,
    url: node.url,
    ports: node.place.ports,
    pid: node.pid,
    log: node.logFile === undefined ? undefined : relative(runDirectory, node.logFile),
    scraped: metrics === undefined ? false : undefined,
  }));
}
