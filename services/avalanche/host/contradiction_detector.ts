import { heightOf } from '../core/statements.ts';
import type { Evidence, Height, Id } from '../core/types.ts';
import type { RepeatableStatement } from './repeat_filter.ts';

/** The latest pairs that were reported. */
const REPORTED_MAX = 10_000;

/** Finds contradicting statements of one signer, also when it sent each of them to another node of this process. */
export class ContradictionDetector {
  /** By height and occasion: the first statement. */
  readonly #first = new Map<Height, Map<string, RepeatableStatement>>();
  readonly #reported = new Set<string>();

  /** @param statement with a valid signature @returns the evidence, if it contradicts an earlier one */
  check(statement: RepeatableStatement): Evidence | null {
    const height = heightOf(statement);
    const occasion = occasionOf(statement);
    const ofHeight = this.#first.get(height) ?? new Map<string, RepeatableStatement>();
    this.#first.set(height, ofHeight);
    const earlier = ofHeight.get(occasion);
    if (earlier === undefined) ofHeight.set(occasion, statement);
    return earlier === undefined ? null : contradiction(earlier, statement);
  }

  /** False for a pair that was reported before: each node that sees both statements reports them. */
  isNew(evidence: Evidence): boolean {
    const name = idsOf(evidence).sort().join();
    if (this.#reported.has(name)) return false;
    this.#reported.add(name);
    if (this.#reported.size > REPORTED_MAX) this.#reported.delete(this.#reported.keys().next().value!);
    return true;
  }

  /** @param height of a checkpoint that all nodes of this process know */
  forget(height: Height): void {
    for (const each of this.#first.keys()) if (each <= height) this.#first.delete(each);
  }
}

function occasionOf(statement: RepeatableStatement): string {
  switch (statement.type) {
    case 'report':
      return `report ${statement.report.reporter}`;
    case 'proposal':
      return `proposal ${statement.proposal.leader} ${statement.proposal.view}`;
    case 'ballot':
      return `${statement.ballot.kind} ${statement.ballot.voter} ${statement.ballot.view}`;
  }
}

function contradiction(a: RepeatableStatement, b: RepeatableStatement): Evidence | null {
  if (a.type === 'report' && b.type === 'report' && a.report.id !== b.report.id)
    return { type: 'reports', culprit: a.report.reporter, pair: [a.report, b.report] };
  if (a.type === 'proposal' && b.type === 'proposal' && a.proposal.id !== b.proposal.id)
    return { type: 'proposals', culprit: a.proposal.leader, pair: [a.proposal, b.proposal] };
  if (a.type === 'ballot' && b.type === 'ballot' && a.ballot.id !== b.ballot.id)
    return { type: 'ballots', culprit: a.ballot.voter, pair: [a.ballot, b.ballot] };
  return null;
}

function idsOf(evidence: Evidence): Id[] {
  if (evidence.type === 'certificates') return evidence.pair.map(({ checkpoint }) => checkpoint.id);
  return evidence.pair.map(({ id }) => id);
}
