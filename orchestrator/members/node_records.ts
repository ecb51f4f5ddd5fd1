/** The nodes of a cluster as `run.json` lists them. */

import { relative } from 'node:path';
import type { SystemManifest } from '../../api/system.ts';
import { NODE_GROUP } from '../model/groups.ts';
import type { NodeRecord } from '../model/members.ts';
import type { Cluster } from './types.ts';

/** @param before the records so far, which say how each node is scraped */
export function nodeRecords(
  { nodes }: Cluster,
  { metrics }: SystemManifest,
  runDirectory: string,
  before: readonly NodeRecord[],
): NodeRecord[] {
  return nodes.map((node) => ({
    index: node.index,
    url: node.url,
    ports: node.place.ports,
    group: node.group === NODE_GROUP ? undefined : node.group,
    pid: node.pid,
    isOutside: node.isOutside || undefined,
    log: node.logFile === undefined ? undefined : relative(runDirectory, node.logFile),
    scraped: metrics === undefined && before[node.index]?.target === undefined ? false : before[node.index]?.scraped,
    target: before[node.index]?.target,
  }));
}
