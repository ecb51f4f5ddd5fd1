import { authorsOf, heightOf } from '../core/statements.ts';
import type { Evidence, Height, Id, NodeIndex } from '../core/types.ts';
import type { RepeatableStatement } from './repeat_filter.ts';

/** The latest pairs that were reported. */
const REPORTED_MAX = 10_000;

/** Finds contradicting statements of one signer, also when it sent each of them to another node of this process. */
export class ContradictionDetector {
  /** By height, occasion and signer: the first statement. */
  readonly #first = new Map<Height, Map<string, Map<NodeIndex, RepeatableStatement>>>();
  readonly #reported = new Set<string>();

  /** @param statement with a valid signature @returns the evidence, if it contradicts an earlier one */
  check(statement: RepeatableStatement): Evidence | null {
    const height = heightOf(statement);
    const occasion = occasionOf(statement);
    const ofHeight = this.#first.get(height) ?? new Map<string, Map<NodeIndex, RepeatableStatement>>();
    this.#first.set(height, ofHeight);
    const first = ofHeight.get(occasion) ?? new Map<NodeIndex, RepeatableStatement>();
    ofHeight.set(occasion, first);
    let evidence: Evidence | null = null;
    for (const signer of authorsOf(statement)) {
      const earlier = first.get(signer);
      if (earlier === undefined) first.set(signer, statement);
      else evidence ??= contradiction(earlier, statement, signer);
    }
    return evidence;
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
      return 'report';
    case 'proposal':
      return `proposal ${statement.proposal.view}`;
    case 'ballot':
      return `${statement.ballot.kind} ${statement.ballot.view}`;
  }
}

function contradiction(a: RepeatableStatement, b: RepeatableStatement, culprit: NodeIndex): Evidence | null {
  if (a.type === 'report' && b.type === 'report' && a.report.id !== b.report.id)
    return { type: 'reports', culprit, pair: [a.report, b.report] };
  if (a.type === 'proposal' && b.type === 'proposal' && a.proposal.id !== b.proposal.id)
    return { type: 'proposals', culprit, pair: [a.proposal, b.proposal] };
  if (a.type === 'ballot' && b.type === 'ballot' && a.ballot.checkpoint !== b.ballot.checkpoint)
    return { type: 'ballots', culprit, pair: [a.ballot, b.ballot] };
  return null;
}

function idsOf(evidence: Evidence): Id[] {
  if (evidence.type === 'certificates') return evidence.pair.map(({ checkpoint }) => checkpoint.id);
  return evidence.pair.map(({ id }) => id);
}
