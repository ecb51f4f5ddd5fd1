import { assert } from '../../../basics/assert.ts';
import { Electorate } from '../../../services/avalanche/core/agreement.ts';
import { BEGINNING, Chain } from '../../../services/avalanche/core/chain.ts';
import { resolve } from '../../../services/avalanche/core/resolve.ts';
import { consensusRules } from '../../../services/avalanche/core/rules.ts';
import type { Height, Id, Report, Spending, Statement } from '../../../services/avalanche/core/types.ts';
import { Voter, type VoterParts } from '../../../services/avalanche/core/voter/voter.ts';
import type { Space } from '../../space.ts';
import { violated } from '../../types.ts';
import { simulatedDigest } from '../digest.ts';
import { areRivals, describeVote, shareInput, type Vote } from '../duties.ts';
import { type Certified, chainsOf, resolveIn, STAKES } from './chains.ts';
import type { Scope } from './scopes.ts';

/** A yes, and the last checkpoint that the voter knew then. */
interface Given extends Vote {
  readonly height: Height;
}

interface State {
  /** What the others certify; null until the first move has chosen it. */
  certified: readonly Certified[] | null;
  voter: Voter;
  /** The voter's statements: those that are durable, and those on their way. A durable report counts as sent. */
  readonly disk: Statement[];
  writing: Statement[];
  /** A bit for each possible yes that the voter has been ready to give. */
  given: number;
}

type Move =
  | { readonly type: 'chain'; readonly certified: readonly Certified[] }
  | { readonly type: 'offer'; readonly vertex: number }
  | { readonly type: 'crash'; readonly height: Height }
  | { readonly type: 'report' | 'store' | 'advance' | 'mislead' };

/**
 * The real voter with a caller that does anything, in any order and any number of times. It may crash after every
 * step, and start from any checkpoint: an earlier one, or one that it has never seen. It is asked for all its votes after every move.
 */
export class VoterSpace implements Space<State, Move> {
  readonly name: string;
  readonly formerName: string | undefined;
  readonly bounds: string;
  readonly cacheFields = [];
  readonly #scope: Scope;
  readonly #Voter: typeof Voter;
  readonly #parts: VoterParts;
  readonly #possible: readonly Given[];
  /** Equal statements are one frozen object, which states share. */
  readonly #statements = new Map<string, Statement>();
  readonly #vertexOf = (id: Id) => this.#scope.vertices.find((vertex) => vertex.id === id);

