import { LIMITS } from '../../../services/avalanche/core/limits.ts';
import type { Height, Id, Limits, Transaction } from '../../../services/avalanche/core/types.ts';
import { LEAST_LIMITS } from '../limits.ts';

/** The bounds of one search of a process. */
export interface Scope {
  readonly name: string;
  /**
   * `anything`: the adversary has all other keys and makes any checkpoint, and the process must keep its duties.
   * `alike`: one node in seven is hostile. The other five get the same inputs as the process and do the same, so what it
   * votes for is accepted, and must not be rejected.
   */
  readonly others: 'anything' | 'alike';
  /** A vertex holds one of these. */
  readonly transactions: readonly Transaction[];
  /** Vertices of the hostile issuer, and their greatest height. */
  readonly vertices: number;
  readonly vertexHeightMax: Height;
  /** Whether a vertex may have a parent, which may come later or never. */
  readonly hasParents: boolean;
  readonly checkpoints: number;
  /** A process reports at its first tick after a checkpoint, and issues orphans again at later ones. */
  readonly ticks: number;
  readonly crashes: number;
  /** Whether checkpoints and crashes come only after all vertices, which leaves far fewer orders. */
  readonly verticesFirst?: boolean;
  readonly limits: Limits;
}

const NOTHING = new Uint8Array(0);

function spending(id: Id, ...sequences: number[]): Transaction {
  return Object.freeze({ id, account: 'payer', sequences, payload: NOTHING, publicKey: NOTHING, signature: NOTHING });
}

/** Two transactions that spend the same input. */
const RIVALS = [spending('R', 0), spending('T', 0)];
/** T is a rival of both R and U. */
export const CHAINED = [spending('R', 0), spending('T', 0, 1), spending('U', 1)] as const;

/** With these limits every vertex of the hostile issuer is taken and voted on. */
const UNCROWDED: Limits = {
  ...LEAST_LIMITS,
  sequenceWindow: 2,
  verticesOfIssuer: LIMITS.verticesOfIssuer,
  verticesVoted: LIMITS.verticesVoted,
};
/** The first vertex of an issuer is always taken, the second one only on request, and the third is a guest. */
const ONE_ON_REQUEST: Limits = { ...LEAST_LIMITS, verticesVoted: 2 };

const DUTIES = {
  others: 'anything',
  transactions: RIVALS,
  vertices: 3,
  vertexHeightMax: 2,
  hasParents: false,
  checkpoints: 2,
  ticks: 1,
  crashes: 1,
} as const;
const REVERSAL = { ...DUTIES, others: 'alike', checkpoints: 3, ticks: 3 } as const;

export const SCOPES: readonly Scope[] = [
  { ...REVERSAL, name: 'reversal', limits: LEAST_LIMITS },
  { ...REVERSAL, name: 'reversal-on-request', limits: ONE_ON_REQUEST },
  { ...DUTIES, name: 'guests', limits: LEAST_LIMITS },
  { ...DUTIES, name: 'guests-on-request', limits: ONE_ON_REQUEST },
  { ...DUTIES, name: 'parents', limits: UNCROWDED, hasParents: true, vertexHeightMax: 0 },
  {
    ...DUTIES,
    name: 'left-out',
    limits: { ...UNCROWDED, verticesOfIssuer: 1, votingHeights: 2, vertexHeights: 4 },
    transactions: [...CHAINED, spending('X', 0)],
    vertices: 4,
    vertexHeightMax: 0,
    checkpoints: 1,
    ticks: 0,
    verticesFirst: true,
  },
  { ...DUTIES, name: 'inputs', limits: UNCROWDED, transactions: CHAINED, vertexHeightMax: 1 },
];

export function describeScope(scope: Scope): string {
  const { transactions, vertices, vertexHeightMax, hasParents, checkpoints, ticks, crashes } = scope;
  const heights = vertexHeightMax === 0 ? 'height 0' : `heights 0 to ${vertexHeightMax}`;
  return [
    `${transactions.length} transactions`,
    `${vertices} vertices of ${heights}${hasParents ? ' with parents' : ''}${scope.verticesFirst ? ' before all else' : ''}`,
    `${checkpoints} ${checkpoints === 1 ? 'checkpoint' : 'checkpoints'}`,
    `${ticks} ${ticks === 1 ? 'tick' : 'ticks'}`,
    `${crashes} ${crashes === 1 ? 'crash' : 'crashes'}`,
  ].join(', ');
}
