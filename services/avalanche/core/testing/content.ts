import { hash64, hashToHex } from '../../../../basics/hash.ts';
import type { Digest, Id, NodeIndex, Report, Statement, Transaction, TransactionPlace, Vertex } from '../types.ts';

const EMPTY = new Uint8Array(0);
export const SIGNATURE = Uint8Array.of(1);

/** A transaction whose id says what it is. */
export function transaction(id: Id, account: Id, ...sequences: number[]): Transaction {
  return { id, account, sequences, payload: EMPTY, publicKey: EMPTY, signature: EMPTY };
}

export function vertex(id: Id, transactions: readonly Transaction[], parents: readonly Id[] = [], height = 0): Vertex {
  return { id, issuer: 0, height, parents, transactions, signature: EMPTY };
}

export function report(
  reporter: NodeIndex,
  tips: readonly Id[],
  loose: readonly TransactionPlace[] = [],
  height = 1,
): Report {
  return { id: `report of ${reporter} for ${height}`, reporter, height, tips, loose, signature: EMPTY };
}

/** A lock on all transactions of a vertex, as the archive returns it. */
export function lockOn(locked: Vertex, height = 1): Statement & { type: 'lock' } {
  const places = locked.transactions.map(({ id, account, sequences }, index) => ({
    index,
    transaction: { id, account, sequences },
  }));
  return {
    type: 'lock',
    lock: { height, vertex: { id: locked.id, issuer: locked.issuer, height: locked.height }, places },
  };
}

/** Ids that are short, and not secure. */
export const digest: Digest = {
  vertex: (content) => idOf('vertex', { ...content, transactions: content.transactions.map(({ id }) => id) }),
  report: (content) => idOf('report', content),
  checkpoint: (content) => idOf('checkpoint', content),
  proposal: ({ leader, view, checkpoint }) => idOf('proposal', { leader, view, checkpoint: checkpoint.id }),
  ballot: (content) => idOf('ballot', content),
};

function idOf(kind: string, content: object): Id {
  return `${kind} ${hashToHex(hash64(JSON.stringify(content)))}`;
}
