/** All faults, as far as this machine and this cluster support them. */
import type { SystemManifest } from '../../../kit/system.ts';
import { hasLinks } from '../../model/links.ts';
import { stopTimeoutMs } from '../../model/stop_timeout.ts';
import { disconnection } from './disconnection.ts';
import { type LinkOptions, linkFaults } from './links.ts';
import { type Silencers, silence } from './monitoring.ts';
import { type NetemOptions, netemAvailable, packetLoss } from './netem.ts';
import { NodeFaultDesk, nodeFaults } from './node_faults.ts';
import { operate } from './operations.ts';
import { processFaults } from './process.ts';
import type { Faults } from './types.ts';

export interface FaultsOptions {
  readonly manifest: SystemManifest;
  /** Undefined when the nodes dial each other directly. */
  readonly links?: LinkOptions;
  readonly netem?: NetemOptions;
  /** Whether the nodes have `disconnect`: then no proxies are needed to cut them off. */
  readonly canDisconnect?: boolean;
  /** Undefined where nothing observes. */
  readonly silencers?: Silencers;
  /** Whether the nodes were started with a token for their fault endpoints. */
  readonly nodesObey: boolean;
  /** A desk that knows what earlier commands told the nodes. */
  readonly desk?: NodeFaultDesk;
  /** What to do when links or nodes were not prepared for faults. */
  readonly remedy: { readonly links: string; readonly nodes: string };
}

export function createFaults({
  manifest,
  links,
  netem,
  canDisconnect = false,
  silencers,
  nodesObey,
  remedy,
  desk = new NodeFaultDesk(),
}: FaultsOptions): Faults {
  const { name } = manifest;
  return {
    ...processFaults(desk, stopTimeoutMs(manifest)),
    operate,
    silence: silence(silencers),
    ...linkFaults(links, hasLinks(manifest) ? remedy.links : `${name} does not support proxies between its nodes`),
    ...(canDisconnect ? { partition: disconnection } : {}),
    packet_loss: packetLoss(netem, () =>
      manifest.links ? netemAvailable() : `the manifest of ${name} has no \`links\``,
    ),
    ...nodeFaults({
      desk,
      available: (kind) => {
        if (!manifest.nodeFaults?.kinds.includes(kind)) return `${name} does not support it`;
        if (kind === 'flipped_bit' && manifest.rejoin === undefined)
          return `${name} cannot replace a damaged node: its manifest has no \`rejoin\``;
        return nodesObey ? true : remedy.nodes;
      },
    }),
  };
}
