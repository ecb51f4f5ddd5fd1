import { hash64, hashToHex } from '../../basics/hash.ts';
import type { Digest, Id, Transaction } from '../../services/avalanche/core/types.ts';

function idOf(text: string): Id {
  return hashToHex(hash64(text));
}

/** Ids of 16 digits: in a simulation nobody looks for collisions. */
export const simulatedDigest: Digest = {
  vertex: ({ issuer, height, parents, transactions }) =>
    idOf(`v${issuer}/${height}/${parents}/${transactions.map(({ id }) => id)}`),
  report: ({ reporter, signers, height, tips, loose }) =>
    idOf(`r${signers ?? reporter}/${height}/${tips}/${loose.map(({ vertex, index }) => vertex + index)}`),
  checkpoint: ({ height, previous, reports }) => idOf(`c${height}/${previous}/${reports}`),
  proposal: ({ leader, view, checkpoint }) => idOf(`p${leader}/${view}/${checkpoint.id}`),
  ballot: ({ voter, signers, kind, height, view, checkpoint }) =>
    idOf(`b${signers ?? voter}/${kind}/${height}/${view}/${checkpoint}`),
};

const NOTHING = new Uint8Array(0);

/** @param payload tells transactions with the same inputs apart */
export function transactionOf(account: number, sequences: readonly number[], payload: number): Transaction {
  const id = idOf(`t${account}/${sequences}/${payload}`);
  return { id, account: `a${account}`, sequences, payload: NOTHING, publicKey: NOTHING, signature: NOTHING };
}
