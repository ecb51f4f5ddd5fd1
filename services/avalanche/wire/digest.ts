import { hash } from 'node:crypto';
import { BinaryWriter } from '../../../basics/binary.ts';
import type { Digest, Id, NodeIndex, Transaction } from '../core/types.ts';
import {
  writeBallotContent,
  writeCheckpointContent,
  writeId,
  writeIds,
  writeNodes,
  writeReportContent,
  writeTransactionTerms,
} from './contents.ts';

/**
 * Ids are SHA-256 of a name for the kind of thing and its content, so that no bytes are the content of two kinds. What a thing contains
 * counts by its id.
 */
export const digest: Digest = {
  vertex: ({ issuer, height, parents, transactions }) =>
    digestOf('vertex', (w) => {
      w.varint(issuer);
      w.varint(height);
      writeIds(w, parents);
      w.varint(transactions.length);
      // Their signatures count, too: no second vertex of this id exists that is refused for one of them.
      for (const { id, signature } of transactions) {
        writeId(w, id);
        w.bytes(signature);
      }
    }),
  report: (content) => digestOf('report', (w) => writeReportContent(w, content), content.signers),
  checkpoint: (content) => digestOf('checkpoint', (w) => writeCheckpointContent(w, content)),
  proposal: ({ leader, view, checkpoint }) =>
    digestOf('proposal', (w) => {
      w.varint(leader);
      w.varint(view);
      writeId(w, checkpoint.id);
    }),
  ballot: (content) => digestOf('ballot', (w) => writeBallotContent(w, content), content.signers),
};

export function accountOf(publicKey: Uint8Array): Id {
  return digestOf('account', (w) => w.bytes(publicKey));
}

/** For callers that have computed the account already: that takes longer than all the rest. */
export function transactionIdOf(account: Id, content: Pick<Transaction, 'sequences' | 'payload'>): Id {
  return digestOf('transaction', (w) => {
    writeId(w, account);
    writeTransactionTerms(w, content);
  });
}

/** Used again for each id: a new buffer would cost more than the hash. */
const writer = new BinaryWriter();

/** @param write must not compute an id itself */
function digestOf(kind: string, write: (w: BinaryWriter) => void, signers?: readonly NodeIndex[]): Id {
  writer.clear();
  writer.text(`gameday.avalanche.${kind}`);
  write(writer);
  // Each content shows where it ends, so these cannot be taken for a part of it.
  if (signers !== undefined) writeNodes(writer, signers);
  return hash('sha256', writer.view(), 'hex');
}
