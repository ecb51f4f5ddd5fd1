import { BEGINNING, Chain } from '../../../services/avalanche/core/chain.ts';
import { inputsOf } from '../../../services/avalanche/core/inputs.ts';
import { resolve } from '../../../services/avalanche/core/resolve.ts';
import { consensusRules } from '../../../services/avalanche/core/rules.ts';
import type { ChainSnapshot, Limits, Report, Transaction, Vertex } from '../../../services/avalanche/core/types.ts';
import type { Space } from '../../space.ts';
import { violated } from '../../types.ts';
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
  chain: ChainSnapshot;
}

type Move =
  | { readonly type: 'network'; readonly nodes: number; readonly isReversed: boolean }
  /** `isBeforeVotes`: the voters of R vote only after this checkpoint, so their reports may show anything. */
  | { readonly type: 'checkpoint'; readonly reports: readonly Shown[]; readonly isBeforeVotes: boolean };

/**
 * The counting part of the argument, on the real `resolve`. The least number of nodes that make R strong have voted for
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
    return { nodes: 0, isReversed: false, chain: BEGINNING };
  }

  moves(state: State): Move[] {
    const { nodes, chain } = state;
    if (nodes === 0)
      return NODES.flatMap((count) =>
        [false, true].map((isReversed) => ({ type: 'network', nodes: count, isReversed })),
      );
    const [strong] = transactionsOf(state);
    if (new Chain(LIMITS, chain).stateOf(strong) === 'spent') return [];
    const voters = Math.floor((2 * nodes) / 3) + 1 - this.#votersMissing;
    const isContested = chain.contested.some((each) => inputsOf(each).includes(inputsOf(strong)[0]!));
    // A voter that votes after its report shows no rival. It shows R if that is contested, or if it cannot vote any more.
    const ofVoters = isContested || chain.height >= LIMITS.votingHeights ? [R, R | U] : [0, U, R, R | U];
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
      return true;
    }
    const transactions = transactionsOf(state);
    const [strong] = transactions;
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
    if (isRejected) violated('strong', 'R has enough votes, and its rival T is final');
    if (height > LIMITS.votingHeights)
      violated('strong', `R has enough votes, and is not final at checkpoint ${height}`);
    return true;
  }

  describe(move: Move): string {
    if (move.type === 'network') return `${move.nodes} nodes; ${move.isReversed ? 'U' : 'R'} has the least id`;
    const names = (shown: Shown) => CHAINED.filter((_, index) => (shown >> index) & 1).map(({ id }) => id);
    const reports = move.reports.map((shown) => names(shown).join('+') || 'nothing');
    return `a checkpoint${move.isBeforeVotes ? ' before the votes' : ''} whose reports show ${reports.join(', ')}`;
  }
}

const REVERSED = CHAINED.map((each, index) => ({ ...each, id: CHAINED[2 - index]!.id }));

function transactionsOf({ isReversed }: State): readonly [Transaction, ...Transaction[]] {
  return isReversed ? [REVERSED[0]!, ...REVERSED.slice(1)] : CHAINED;
}

/** Every way to take up to `sizeMax` of the items, with repetition and without regard to order. */
function multisets(items: readonly Shown[], sizeMax: number): Shown[][] {
  if (sizeMax === 0) return [[]];
  const beginningWith = (item: Shown, place: number) =>
    multisets(items.slice(place), sizeMax - 1).map((rest) => [item, ...rest]);
  return [[], ...items.flatMap(beginningWith)];
}
