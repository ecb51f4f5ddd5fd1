/** What all kinds of statements have in common. */
import type { Ballot, Height, Id, NodeIndex, Report, Statement } from './types.ts';

/** Whether a node has to know a statement again after a start: its own ones, proposals, and the `notarize` ballots on which others rest. */
export function concerns(index: NodeIndex, statement: Statement): boolean {
  const isBasis = statement.type === 'ballot' && statement.ballot.kind === 'notarize';
  return isBasis || statement.type === 'proposal' || authorsOf(statement).includes(index);
}

/** The nodes that it binds. */
export function signersOf(signed: Report | Ballot): readonly NodeIndex[] {
  return signed.signers ?? ['voter' in signed ? signed.voter : signed.reporter];
}

export function authorsOf(statement: Statement): readonly NodeIndex[] {
  if (statement.type === 'report') return signersOf(statement.report);
  return statement.type === 'ballot' ? signersOf(statement.ballot) : [authorOf(statement)];
}

/** Those that carry a signature. */
export type SignedStatement = Exclude<Statement, { type: 'preference' }>;

/** The signature of what its author has still to sign. */
export const UNSIGNED = new Uint8Array(0);

/** Its signature is empty until its author has signed it. */
export function contentOf(statement: SignedStatement): { readonly id: Id; readonly signature: Uint8Array } {
  switch (statement.type) {
    case 'vertex':
      return statement.vertex;
    case 'report':
      return statement.report;
    case 'proposal':
      return statement.proposal;
    case 'ballot':
      return statement.ballot;
  }
}

/** A preference has that of its transaction. */
export function idOf(statement: Statement): Id {
  return statement.type === 'preference' ? statement.preference.transaction : contentOf(statement).id;
}

/** Preferences never are. */
export function isSigned(statement: Statement): boolean {
  return statement.type !== 'preference' && contentOf(statement).signature.length > 0;
}

export function withSignature(statement: SignedStatement, signature: Uint8Array): SignedStatement {
  switch (statement.type) {
    case 'vertex':
      return { type: 'vertex', vertex: { ...statement.vertex, signature } };
    case 'report':
      return { type: 'report', report: { ...statement.report, signature } };
    case 'proposal':
      return { type: 'proposal', proposal: { ...statement.proposal, signature } };
    case 'ballot':
      return { type: 'ballot', ballot: { ...statement.ballot, signature } };
  }
}

/** The node whose key signs it. */
export function authorOf(statement: Statement): NodeIndex {
  switch (statement.type) {
    case 'preference':
      return statement.preference.node;
    case 'vertex':
      return statement.vertex.issuer;
    case 'report':
      return statement.report.reporter;
    case 'proposal':
      return statement.proposal.leader;
    case 'ballot':
      return statement.ballot.voter;
  }
}

/** Of the checkpoint that it is about; of a vertex the one that its issuer knew. */
export function heightOf(statement: Statement): Height {
  switch (statement.type) {
    case 'preference':
      return statement.preference.height;
    case 'vertex':
      return statement.vertex.height;
    case 'report':
      return statement.report.height;
    case 'proposal':
      return statement.proposal.checkpoint.height;
    case 'ballot':
      return statement.ballot.height;
  }
}
