import { Prng } from '../../../../basics/prng.ts';
import type { Archive } from '../../../../simulator/avalanche/archive.ts';
import { simulatedDigest } from '../../../../simulator/avalanche/digest.ts';
import { Consensus } from '../../core/consensus.ts';
import { replay } from '../../core/replay.ts';
import type { ConsensusConfig, Restored } from '../../core/types.ts';

/**
 * Restores a node after a crash to the last checkpoint that it had finalized, even if the snapshot on its disk is
 * older. The product's processes do the same (`services/avalanche/host/recovery.ts`).
 */
export function recover(archive: Archive, config: ConsensusConfig): Restored | null {
  const restored = archive.restore();
  if (restored === null) return null;
  // As in the product, the core that replays speaks for one node only.
  const { nodes: _, ...alone } = config;
  const node = new Consensus(alone, simulatedDigest, new Prng(0), { ...restored, statements: [] });
  for (;;) {
    const certificates = archive.certificates(node.height + 1);
    if (certificates.length === 0)
      return {
        ...restored,
        chain: node.snapshot(),
        certificates: archive.certificates(Math.max(1, node.height - config.limits.recentHeights + 1)),
      };
    const steps = replay(node, certificates, 2 * config.repeatTicks);
    for (let step = steps.next(); !step.done;) step = steps.next(archive.find(step.value));
  }
}
