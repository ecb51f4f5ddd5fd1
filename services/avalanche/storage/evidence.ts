import { hash } from 'node:crypto';
import type { Evidence, Height } from '../core/types.ts';
import { heightKey } from './keys.ts';

/** The key under which evidence is stored. The same evidence has the same key at every process. */
export function evidenceKey(evidence: Evidence, bytes: Uint8Array): Uint8Array {
  return heightKey('evidence', heightOfEvidence(evidence), hash('sha256', bytes, 'hex'));
}

/** The height of the checkpoint that the evidence is about. */
function heightOfEvidence(evidence: Evidence): Height {
  switch (evidence.type) {
    case 'ballots':
    case 'reports':
      return evidence.pair[0].height;
    case 'proposals':
    case 'certificates':
      return evidence.pair[0].checkpoint.height;
  }
}
