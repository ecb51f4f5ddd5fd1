import { pollParameters } from '../../../services/avalanche/core/parameters.ts';
import type {
  Certificate,
  ConsensusConfig,
  Height,
  Id,
  NodeIndex,
  Report,
  Transaction,
  Vertex,
} from '../../../services/avalanche/core/types.ts';
import type { Space } from '../../space.ts';
import { violated } from '../../types.ts';
import { areRivals } from '../duties.ts';
import { SIGNATURE } from '../node.ts';
import type { AvalancheVariation } from '../types.ts';
import { type CheckpointMove, describeMove, type Move } from './moves.ts';
import { Process, type Surroundings } from './process.ts';
import { describeScope, type Scope } from './scopes.ts';

/** Node 0 is the process. Nodes 1 and 2 are a majority of every checkpoint, and node 1 alone makes the process report. */
const STAKES = [1, 3, 2, 1];
const HOSTILE: NodeIndex = 3;
const NEVER = 1_000_000;

interface State {
  readonly honest: Process;
  ticks: number;
  crashes: number;
  /** The vertices that the core has not taken since its start. They may come again. */
  leftOut: readonly Vertex[];
  /** The checkpoint that is certified, and not durable at the process. After a crash no other can come. */
  unstored: CheckpointMove | null;
  /** With `others: alike`, the transactions that clients may have heard accepted. */
  accepted: readonly Transaction[];
}

/** One real core with its disk, and everything that the others can do to it within a scope. */
export class ProcessSpace implements Space<State, Move> {
  readonly name: string;
  readonly bounds: string;
  readonly cacheFields = ['changes', '#seen', 'votes', 'votesOf'];
  readonly #scope: Scope;
  readonly #surroundings: Surroundings;
  readonly #interned = new Map<string, object>();

