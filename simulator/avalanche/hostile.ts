import type { Prng } from '../../basics/prng.ts';
import type { Electorate } from '../../services/avalanche/core/agreement.ts';
import { idOf, signersOf, UNSIGNED } from '../../services/avalanche/core/statements.ts';
import type {
  Ballot,
  Checkpoint,
  ConsensusNode,
  Id,
  Input,
  Limits,
  NodeIndex,
  Output,
  Proposal,
  Report,
  Statement,
} from '../../services/avalanche/core/types.ts';
import { simulatedDigest } from './digest.ts';
import type { Insight, SeenReport } from './insight.ts';
import { VertexAttacks } from './vertex_attacks.ts';

/** The number of its own statements that a hostile node remembers. */
const SAID_MAX = 4096;

type Stated = Output['statements'][number];

/**
 * A node that works against the transactions that honest nodes have accepted. It reports their rivals, and as leader it
 * proposes the reports that support them least. It votes both for and against every proposal, so that its stake counts
 * on every side. The first accomplice also signs for all of them, as a process can, so that their stake is in two
 * statements.
 */
export class Hostile implements ConsensusNode {
  readonly #node: ConsensusNode;
  readonly #index: NodeIndex;
  readonly #insight: Insight;
  readonly #electorate: Electorate;
  /** The ids of the statements that this wrapper made up. The wrapped node never receives them. */
  readonly #said = new Set<Id>();

  readonly #vertexAttacks: VertexAttacks;

  /** Whom it signs for: itself alone, and perhaps all accomplices. */
  readonly #names: readonly (readonly NodeIndex[] | undefined)[];

  /** @param accomplices all nodes of the adversary, ascending */
  constructor(
    node: ConsensusNode,
    index: NodeIndex,
    accomplices: readonly NodeIndex[],
    insight: Insight,
    electorate: Electorate,
    limits: Limits,
    random: Prng,
  ) {
    this.#node = node;
    this.#index = index;
    this.#names = accomplices.length > 1 && accomplices[0] === index ? [undefined, accomplices] : [undefined];
    this.#insight = insight;
    this.#electorate = electorate;
    this.#vertexAttacks = new VertexAttacks(index, insight, limits, random);
  }

  step(input: Input): Output {
    const isOwnLie = input.type === 'statement' && this.#said.has(idOf(input.statement));
    const output = this.#node.step(isOwnLie ? { type: 'certificates', certificates: [] } : input);
    const statements = output.statements.flatMap((stated) => this.#twist(stated));
    if (input.type === 'tick') {
      const trouble = this.#vertexAttacks.tick(!this.#insight.isSteering);
      const messages = [...output.messages, ...trouble.messages];
      return { ...output, statements: [...statements, ...trouble.statements], messages };
    }
    if (input.type !== 'statement' || input.statement.type !== 'proposal') return { ...output, statements };
    return { ...output, statements: [...statements, ...this.#votes(input.statement.proposal)] };
  }

  #twist(stated: Stated): Stated[] {
    const { statement } = stated;
    if (statement.type === 'report' && statement.report.signature.length === 0)
      return [
        stated,
        ...this.#names.flatMap((signers) =>
          this.#say({ type: 'report', report: this.#report(statement.report, signers) }),
        ),
      ];
    if (statement.type === 'proposal' && statement.proposal.signature.length === 0)
      return [...this.#say({ type: 'proposal', proposal: this.#propose(statement.proposal) }), stated];
    return [stated];
  }

  /** Builds a report with as many rivals of the adversary's targets as do not conflict with each other. */
  #report({ reporter, height }: Report, signers: Report['signers']): Report {
    const chosen: Id[] = [];
    for (const target of this.#insight.targets)
      for (const rival of this.#insight.rivalsOf(target))
        if (!this.#insight.rivalsOf(rival).some((other) => chosen.includes(other))) chosen.push(rival);
    const loose = chosen.flatMap((id) => this.#insight.placeOf(id) ?? []);
    const tips = loose.length === 0 && !this.#insight.isSteering ? this.#vertexAttacks.staleTips : [];
    const content = { reporter, signers, height, tips, loose };
    return { ...content, id: simulatedDigest.report(content), signature: UNSIGNED };
  }

  /**
   * Proposes just enough reports, preferring those that show the fewest of the adversary's targets. At every third
   * height it takes a report of several nodes first, so that one of them may count twice.
   */
  #propose(proposal: Proposal): Proposal {
    const { height, previous } = proposal.checkpoint;
    const byReporter = new Map<NodeIndex, Report>();
    const { targets } = this.#insight;
    const harm = ({ shows, report }: SeenReport) =>
      height % 3 === 0 && signersOf(report).length > 1 ? -1 : targets.filter((id) => shows.has(id)).length;
    let stake = 0;
    for (const { report } of this.#insight.reports(height).toSorted((a, b) => harm(a) - harm(b))) {
      if (byReporter.has(report.reporter) || this.#electorate.isQuorum(stake)) continue;
      byReporter.set(report.reporter, report);
      stake += this.#electorate.stakeOf(signersOf(report));
    }
    const reports = [...byReporter.values()].sort((a, b) => a.reporter - b.reporter).map(({ id }) => id);
    const content = { height, previous, reports };
    const checkpoint: Checkpoint = { ...content, id: simulatedDigest.checkpoint(content) };
    const other = { leader: this.#index, view: proposal.view, checkpoint };
    return { ...other, id: simulatedDigest.proposal(other), signature: UNSIGNED };
  }

  #votes({ view, checkpoint: { height, id } }: Proposal): Stated[] {
    return (['notarize', 'finalize', 'skip'] as const).flatMap((kind) =>
      this.#names.flatMap((signers) => {
        const content = { voter: this.#index, signers, kind, height, view, checkpoint: kind === 'skip' ? '' : id };
        const ballot: Ballot = { ...content, id: simulatedDigest.ballot(content), signature: UNSIGNED };
        return this.#say({ type: 'ballot', ballot });
      }),
    );
  }

  #say(statement: Statement): Stated[] {
    const id = idOf(statement);
    if (this.#said.has(id)) return [];
    this.#said.add(id);
    for (const old of this.#said) if (this.#said.size > SAID_MAX) this.#said.delete(old);
    return [{ statement }];
  }
}
