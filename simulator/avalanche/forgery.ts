import { ballotBy } from '../../services/avalanche/core/statements.ts';
import { simulatedDigest } from './digest.ts';
import type { Adversary, Letter } from './types.ts';

/** A hostile adversary follows each proposal with a certificate for it that has only its own ballot. */
export function forgedCertificate(
  adversary: Adversary | null,
  letter: Letter,
  processOf: readonly number[],
): Letter | null {
  if (adversary?.checkpoints !== 'hostile' || adversary.nodes.length === 0) return null;
  if (letter.type !== 'statement' || letter.statement.type !== 'proposal') return null;
  const { view, checkpoint } = letter.statement.proposal;
  const content = { kind: 'finalize', height: checkpoint.height, view, checkpoint: checkpoint.id } as const;
  const { ballot } = ballotBy(adversary.nodes, content, simulatedDigest);
  return {
    sender: processOf[adversary.nodes[0]!]!,
    type: 'certificates',
    certificates: [{ checkpoint, ballots: [ballot] }],
  };
}
