import { Agreement, type Electorate } from './agreement.ts';
import { Casts, without } from './casts.ts';
import type { Chain } from './chain.ts';
import type { Conflicts } from './conflicts.ts';
import type { Graph } from './graph.ts';
import type { Outbox } from './outbox.ts';
import { Reports, verticesOf } from './reports.ts';
import type { Rules } from './rules.ts';
import { Signed } from './signed.ts';
import { ballotBy, nodesOf, reportBy, signersOf, UNSIGNED } from './statements.ts';
import type {
  Ballot,
  Certificate,
  Checkpoint,
  ConsensusConfig,
  Digest,
  Height,
  Id,
  Limits,
  NodeIndex,
  Proposal,
  Report,
  Statement,
} from './types.ts';

/** A leader that has not even reported gets this share of its view; but half of a short one, or so many ticks. */
const ABSENT = { share: 1 / 8, ticksMin: 50 };
/** With many undecided transactions the pause before a checkpoint ends after so few ticks, which are slow in a busy process. */
const CROWDED_TICKS = 3;

/** The dependencies that a round gets from its node. */
export interface RoundParts {
  readonly config: ConsensusConfig;
  readonly digest: Digest;
  readonly electorate: Electorate;
  readonly rules: Rules;
  readonly chain: Pick<Chain, 'height' | 'last'>;
  readonly conflicts: Pick<Conflicts, 'size'>;
  readonly graph: Pick<Graph, 'tips' | 'loose' | 'isKnown' | 'isMissing' | 'missing' | 'hasFullIssuer'>;
}

/**
 * The thresholds below which a round stays silent and in its view, if no node contradicts itself and no vertex is missing. Until then
 * reports and ballots may be given late, in their order, and ticks may be left out, except the last one after `hasReported`.
 * The simulator uses this. A proposal always ends an idle period.
 */
export interface IdlePeriod {
  readonly tick: number;
  /** The period ends at a tick with this many undecided transactions. */
  readonly transactions: number;
  /** The period ends with further reports of this much stake, or with one of `reports`. */
  readonly reportStake: number;
  readonly reports: readonly Id[];
  readonly ballotStake: number;
}

/** What a node knows of one view, apart from the ballots of others. */
interface View {
  readonly leader: NodeIndex;
  /** Whether the leader is a node of this core. */
  readonly isOwn: boolean;
  readonly proposals: Proposal[];
  readonly casts: Casts;
}

/** One height: from the reports to the certificate; see README.md, "Tier two". */
export class Round {
  readonly height: Height;
  readonly #parts: RoundParts;
  readonly #limits: Limits;
  readonly #agreement: Agreement;
  /** By reporter; more than one are evidence. */
  readonly #reported: Signed<Report>;
  readonly #reports: Reports;
  /** Those whose missing reports are asked for after so many further ticks. */
  readonly #unasked = new Map<Proposal, number>();
  readonly #checkpoints = new Map<Id, Checkpoint>();
  readonly #nodes: readonly NodeIndex[];
  readonly #firstNode: NodeIndex;
  readonly #lastNode: NodeIndex;
  readonly #views: View[] = [];
  /** The statements that this node has signed. They are repeated when the round makes no progress. */
  readonly #own = new Map<Id, Statement>();
  /** The tick at which the previous checkpoint became final. */
  readonly #firstTick: number;
  #beginTick: number;
  #hasReported = false;
  /** This core's nodes that have not reported yet. After a restart some may have reported and others not. */
  #unreported: readonly NodeIndex[];
  #view = 0;
  #viewEndTick = Number.POSITIVE_INFINITY;
  /**
   * `#waitingTick` is the tick since which this node has had the reports of a quorum. The leader of this view may stay
   * silent for `#absentTicks` after it: all nodes had the same time to report.
   */
  #waitingTick = 0;
  #absentTicks = Number.POSITIVE_INFINITY;

