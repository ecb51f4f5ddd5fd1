import { Prng } from '../../basics/prng.ts';
import { Consensus } from '../../services/avalanche/core/consensus.ts';
import { replay } from '../../services/avalanche/core/replay.ts';
import type { ConsensusConfig, Restored } from '../../services/avalanche/core/types.ts';
import type { Archive } from './archive.ts';
import { simulatedDigest } from './digest.ts';
import type { AvalancheVariation } from './types.ts';

/**
 * Restores a node after a crash to the last checkpoint that it had finalized, even if the snapshot on its disk is
 * older. The product's processes do the same (`services/avalanche/host/recovery.ts`).
 */
export function recover(
  archive: Archive,
  config: ConsensusConfig,
  { rules }: AvalancheVariation = {},
): Restored | null {
  const restored = archive.restore();
  if (restored === null) return null;
  // As in the product, the core that replays speaks for one node only.
  const { nodes: _, ...alone } = config;
  const node = new Consensus(alone, simulatedDigest, new Prng(0), { ...restored, statements: [] }, rules);
  for (;;) {
    const certificates = archive.certificates(node.height + 1);
    if (certificates.length === 0)
      return {
        ...restored,
        chain: node.snapshot(),
        certificates: archive.certificates(Math.max(1, node.height - config.limits.recentHeights + 1)),
      };
    const steps = replay(node, certificates, 2 * config.repeatTicks);
    for (let step = steps.next(); !step.done; ) step = steps.next(archive.find(step.value));
  }
}
