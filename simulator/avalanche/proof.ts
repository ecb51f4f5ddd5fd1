import type { Electorate } from '../../services/avalanche/core/agreement.ts';
import { signersOf } from '../../services/avalanche/core/statements.ts';
import type { Evidence } from '../../services/avalanche/core/types.ts';

/** Whether no honest node signs both; of certificates, whether both are valid. */
export function isProof(evidence: Evidence, electorate: Electorate): boolean {
  switch (evidence.type) {
    case 'certificates': {
      const [{ checkpoint: a }, { checkpoint: b }] = evidence.pair;
      return a.height === b.height && a.id !== b.id && evidence.pair.every((each) => electorate.isCertified(each));
    }
    case 'reports': {
      const [a, b] = evidence.pair;
      return (
        a.height === b.height &&
        a.id !== b.id &&
        evidence.pair.every((each) => signersOf(each).includes(evidence.culprit))
      );
    }
    case 'proposals': {
      const [a, b] = evidence.pair;
      const isOnePlace = a.checkpoint.height === b.checkpoint.height && a.view === b.view;
      return isOnePlace && a.id !== b.id && a.leader === b.leader && a.leader === evidence.culprit;
    }
    case 'ballots': {
      const [a, b] = evidence.pair;
      const isOnePlace = a.height === b.height && a.view === b.view;
      const kinds = new Set([a.kind, b.kind]);
      const isBoth = kinds.size === 1 ? a.checkpoint !== b.checkpoint : !kinds.has('notarize');
      return isOnePlace && isBoth && evidence.pair.every((each) => signersOf(each).includes(evidence.culprit));
    }
  }
}
