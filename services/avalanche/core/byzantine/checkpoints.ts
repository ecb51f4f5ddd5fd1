import { ballotBy, idOf, isSigned, reportBy, signersOf, UNSIGNED } from '../statements.ts';
import type {
  Ballot,
  Checkpoint,
  ConsensusNode,
  Digest,
  Id,
  Input,
  NodeIndex,
  Output,
  Proposal,
  Report,
  Statement,
} from '../types.ts';

/** An attack on checkpoints: a node stays silent, or sends conflicting statements to two halves of the nodes. */
export type CheckpointAttack = 'withhold' | 'equivocate';

/** Sends none of its statements except vertices. It keeps them, so that it can continue from there when it is honest again. */
export class Withholder implements ConsensusNode {
  readonly #node: ConsensusNode;

  constructor(node: ConsensusNode) {
    this.#node = node;
  }

  step(input: Input): Output {
    const output = this.#node.step(input);
    const statements = output.statements.map((stated) =>
      stated.statement.type === 'vertex' ? stated : { ...stated, to: [] },
    );
    return { ...output, statements, messages: output.messages.filter(({ message }) => message.type !== 'ballots') };
  }
}

/** Statements under a second face that are remembered, so that the node itself does not hear of them. */
const LIES_MAX = 1024;
/** Views that are remembered. */
const VIEWS_MAX = 16;

/**
 * Shows its own half of the processes, those with even or with odd numbers, what it means, and the others something else, signed as well. An accomplice
 * votes for the proposal of its half, so all tell the same half the same, and beyond a third both halves are certain.
 */
export class Equivocator implements ConsensusNode {
  readonly #node: ConsensusNode;
  /** Its own half, and the other one. */
  readonly #sides: readonly [readonly NodeIndex[], readonly NodeIndex[]];
  readonly #digest: Digest;
  readonly #lies = new Set<Id>();
  /** By view: what was proposed to the others, here or by an accomplice. */
  readonly #proposed = new Map<string, Id[]>();
  /** By view: its own vote. */
  readonly #notarized = new Map<string, Ballot>();
  /** Its last proposal and the second face of that, until the first is stored. */
  #proposals: readonly [Statement, Statement] | null = null;
  #report: readonly [Report, Report] | null = null;

  /** @param index of its first node @param nodes how many validators there are @param hostNodes in each process */
  constructor(node: ConsensusNode, index: NodeIndex, nodes: number, digest: Digest, hostNodes = 1) {
    this.#node = node;
    this.#digest = digest;
    const processOf = (each: NodeIndex) => Math.floor(each / hostNodes);
    const others = Array.from({ length: nodes }, (_, i) => i).filter((i) => processOf(i) !== processOf(index));
    const isOfOwnHalf = (each: NodeIndex) => processOf(each) % 2 === processOf(index) % 2;
    this.#sides = [others.filter(isOfOwnHalf), others.filter((each) => !isOfOwnHalf(each))];
  }