  constructor(scope: Scope, voter = Voter) {
    const { vertices, checkpoints, limits } = scope;
    this.name = scope.name;
    this.formerName = scope.formerName;
    this.bounds = `vertices ${vertices.map(({ id }) => id).join(' ')}, up to checkpoint ${checkpoints}, any calls and crashes`;
    this.#scope = scope;
    this.#Voter = voter;
    this.#parts = Object.freeze<VoterParts>({
      config: Object.freeze({ index: 0, stakes: STAKES, limits: Object.freeze(limits) }),
      digest: simulatedDigest,
      electorate: new Electorate(STAKES, consensusRules),
      resolver: { resolve: (_, ...rest) => resolve(...rest) },
    });
    const votes = vertices.flatMap((vertex) => vertex.transactions.map((transaction) => ({ vertex, transaction })));
    this.#possible = this.#heights.flatMap((height) => votes.map((vote) => ({ ...vote, height })));
    assert(this.#possible.length <= 32, 'the possible votes must fit into the bits of a number');
  }

  start(): State {
    const voter = new this.#Voter(this.#parts, { chain: BEGINNING, statements: [] });
    return { certified: null, voter, disk: [], writing: [], given: 0 };
  }

  moves({ certified, voter, writing }: State): Move[] {
    if (certified === null)
      return chainsOf(this.#scope).map((chain) => ({ type: 'chain', certified: Object.freeze(chain) }));
    const moves = this.#scope.vertices.map((_, vertex): Move => ({ type: 'offer', vertex }));
    if (writing.length > 0) moves.push({ type: 'store' });
    if (voter.chain.height < certified.length) moves.push({ type: 'advance' }, { type: 'mislead' });
    return [...moves, { type: 'report' }, ...this.#heights.map((height): Move => ({ type: 'crash', height }))];
  }

  apply(state: State, move: Move): boolean {
    const { voter } = state;
    if (move.type === 'chain') state.certified = move.certified;
    else if (move.type === 'offer') voter.offer(this.#scope.vertices[move.vertex]!);
    else if (move.type === 'report') this.#write(state, voter.report());
    else if (move.type === 'store') this.#store(state);
    else if (move.type === 'mislead') this.#mislead(state);
    else if (move.type === 'crash') {
      state.writing = [];
      state.voter = new this.#Voter(this.#parts, { chain: snapshotAt(state, move.height), statements: state.disk });
    } else {
      const { certificate, reports } = state.certified![voter.chain.height]!;
      voter.advance(certificate, reports, this.#vertexOf);
    }
    this.#write(state, state.voter.takeWrites());
    this.#ask(state);
    return true;
  }

  describe(move: Move): string {
    switch (move.type) {
      case 'chain':
        return `the others certify: ${move.certified.map(({ outcome }) => outcome).join('; then ')}`;
      case 'offer':
        return `the voter is offered vertex ${this.#scope.vertices[move.vertex]!.id}`;
      case 'crash':
        return `it crashes, and starts from checkpoint ${move.height}`;
      case 'report':
        return 'it is asked for a report';
      case 'store':
        return 'its oldest write becomes durable';
      case 'advance':
        return 'it gets the next checkpoint';
      case 'mislead':
        return 'it gets checkpoints that are out of turn, not certified or not complete';
    }
  }

  get #heights(): Height[] {
    return [...Array(this.#scope.checkpoints + 1).keys()];
  }

  #mislead({ voter, certified }: State): void {
    const next = certified![voter.chain.height]!;
    const { certificate, reports } = next;
    const calls: Parameters<Voter['advance']>[] = [
      [{ ...certificate, ballots: certificate.ballots.slice(1) }, reports, this.#vertexOf],
      [certificate, reports.slice(1), this.#vertexOf],
    ];
    for (const other of certified!) if (other !== next) calls.push([other.certificate, other.reports, this.#vertexOf]);
    if (reports.some(({ tips }) => tips.some((id) => !voter.chain.isSettled(id))))
      calls.push([certificate, reports, () => undefined]);
    for (const call of calls) {
      try {
        voter.advance(...call);
      } catch {
        continue;
      }
      violated('votes', 'the voter takes a checkpoint that it must refuse');
    }
  }

  #write(state: State, statements: readonly Statement[]): void {
    for (const statement of statements) {
      const key = JSON.stringify(statement);
      if (!this.#statements.has(key)) this.#statements.set(key, Object.freeze(statement));
      state.writing.push(this.#statements.get(key)!);
      if (statement.type === 'report')
        for (const vote of this.#given(state)) this.#checkReport(state, vote, statement.report, true);
    }
  }

  #store(state: State): void {
    const statement = state.writing.shift()!;
    if (statement.type === 'lock') state.voter.stored(statement.lock);
    else if (statement.type === 'report') {
      const { report } = statement;
      if (sentReports(state).some(({ height }) => height === report.height))
        violated('reports', `the voter reports twice for checkpoint ${report.height}`);
      for (const vote of this.#given(state)) this.#checkReport(state, vote, report, false);
    }
    // A voter that forgets would write the same lock after every start, and the search would never end.
    if (!state.disk.includes(statement)) state.disk.push(statement);
  }

  #ask(state: State): void {
    for (const [bit, vote] of this.#possible.entries()) {
      const { vertex, transaction, height } = vote;
      if (height !== state.voter.chain.height || hasBit(state.given, bit)) continue;
      if (!hasBit(state.voter.votesOn(vertex.id), vertex.transactions.indexOf(transaction))) continue;
      this.#checkVote(state, vote);
      for (const report of sentReports(state)) this.#checkReport(state, vote, report, false);
      state.given |= 1 << bit;
    }
  }

  #given({ given }: State): Given[] {
    return this.#possible.filter((_, bit) => hasBit(given, bit));
  }

  /** Whether a vote binds between this checkpoint and the next. */
  #binds(state: State, vote: Given, height: Height): boolean {
    const chain = new Chain(this.#scope.limits, snapshotAt(state, height));
    return vote.height <= height && !chain.isVoid(vote.vertex) && chain.stateOf(vote.transaction) === 'open';
  }

  /** Duties 1 and 4: no vote for a rival while a vote binds, and none that comes too late. */
  #checkVote(state: State, vote: Given): void {
    if (vote.height >= vote.vertex.height + this.#scope.limits.votingHeights || !this.#binds(state, vote, vote.height))
      violated('votes', `the voter ${describeVote(vote)} at checkpoint ${vote.height}`);
    for (const other of this.#given(state)) {
      const overlap = this.#binds(state, other, vote.height) || this.#binds(state, vote, other.height);
      if (overlap && areRivals(other.transaction, vote.transaction))
        violated('votes', `the voter ${describeVote(other)}, and ${describeVote(vote)}`);
    }
  }

  /** Duties 2 and 3: a report shows what was voted for, or at least no rival of what gets a vote before its checkpoint. */
  #checkReport(state: State, vote: Given, report: Report, isAfterVote: boolean): void {
    const before = snapshotAt(state, report.height - 1);
    if (!this.#binds(state, vote, before.height)) return;
    // A checkpoint of this report alone makes final what the report shows, and leaves rivals among that contested.
    const chain = new Chain(this.#scope.limits, { ...before, contested: [] });
    const { final, contested } = resolveIn(this.#scope, chain, [report]);
    if (final.some(({ id }) => id === vote.transaction.id)) return;
    const touches = (other: Spending) => shareInput(other, vote.transaction);
    if (isAfterVote || vote.height < before.height || [...final, ...contested, ...before.contested].some(touches))
      violated('reports', `the voter ${describeVote(vote)}, and its report ${report.height} does not count for it`);
  }
}

function snapshotAt({ certified }: State, height: Height) {
  return certified![height - 1]?.after ?? BEGINNING;
}

function sentReports({ disk }: State): Report[] {
  return disk.flatMap((statement) => (statement.type === 'report' ? statement.report : []));
}

function hasBit(bits: number, bit: number): boolean {
  return ((bits >>> bit) & 1) === 1;
}
