/** The approximate sizes of content on the wire, without encoding it. */
import type { Ballot, Certificate, Report, Vertex } from '../core/types.ts';
import { PUBLIC_KEY_BYTES, SIGNATURE_BYTES } from '../signatures/algorithm.ts';
import { ID_BYTES } from '../wire/contents.ts';

/** A signature, with room for the small fields of what is signed. */
export const SIGNED_BYTES = SIGNATURE_BYTES + 200;
const SIGNER_BYTES = 2;

export function bytesOfVertex({ transactions }: Vertex): number {
  return transactions.reduce(
    (sum, { payload }) => sum + SIGNED_BYTES + PUBLIC_KEY_BYTES + payload.length,
    SIGNED_BYTES,
  );
}

export function bytesOfReport({ tips, loose, signers = [] }: Report): number {
  return SIGNED_BYTES + SIGNER_BYTES * signers.length + (ID_BYTES + 1) * (tips.length + loose.length);
}

export function bytesOfBallot({ signers = [] }: Ballot): number {
  return SIGNED_BYTES + SIGNER_BYTES * signers.length;
}

export function bytesOfCertificate({ checkpoint, ballots }: Certificate): number {
  return ballots.reduce((sum, ballot) => sum + bytesOfBallot(ballot), ID_BYTES * checkpoint.reports.length);
}