  step(input: Input): Output {
    if (input.type === 'statement') {
      if (this.#lies.has(idOf(input.statement))) return NOTHING;
      if (input.statement.type === 'proposal') this.#note(input.statement.proposal);
    }
    const crossed = input.type === 'statement' ? this.#crossed(input.statement) : [];
    const output = this.#node.step(input);
    const late =
      input.type === 'statement' && input.statement.type === 'proposal' ? this.#late(input.statement.proposal) : [];
    const statements = output.statements.flatMap((stated) => {
      const lie = isSigned(stated.statement) ? null : this.#contradict(stated.statement);
      if (lie === null) return [stated];
      this.#lies.add(idOf(lie));
      for (const id of this.#lies) if (this.#lies.size > LIES_MAX) this.#lies.delete(id);
      const { statement } = stated;
      const [half, others] = this.#sides;
      const pair = [
        { statement, to: half },
        { statement: lie, to: others },
      ];
      if (statement.type === 'proposal') this.#proposals = [statement, lie];
      // Both halves need the reports of both proposals.
      return statement.type === 'report' ? [...pair, { statement, to: others }, { statement: lie, to: half }] : pair;
    });
    return { ...output, statements: [...crossed, ...statements, ...late] };
  }

  /**
   * Shows each half the proposal of the other, which its accomplices need. A node votes for the first that it sees, and a lie is not stored before it is
   * sent, so this waits until the true proposal is stored and on its way.
   */
  #crossed(stored: Statement): Output['statements'] {
    if (this.#proposals === null || idOf(stored) !== idOf(this.#proposals[0])) return [];
    const [, lie] = this.#proposals;
    const [half, others] = this.#sides;
    this.#proposals = null;
    return [
      { statement: stored, to: others },
      { statement: lie, to: half },
    ];
  }

  /** The vote for a proposal that came after this node had voted for another one of the view. */
  #late({ view, checkpoint: { id, height } }: Proposal): Output['statements'] {
    const voted = this.#notarized.get(`${height}/${view}`);
    if (voted === undefined || voted.checkpoint === id) return [];
    const statement = ballotBy(signersOf(voted), { ...voted, checkpoint: id }, this.#digest);
    this.#lies.add(idOf(statement));
    return [{ statement, to: this.#sides[1] }];
  }

  #contradict(statement: Statement): Statement | null {
    switch (statement.type) {
      case 'lock':
      case 'vertex':
        return null;
      case 'report': {
        const { report } = statement;
        const empty = reportBy(signersOf(report), { height: report.height, tips: [], loose: [] }, this.#digest);
        this.#report = [report, empty.report];
        return empty.report.id === report.id ? null : empty;
      }
      case 'proposal': {
        const proposal = this.#otherProposal(statement.proposal);
        this.#note(proposal);
        return { type: 'proposal', proposal };
      }
      case 'ballot':
        return this.#otherBallot(statement.ballot);
    }
  }

  /** With its second report in place of the first, or without one of the others. */
  #otherProposal({ leader, view, checkpoint }: Proposal): Proposal {
    const [first, second] = this.#report ?? [];
    const replaced = checkpoint.reports.map((id) => (id === first?.id ? second!.id : id));
    const reports = checkpoint.reports.includes(first?.id ?? '') ? replaced : replaced.slice(1);
    const content = { height: checkpoint.height, previous: checkpoint.previous, reports };
    const other: Checkpoint = { ...content, id: this.#digest.checkpoint(content) };
    const proposal = { leader, view, checkpoint: other };
    return { ...proposal, id: this.#digest.proposal(proposal), signature: UNSIGNED };
  }

  /** For another proposal of the view when there is one; else it skips what it votes for, or finalizes what it skips. */
  #otherBallot(ballot: Ballot): Statement | null {
    const { kind, height, view, checkpoint } = ballot;
    if (kind === 'notarize') this.#notarized.set(`${height}/${view}`, ballot);
    forgetOld(this.#notarized);
    const other = this.#proposed.get(`${height}/${view}`)?.find((id) => id !== checkpoint);
    if (kind === 'skip' && other === undefined) return null;
    const lie = other === undefined ? 'skip' : kind === 'skip' ? 'finalize' : kind;
    return ballotBy(signersOf(ballot), { kind: lie, height, view, checkpoint: other ?? '' }, this.#digest);
  }

  #note({ view, checkpoint }: Proposal): void {
    const key = `${checkpoint.height}/${view}`;
    const known = this.#proposed.get(key) ?? [];
    if (!known.includes(checkpoint.id)) this.#proposed.set(key, [...known, checkpoint.id]);
    forgetOld(this.#proposed);
  }
}

function forgetOld(byView: Map<string, unknown>): void {
  for (const old of byView.keys()) if (byView.size > VIEWS_MAX) byView.delete(old);
}

export const NOTHING: Output = {
  statements: [],
  messages: [],
  wanted: [],
  behind: null,
  events: [],
  certificates: [],
  evidence: [],
};
