import type { Height, Id, Transaction, TransactionPlace } from './types.ts';

/** A transaction that is not final yet, as one node sees it. */
export interface Candidate {
  readonly transaction: Transaction;
  /** The place by which polls refer to the transaction: in the first vertex of the greatest height that holds it. */
  place: (TransactionPlace & { readonly height: Height }) | null;
  /** Whether a poll of this node has had the votes for each tier. */
  isAccepted: boolean;
  isConfirmed: boolean;
  /** False once a checkpoint has decided the transaction, or made its vertices void. */
  isOpen: boolean;
}

/** The undecided transactions by id, in order of arrival. */
export class Candidates extends Map<Id, Candidate> {
  add(transaction: Transaction): Candidate {
    const candidate = { transaction, place: null, isAccepted: false, isConfirmed: false, isOpen: true };
    this.set(transaction.id, candidate);
    return candidate;
  }

  remove(candidate: Candidate): void {
    candidate.isOpen = false;
    this.delete(candidate.transaction.id);
  }
}
