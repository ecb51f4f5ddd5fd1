/** The rules of Simplex for one node, written apart from the voter that is checked against them. */
import { heightOf, idOf, type SignedStatement } from '../../../services/avalanche/core/statements.ts';
import type { Ballot, Height } from '../../../services/avalanche/core/types.ts';
import { InvariantError } from '../../types.ts';
import { nameOf, QUORUM, type Subject } from './content.ts';

export function hasQuorum(heard: readonly Ballot[], subject: Subject): boolean {
  const name = nameOf(subject);
  const signed = heard.filter(({ id, signature }) => id === name && signature.length > 0);
  return new Set(signed.map(({ voter }) => voter)).size >= QUORUM;
}

/** @param height that the process has reached @throws if the quorums that it has heard do not allow the ballot */
export function checkJustified(ballot: Ballot, heard: readonly Ballot[], height: Height): void {
  const isNotarized = (view: number) => hasQuorum(heard, { ...ballot, kind: 'notarize', view });
  const isSkipped = (view: number) => hasQuorum(heard, { kind: 'skip', height, view, checkpoint: '' });
  const mayFollow = (view: number): boolean =>
    view < 0 || isNotarized(view) || (isSkipped(view) && mayFollow(view - 1));
  const isAllowed = { skip: true, notarize: mayFollow(ballot.view - 1), finalize: isNotarized(ballot.view) };
  if (ballot.height !== height || !isAllowed[ballot.kind])
    throw new InvariantError('safety', 'quorum', `no quorum allows the process to ${ballot.id}`);
}

/** @throws if a node must not sign the statement after the earlier ones */
export function checkConsistent(statement: SignedStatement, earlier: readonly SignedStatement[]): void {
  const other = earlier.find((each) => slotOf(each) === slotOf(statement) && idOf(each) !== idOf(statement));
  if (other !== undefined)
    throw new InvariantError(
      'safety',
      'evidence',
      `the process has signed both "${idOf(other)}" and "${idOf(statement)}"`,
    );
}

/** In each view a node has one proposal, one ballot to notarize, and one to skip or finalize. */
function slotOf(statement: SignedStatement): string {
  const height = heightOf(statement);
  if (statement.type === 'proposal') return `${height} ${statement.proposal.view} propose`;
  if (statement.type !== 'ballot') return idOf(statement);
  return `${height} ${statement.ballot.view} ${statement.ballot.kind === 'notarize' ? 'notarize' : 'end'}`;
}
