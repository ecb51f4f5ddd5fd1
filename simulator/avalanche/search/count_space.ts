import { BEGINNING, Chain } from '../../../services/avalanche/core/chain.ts';
import { resolve } from '../../../services/avalanche/core/resolve.ts';
import { consensusRules } from '../../../services/avalanche/core/rules.ts';
import type { ChainSnapshot, Limits, Report, Transaction, Vertex } from '../../../services/avalanche/core/types.ts';
import type { Space } from '../../space.ts';
import { violated } from '../../types.ts';
import { shareInput } from '../duties.ts';
import { LEAST_LIMITS } from '../limits.ts';
import { SIGNATURE } from '../node.ts';
import { CHAINED } from './scopes.ts';

/** With two heights for votes, a checkpoint can leave anything contested before the first vote. */
const LIMITS: Limits = { ...LEAST_LIMITS, votingHeights: 2, vertexHeights: 4, sequenceWindow: 2 };
/** Every remainder of a division by three is among them. */
const NODES = [4, 5, 6, 7];

/** A set of the three transactions: bit i stands for the i-th of `CHAINED`. */
type Shown = number;
const [R, T, U] = [1, 2, 4];
const ANYTHING: readonly Shown[] = [0, R, T, R | T, U, R | U, T | U, R | T | U];

interface State {
  /** 0 until the first move has chosen it. */
  nodes: number;
  /** Whether the ids of the transactions are in reverse order. Ids break ties. */
  isReversed: boolean;
  /** The transaction that has the votes: R with one rival, or T with two. */
  strong: Shown;
  chain: ChainSnapshot;
}

type Move =
  | { readonly type: 'network'; readonly nodes: number; readonly isReversed: boolean; readonly strong: Shown }
  /** `isBeforeVotes`: the voters vote only after this checkpoint, so their reports may show anything. */
  | { readonly type: 'checkpoint'; readonly reports: readonly Shown[]; readonly isBeforeVotes: boolean };

/**
 * The counting part of the argument, on the real `resolve`. The least number of nodes that make a transaction strong have voted for
 * it in a vertex of height 0, and keep their duties. All other nodes report anything, and the leader takes any quorum.
 */
export class CountSpace implements Space<State, Move> {
  readonly name = 'count';
  readonly bounds =
    `${NODES[0]} to ${NODES.at(-1)} nodes, 3 transactions, ${LIMITS.votingHeights + 1} checkpoints, every quorum of reports`;
  readonly cacheFields = [];
  readonly #votersMissing: number;

  /** @param votersMissing for a planted bug: so many voters fewer than make a transaction strong */
  constructor(votersMissing = 0) {
    this.#votersMissing = votersMissing;
  }

  start(): State {
    return { nodes: 0, isReversed: false, strong: R, chain: BEGINNING };
  }

  moves(state: State): Move[] {
    const { nodes, chain } = state;
    if (nodes === 0)
      return NODES.flatMap((count) =>
        [false, true].flatMap((isReversed) =>
          [R, T].map((strong): Move => ({ type: 'network', nodes: count, isReversed, strong })),
        ),
      );
    const strong = strongOf(state);
    if (new Chain(LIMITS, chain).stateOf(strong) === 'spent') return [];
    const voters = Math.floor((2 * nodes) / 3) + 1 - this.#votersMissing;
    const isContested = chain.contested.some((each) => shareInput(each, strong));
    // A voter that votes after its report shows no rival. It shows its choice if that is contested, or if it cannot vote any more.
    const mustShow = isContested || chain.height >= LIMITS.votingHeights;
    const withoutRivals = state.strong === R ? [0, U, R, R | U] : [0, T];
    const ofVoters = withoutRivals.filter((shown) => !mustShow || (shown & state.strong) !== 0);
    const isQuorum = (reports: readonly Shown[]) => consensusRules.isQuorum(reports.length, nodes);
    const others = multisets(ANYTHING, nodes - voters);
    const dutiful = multisets(ofVoters, voters).flatMap((some) => others.map((more) => [...some, ...more]));
    const early = chain.height + 1 < LIMITS.votingHeights ? multisets(ANYTHING, nodes) : [];
    return [
      ...dutiful.filter(isQuorum).map((reports): Move => ({ type: 'checkpoint', reports, isBeforeVotes: false })),
      ...early.filter(isQuorum).map((reports): Move => ({ type: 'checkpoint', reports, isBeforeVotes: true })),
    ];
  }

  apply(state: State, move: Move): boolean {
    if (move.type === 'network') {
      state.nodes = move.nodes;
      state.isReversed = move.isReversed;
      state.strong = move.strong;
      return true;
    }
    const transactions = transactionsOf(state);
    const strong = strongOf(state);
    const chain = new Chain(LIMITS, state.chain);
    const height = chain.height + 1;
    // A report counts by its transactions alone, so one vertex can stand for all that hold them.
    const vertex: Vertex = { id: 'all', issuer: 0, height: 0, parents: [], transactions, signature: SIGNATURE };
    const reports = move.reports.map((shown, reporter): Report => {
      const loose = [0, 1, 2].filter((index) => (shown >> index) & 1).map((index) => ({ vertex: vertex.id, index }));
      return { id: `${reporter}`, reporter, height, tips: [], loose, signature: SIGNATURE };
    });
    const resolution = resolve(reports, chain, Array<number>(state.nodes).fill(1), () => vertex);
    chain.advance(`${height}`, resolution);
    state.chain = chain.snapshot();
    if (resolution.final.some(({ id }) => id === strong.id)) return true;
    const isRejected = chain.stateOf(strong) === 'spent';
    // Nobody votes for what is rejected.
    if (move.isBeforeVotes) return !isRejected;
    if (isRejected) violated('strong', 'a transaction has enough votes, and its rival is final');
    if (height > LIMITS.votingHeights)
      violated('strong', `a transaction has enough votes, and is not final at checkpoint ${height}`);
    return true;
  }

  describe(move: Move): string {
    if (move.type === 'network')
      return `${move.nodes} nodes; ${move.isReversed ? 'U' : 'R'} has the lowest id; ${move.strong === R ? 'R' : 'T'} gets the votes`;
    const names = (shown: Shown) => CHAINED.filter((_, index) => (shown >> index) & 1).map(({ id }) => id);
    const reports = move.reports.map((shown) => names(shown).join('+') || 'nothing');
    return `a checkpoint${move.isBeforeVotes ? ' before the votes' : ''} whose reports show ${reports.join(', ')}`;
  }
}

const REVERSED = CHAINED.map((each, index) => ({ ...each, id: CHAINED[2 - index]!.id }));

function transactionsOf({ isReversed }: State): readonly [Transaction, ...Transaction[]] {
  return isReversed ? [REVERSED[0]!, ...REVERSED.slice(1)] : CHAINED;
}

function strongOf(state: State): Transaction {
  return transactionsOf(state)[Math.log2(state.strong)]!;
}

/** Every way to take up to `sizeMax` of the items, with repetition and without regard to order. */
function multisets(items: readonly Shown[], sizeMax: number): Shown[][] {
  if (sizeMax === 0) return [[]];
  const beginningWith = (item: Shown, place: number) =>
    multisets(items.slice(place), sizeMax - 1).map((rest) => [item, ...rest]);
  return [[], ...items.flatMap(beginningWith)];
}
