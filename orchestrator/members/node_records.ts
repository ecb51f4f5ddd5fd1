/** The nodes of a cluster as `run.json` lists them. */

import { relative } from 'node:path';
import type { SystemManifest } from '../../api/system.ts';
import { NODE_GROUP } from '../model/groups.ts';
import type { NodeRecord } from '../model/members.ts';
import type { Cluster } from './types.ts';

/** @param before the records so far, which say how each node is scraped */
export function nodeRecords(
  { nodes, scrapeTargets, scrapedContainers }: Cluster,
  { metrics }: SystemManifest,
  runDirectory: string,
  before: readonly NodeRecord[],
): NodeRecord[] {
  // The team's collector may scrape a node in place of the run.
  const isListed = ({ index }: { index: number }) =>
    scrapedContainers !== undefined || (scrapeTargets?.some(({ labels }) => labels.node === String(index)) ?? true);
  const hasPage = (node: { index: number }) =>
    (metrics !== undefined && isListed(node)) || before[node.index]?.target !== undefined;
  return nodes.map((node) => ({
    index: node.index,
    url: node.url,
    ports: node.place.ports,
    group: node.group === NODE_GROUP ? undefined : node.group,
    pid: node.pid,
    isOutside: node.isOutside || undefined,
    log: node.logFile === undefined ? undefined : relative(runDirectory, node.logFile),
    scraped: hasPage(node) ? before[node.index]?.scraped : false,
    target: before[node.index]?.target,
    lastingLabels: before[node.index]?.lastingLabels,
  }));
}