  constructor(scope: Scope, variation: AvalancheVariation) {
    this.name = scope.name;
    this.bounds = describeScope(scope);
    this.#scope = scope;
    this.#surroundings = Object.freeze({
      config: Object.freeze(configFor(scope)),
      variation,
      onBreach: (duty: string, message: string) => {
        if (scope.others === 'anything') violated(duty, `the process ${message}`);
      },
      intern: <Value extends object>(key: string, value: Value) => this.#intern(key, value),
    });
  }

  start(): State {
    return {
      honest: new Process(this.#surroundings),
      ticks: 0,
      crashes: 0,
      leftOut: [],
      unstored: null,
      accepted: [],
    };
  }

  describe(move: Move): string {
    return describeMove(move);
  }

  moves(state: State): Move[] {
    const { honest, ticks, crashes } = state;
    const { writing, core } = honest;
    const scope = this.#scope;
    const isEarly = scope.verticesFirst === true && [...honest.archive.vertices].length < scope.vertices;
    const mayCrash = crashes < scope.crashes && !isEarly;
    if (writing > 0) {
      const cuts = Array.from({ length: writing }, (_, written): Move => ({ type: 'crash', written, writing }));
      return [{ type: 'sync' }, ...(mayCrash ? cuts : [])];
    }
    if (scope.transactions.every((transaction) => core.stateOf(transaction) === 'spent')) return [];
    return [
      ...this.#vertexMoves(state),
      ...(ticks < scope.ticks && !(scope.others === 'alike' && ownReport(honest)) ? [{ type: 'tick' } as const] : []),
      ...(core.height < scope.checkpoints && !isEarly ? this.#checkpointMoves(state) : []),
      ...(mayCrash ? [{ type: 'crash', written: 0, writing } as const] : []),
    ];
  }

  apply(state: State, move: Move): boolean {
    const { honest } = state;
    if (move.type === 'vertex') this.#send(state, move.vertex, move.isAsked);
    else if (move.type === 'sync') honest.sync();
    else if (move.type === 'tick') {
      state.ticks += 1;
      const report = this.#report(1, honest.core.height + 1, { tips: [], loose: [] }, 'wish');
      honest.step({ type: 'statement', statement: { type: 'report', report } });
      honest.step({ type: 'tick' });
    } else if (move.type === 'crash') {
      state.crashes += 1;
      state.leftOut = [];
      honest.crash(move.written);
    } else if (!this.#certify(state, move)) return false;
    this.#observe(state);
    // Where no crash can come any more, the moment of a sync makes no difference.
    while (state.crashes === this.#scope.crashes && honest.writing > 0) {
      honest.sync();
      this.#observe(state);
    }
    return true;
  }

  /** Lets the votes leave, and checks that nothing accepted is rejected. */
  #observe(state: State): void {
    const { honest } = state;
    const votes = honest.sendVotes();
    if (state.unstored !== null && honest.storedHeight === state.unstored.height) state.unstored = null;
    if (this.#scope.others === 'anything') return;
    const isAccepted = (each: Transaction) =>
      state.accepted.includes(each) || votes.some(({ transaction }) => transaction === each);
    state.accepted = this.#scope.transactions.filter(isAccepted);
  }

  #vertexMoves({ honest: { archive }, leftOut }: State): Move[] {
    const { transactions, vertices, vertexHeightMax, hasParents, limits } = this.#scope;
    const stored = [...archive.vertices].filter(({ issuer }) => issuer === HOSTILE);
    const heights = Array.from({ length: vertexHeightMax + 1 }, (_, height) => height);
    const withParents = (parents: readonly Id[]) =>
      transactions.flatMap((transaction) => heights.map((height) => this.#vertex(transaction, height, parents)));
    let offered = leftOut;
    if (stored.length < vertices) {
      const roots = withParents([]);
      const parents = hasParents ? new Set([...roots, ...stored].map(({ id }) => id)) : [];
      const all = [...roots, ...[...parents].flatMap((parent) => withParents([parent]))];
      offered = [...leftOut, ...all.filter(({ id }) => !archive.has(id))];
    }
    // Two plain rivals can swap their names, so one of them may as well come first.
    if (stored.length === 0 && transactions.length === 2)
      offered = offered.filter((vertex) => vertex.transactions[0] === transactions[0]);
    // A request matters only for a vertex beyond the limit of its issuer.
    const ways = limits.verticesOfIssuer < vertices ? [false, true] : [false];
    return offered.flatMap((vertex) => ways.map((isAsked) => ({ type: 'vertex', vertex, isAsked }) as const));
  }

  #checkpointMoves({ honest, unstored }: State): CheckpointMove[] {
    if (unstored !== null) return [unstored];
    const ids = [...honest.archive.vertices].map(({ id }) => id);
    const move = (majority: CheckpointMove['majority'], ...minorities: Id[]) =>
      this.#intern(`${honest.core.height}/${majority}/${minorities}`, {
        type: 'checkpoint' as const,
        height: honest.core.height + 1,
        majority,
        minorities,
      });
    if (this.#scope.others === 'alike') return ownReport(honest) === undefined ? [] : [move('as the process')];
    return [
      move([]),
      ...ids.map((id) => move([id])),
      ...ids.map((id) => move([], id)),
      ...ids.flatMap((id, place) => ids.slice(place + 1).map((other) => move([], id, other))),
    ];
  }

  #send(state: State, vertex: Vertex, isAsked: boolean): void {
    const { honest } = state;
    const before = honest.core.underWay.vertices;
    // A query about two vertices is answered at once, and leaves nothing behind but the request.
    const query = { type: 'query', poll: 0, vertices: [vertex.id, vertex.id] } as const;
    if (isAsked) honest.step({ type: 'message', from: HOSTILE, message: query });
    honest.take(vertex);
    state.leftOut = state.leftOut.filter((other) => other !== vertex);
    if (honest.core.underWay.vertices === before) state.leftOut = [...state.leftOut, vertex];
  }

  /** @returns false if the reports show a vertex that the process cannot have at this height: nobody would certify that */
  #certify(state: State, move: CheckpointMove): boolean {
    const { honest } = state;
    const { height, majority, minorities } = move;
    const most = majority === 'as the process' ? ownReport(honest)! : { tips: majority, loose: [] };
    const [ofHostile, ofSecond] = minorities.map((id) => ({ tips: [id], loose: [] }));
    const contents = [most, ofSecond ?? most, ofHostile ?? { tips: [], loose: [] }];
    const reports = contents.map((content, place) => this.#report(place + 1, height, content, 'report'));
    honest.archive.put({ kind: 'reports', reports });
    const events = honest.stepAndFind({ type: 'certificates', certificates: [this.#certificate(height, reports)] });
    state.unstored = move;
    for (const { type, transaction: id } of events) {
      const final = type === 'final' && this.#scope.transactions.find((each) => each.id === id);
      const lost = final && state.accepted.find((each) => areRivals(each, final));
      if (lost) violated('acceptance', `${lost.id} was accepted, and its rival ${id} is final`);
    }
    return honest.core.height === height;
  }

  #vertex(transaction: Transaction, height: Height, parents: readonly Id[]): Vertex {
    const id = [`${transaction.id}${height}`, ...parents].join('>');
    return this.#intern(id, {
      id,
      issuer: HOSTILE,
      height,
      parents,
      transactions: [transaction],
      signature: SIGNATURE,
    });
  }

  /** Ids of reports and checkpoints do not depend on their content, so that states which differ only in their past are equal. */
  #report(reporter: NodeIndex, height: Height, { tips, loose }: Pick<Report, 'tips' | 'loose'>, kind: string): Report {
    const id = `${kind} ${reporter}/${height}`;
    const key = `${id}/${tips}/${loose.map(({ vertex }) => vertex)}`;
    return this.#intern(key, { id, reporter, height, tips, loose, signature: SIGNATURE });
  }

  #certificate(height: Height, reports: readonly Report[]): Certificate {
    const id = `checkpoint ${height}`;
    const previous = height === 1 ? '' : `checkpoint ${height - 1}`;
    const signers = reports.map(({ reporter }) => reporter);
    const ballot = {
      id,
      voter: 1,
      signers,
      kind: 'finalize',
      height,
      view: 0,
      checkpoint: id,
      signature: SIGNATURE,
    } as const;
    const checkpoint = { id, height, previous, reports: reports.map((report) => report.id) };
    return this.#intern(id, { checkpoint, ballots: [ballot] });
  }

  #intern<Value extends object>(key: string, value: Value): Value {
    if (!this.#interned.has(key)) this.#interned.set(key, Object.freeze(value));
    return this.#interned.get(key) as Value;
  }
}

/** The durable report of the process for the next checkpoint. */
function ownReport({ archive, core }: Process): Report | undefined {
  for (const statement of archive.restore()?.statements ?? [])
    if (statement.type === 'report' && statement.report.height === core.height + 1) return statement.report;
  return undefined;
}

/** Every tick is the one at which something is due, except that views and polls never end. */
function configFor({ limits }: Scope): ConsensusConfig {
  return {
    limits: Object.freeze({ ...limits }),
    index: 0,
    stakes: Object.freeze([...STAKES]),
    ...pollParameters(STAKES.reduce((sum, stake) => sum + stake)),
    pollsMax: 1,
    pollTimeoutTicks: NEVER,
    pollTicks: NEVER,
    vertexTicks: 0,
    checkpointTicks: 0,
    viewTicks: NEVER,
    repeatTicks: 1,
  };
}