  /** @param tick at which the checkpoint before became final */
  constructor(parts: RoundParts, tick: number) {
    this.#parts = parts;
    this.height = parts.chain.height + 1;
    this.#limits = parts.config.limits;
    this.#agreement = new Agreement(this.#limits, parts.electorate);
    this.#reported = new Signed(parts.config.stakes);
    this.#reports = new Reports(parts.graph);
    this.#nodes = this.#unreported = nodesOf(parts.config);
    this.#firstNode = this.#nodes[0]!;
    this.#lastNode = this.#nodes.at(-1)!;
    this.#firstTick = tick;
    this.#beginTick = tick + parts.config.checkpointTicks;
  }

  get view(): number {
    return this.#view;
  }

  get hasReported(): boolean {
    return this.#hasReported;
  }

  /** Whether a checkpoint is wanted, and has been for longer than it should take. */
  isSlow(tick: number): boolean {
    return this.#hasReported && tick >= this.#beginTick + this.#parts.config.repeatTicks;
  }

  /** The signed statements of this node. */
  get own(): Statement[] {
    return [...this.#own.values()];
  }

  /** Restores what this node signed before a restart, which binds it, and proposals of others, which no other node may have. */
  restore(statements: readonly Statement[], tick: number, outbox: Outbox): void {
    for (const statement of statements) {
      if (statement.type === 'report') {
        this.#unreported = without(this.#unreported, signersOf(statement.report));
        this.#begin(tick);
      } else if (statement.type === 'ballot') {
        const { ballot } = statement;
        if (this.#isOwn(ballot)) this.#viewAt(ballot.view).casts.note(ballot.kind, signersOf(ballot));
      } else if (statement.type === 'proposal') {
        const { leader, view, checkpoint } = statement.proposal;
        this.#checkpoints.set(checkpoint.id, checkpoint);
        if (this.#nodes.includes(leader)) this.#viewAt(view).casts.hasProposed = true;
      }
      this.receive(statement, outbox, true);
    }
  }

  /** Clients wait for this checkpoint: its pause is no longer than that between two polls. */
  hurry(): void {
    if (!this.#hasReported) this.#beginTick = Math.min(this.#beginTick, this.#firstTick + this.#parts.config.pollTicks);
  }

  tick(tick: number, outbox: Outbox): void {
    if (this.#unasked.size > 0) this.#askForLate(outbox);
    if (!this.#hasReported) {
      // It follows the others, or an issuer could crowd all but the leader and have it skipped.
      const isCrowded = this.#parts.conflicts.size >= this.#limits.crowd;
      if (tick >= this.#firstTick + CROWDED_TICKS && (isCrowded || this.#othersReport()))
        this.#beginTick = Math.min(this.#beginTick, tick);
      if (tick >= this.#beginTick && (this.#needsCheckpoint() || this.#othersReport())) {
        this.#report(outbox);
        this.#begin(tick);
      }
      return;
    }
    if (this.#unreported.length > 0) this.#report(outbox);
    if (!this.#parts.electorate.isQuorum(this.#reported.stake)) this.#waitingTick = tick;
    if (tick < this.#viewEndTick && !this.#isLeaderAbsent(tick) && !this.#agreement.isSplit(this.#view)) return;
    this.#vote('skip', this.#view, '', outbox);
    this.advance(tick, outbox);
  }

  /** Takes a statement for this height. @param isRestored from before a start */
  receive(statement: Statement, outbox: Outbox, isRestored = false): void {
    if (statement.type === 'report') this.#receiveReport(statement.report, outbox);
    else if (statement.type === 'proposal') this.#receiveProposal(statement.proposal, outbox);
    else if (statement.type === 'ballot') {
      const { ballot } = statement;
      const isOwn = this.#isOwn(ballot);
      if (isOwn) this.#own.set(ballot.id, statement);
      // After a start this node is in the first view again, and these ballots come only once.
      const evidence = this.#agreement.record(ballot, isOwn || isRestored ? ballot.view : this.#view);
      if (evidence !== null) outbox.accuse(evidence);
    }
  }

  /** Takes a report that was asked for. */
  found(report: Report): void {
    this.#reports.found(report);
  }

  /** Does whatever the statements allow by now. */
  advance(tick: number, outbox: Outbox): void {
    if (!this.#hasReported) return;
    for (;;) {
      const view = this.#view;
      const { casts, isOwn, proposals } = this.#viewAt(view);
      const notarized = this.#agreement.notarized(view);
      if (notarized !== undefined) this.#vote('finalize', view, notarized, outbox);
      const isLate = tick >= this.#viewEndTick;
      if (this.#agreement.isSkipped(view) || (notarized !== undefined && (isLate || casts.hasSkipped))) {
        this.#enter(view + 1, tick);
        continue;
      }
      if (isOwn && !casts.hasProposed) this.#propose(view, outbox);
      if (proposals.length > 0 && casts.left('notarize').length > 0) this.#notarize(view, outbox);
      return;
    }
  }

  /** Returns the thresholds of the idle period. They are valid only directly after `advance`. */
  idlePeriod(): IdlePeriod {
    const { quorum, total } = this.#parts.electorate;
    const { stake } = this.#reported;
    const never = Number.POSITIVE_INFINITY;
    const ballotStake = this.#agreement.lacking;
    const isDue = this.#unasked.size > 0 || (this.#hasReported ? this.#unreported.length > 0 : this.#othersReport());
    if (!this.#hasReported) {
      const reportStake = Math.floor(total / 3) + 1 - stake;
      const tick = isDue ? 0 : this.#beginTick;
      return { tick, transactions: this.#limits.crowd, reportStake, reports: [], ballotStake };
    }
    const { isOwn, casts, proposals } = this.#viewAt(this.#view);
    const absentTick = this.#isLeaderSilent() ? this.#waitingTick + this.#absentTicks : never;
    const waiting = casts.left('notarize').length > 0 ? proposals : [];
    return {
      tick: isDue ? 0 : Math.min(this.#viewEndTick, absentTick),
      transactions: never,
      reportStake: stake < quorum || (isOwn && !casts.hasProposed) ? quorum - stake : never,
      reports: waiting.flatMap(({ checkpoint }) => this.#reports.firstLacking(checkpoint) ?? []),
      ballotStake,
    };
  }

  /** The certificate of this height, as soon as there is one and its checkpoint is known. */
  certificate(): Certificate | null {
    const { finalized } = this.#agreement;
    if (finalized === null) return null;
    const checkpoint = this.#checkpoints.get(finalized.checkpoint);
    if (checkpoint === undefined) return null;
    return { checkpoint, ballots: this.#agreement.ballots('finalize', finalized.view, checkpoint.id) };
  }

  /** The reports of a checkpoint, if all are here, with all that they show. */
  reportsOf(checkpoint: Checkpoint): Report[] | null {
    return this.#reports.of(checkpoint);
  }

  /** Asks for what is missing to resolve a checkpoint. @param from who has it, if honest */
  ask({ reports }: Checkpoint, from: NodeIndex, outbox: Outbox): void {
    outbox.want(
      reports.filter((id) => this.#reports.get(id) === undefined),
      from,
    );
    for (const id of reports) this.#askFor(this.#reports.get(id), from, outbox);
  }

  /** Asks for what is missing of all that was said of this height. */
  askAll(outbox: Outbox): void {
    for (const proposal of this.#viewAt(this.#view).proposals)
      if (!this.#unasked.has(proposal)) this.ask(proposal.checkpoint, proposal.leader, outbox);
    for (const report of this.#reports.received) this.#askFor(report, report.reporter, outbox);
  }

  /** Ballots for a node that is in an earlier view. */
  admission(view: number): Ballot[] {
    return this.#agreement.admission(view, this.#view);
  }

  #isOwn(signed: Report | Ballot): boolean {
    for (const signer of signersOf(signed))
      if (signer >= this.#firstNode && signer <= this.#lastNode && this.#nodes.includes(signer)) return true;
    return false;
  }

  #askForLate(outbox: Outbox): void {
    for (const [proposal, ticks] of this.#unasked) {
      if (ticks > 1) this.#unasked.set(proposal, ticks - 1);
      else {
        this.#unasked.delete(proposal);
        this.ask(proposal.checkpoint, proposal.leader, outbox);
      }
    }
  }

  #askFor(report: Report | undefined, from: NodeIndex, outbox: Outbox): void {
    if (report === undefined || this.#reports.isComplete(report)) return;
    const { graph } = this.#parts;
    const isWaiting = verticesOf(report).some((id) => !graph.isKnown(id) && !graph.isMissing(id));
    outbox.want(
      verticesOf(report).filter((id) => graph.isMissing(id)),
      from,
    );
    if (isWaiting) outbox.want(graph.missing(), from);
  }

  #begin(tick: number): void {
    this.#hasReported = true;
    this.#waitingTick = tick;
    this.#enter(this.#view, tick);
  }

  #enter(view: number, tick: number): void {
    const ticks = Math.ceil(this.#parts.config.viewTicks * Math.min(this.#limits.viewTimeoutFactorMax, 1.5 ** view));
    this.#view = view;
    this.#viewEndTick = tick + ticks;
    this.#absentTicks = Math.max(ABSENT.share * ticks, Math.min(ticks / 2, ABSENT.ticksMin));
  }

  /** Enough others have reported, and nothing has come from the leader. To skip a view is always safe. */
  #isLeaderAbsent(tick: number): boolean {
    return tick >= this.#waitingTick + this.#absentTicks && this.#isLeaderSilent();
  }

  #isLeaderSilent(): boolean {
    const { leader, proposals } = this.#viewAt(this.#view);
    return proposals.length === 0 && !this.#reported.has(leader);
  }

  #viewAt(view: number): View {
    return this.#views[view] ?? this.#addView(view);
  }

  #addView(view: number): View {
    const { electorate, rules } = this.#parts;
    const leader = electorate.leaderOf(this.height, view);
    const casts = new Casts(this.#nodes, rules);
    this.#views[view] = { leader, isOwn: this.#nodes.includes(leader), proposals: [], casts };
    return this.#views[view];
  }

  /** Vertices whose transactions are all decided may fill the limit of an issuer, too, until they are void. */
  #needsCheckpoint(): boolean {
    return this.#parts.conflicts.size > 0 || this.#parts.graph.hasFullIssuer();
  }

  /** Whether more than the Byzantine nodes alone want a checkpoint. */
  #othersReport(): boolean {
    return 3 * this.#reported.stake > this.#parts.electorate.total;
  }

  #report(outbox: Outbox): void {
    const { graph, digest } = this.#parts;
    const content = { height: this.height, tips: graph.tips(), loose: [...graph.loose().values()] };
    outbox.state(reportBy(this.#unreported, content, digest));
    this.#unreported = [];
  }

  /** Casts a ballot for all nodes that may. */
  #vote(kind: Ballot['kind'], view: number, checkpoint: Id, outbox: Outbox): void {
    const { casts } = this.#viewAt(view);
    const voters = casts.left(kind);
    if (voters.length === 0) return;
    casts.note(kind, voters);
    // A node that has finalized cannot skip any more. Without the ballots that led to it, all nodes could be stuck in this view after a power cut.
    const basis = kind === 'finalize' ? this.#agreement.quorum('notarize', view, checkpoint) : [];
    outbox.state(ballotBy(voters, { kind, height: this.height, view, checkpoint }, this.#parts.digest), basis);
  }

  #propose(view: number, outbox: Outbox): void {
    const { digest } = this.#parts;
    const repeated = this.#agreement.toRepeat(view);
    const checkpoint = repeated === null ? this.#newCheckpoint() : this.#checkpoints.get(repeated);
    if (checkpoint === null || checkpoint === undefined) return;
    this.#viewAt(view).casts.hasProposed = true;
    const content = { leader: this.#viewAt(view).leader, view, checkpoint };
    outbox.state({ type: 'proposal', proposal: { ...content, id: digest.proposal(content), signature: UNSIGNED } });
  }

  /** Builds a checkpoint from all complete reports; null while they are short of a quorum. */
  #newCheckpoint(): Checkpoint | null {
    const { electorate, chain, digest } = this.#parts;
    if (!electorate.isQuorum(this.#reported.stake)) return null;
    const counted = new Set<NodeIndex>();
    const complete: Report[] = [];
    for (const report of this.#reports.received) {
      const signers = signersOf(report);
      if (!this.#reports.isComplete(report) || signers.some((signer) => counted.has(signer))) continue;
      for (const signer of signers) counted.add(signer);
      complete.push(report);
    }
    if (!electorate.isQuorum(electorate.stakeOf(counted))) return null;
    complete.sort((a, b) => a.reporter - b.reporter);
    const content = { height: this.height, previous: chain.last, reports: complete.map(({ id }) => id) };
    return { ...content, id: digest.checkpoint(content) };
  }

  #notarize(view: number, outbox: Outbox): void {
    for (const { checkpoint } of this.#viewAt(view).proposals) {
      if (!this.#agreement.mayPropose(checkpoint.id, view)) continue;
      const reports = this.reportsOf(checkpoint);
      if (reports === null || !this.#isValid(reports)) continue;
      this.#vote('notarize', view, checkpoint.id, outbox);
      return;
    }
  }

  #isValid(reports: readonly Report[]): boolean {
    const { electorate } = this.#parts;
    const isInOrder = reports.every(
      ({ reporter, height }, i) => height === this.height && (i === 0 || reports[i - 1]!.reporter < reporter),
    );
    const counted = new Signed<Report>(electorate.stakes);
    let isRepeated = false;
    const repeat = () => {
      isRepeated = true;
      return true;
    };
    for (const report of reports) counted.add(report, repeat);
    return isInOrder && !isRepeated && electorate.isQuorum(counted.stake);
  }

  #receiveReport(report: Report, outbox: Outbox): void {
    const stake = this.#reported.add(report, (earlier, culprit) => {
      if (earlier.length >= this.#limits.variants || earlier.some(({ id }) => id === report.id)) return false;
      outbox.accuse({ type: 'reports', culprit, pair: [earlier[0]!, report] });
      return true;
    });
    if (stake === 0) return;
    if (this.#isOwn(report)) this.#own.set(report.id, { type: 'report', report });
    this.#reports.receive(report);
    this.#askFor(report, report.reporter, outbox);
  }

  #receiveProposal(proposal: Proposal, outbox: Outbox): void {
    const { electorate, chain } = this.#parts;
    const { leader, view, checkpoint } = proposal;
    if (view > this.#view + this.#limits.viewsAhead || checkpoint.reports.length > electorate.stakes.length) return;
    if (leader !== this.#viewAt(view).leader || checkpoint.previous !== chain.last) return;
    const variants = this.#viewAt(view).proposals;
    if (variants.length >= this.#limits.variants || variants.some(({ id }) => id === proposal.id)) return;
    if (this.#nodes.includes(leader)) this.#own.set(proposal.id, { type: 'proposal', proposal });
    variants.push(proposal);
    this.#checkpoints.set(checkpoint.id, checkpoint);
    const { spreadTicks = 0 } = this.#parts.config;
    if (spreadTicks === 0) this.ask(checkpoint, leader, outbox);
    else this.#unasked.set(proposal, spreadTicks);
    if (variants.length > 1) outbox.accuse({ type: 'proposals', culprit: leader, pair: [variants[0]!, proposal] });
  }
}
