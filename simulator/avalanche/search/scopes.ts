import { LIMITS } from '../../../services/avalanche/core/limits.ts';
import type { Height, Id, Limits, Transaction, Vertex } from '../../../services/avalanche/core/types.ts';

/** The bounds of one search of the voter. */
export interface Scope {
  readonly name: string;
  readonly formerName?: string;
  /** What the caller may offer, at any time and as often as it likes. */
  readonly vertices: readonly Vertex[];
  readonly checkpoints: number;
  readonly limits: Limits;
}

const NOTHING = new Uint8Array(0);

function spending(id: Id, ...sequences: number[]): Transaction {
  return Object.freeze({ id, account: 'payer', sequences, payload: NOTHING, publicKey: NOTHING, signature: NOTHING });
}

/** Its id names its transactions and its height, as in "R+U@0". */
function vertex(transactions: Transaction[], height: Height, parents: Id[] = []): Vertex {
  const id = `${transactions.map((each) => each.id).join('+')}@${height}`;
  return Object.freeze({ id, issuer: 1, height, parents, transactions, signature: NOTHING });
}

/** T is a rival of both R and U. */
export const CHAINED = [spending('R', 0), spending('T', 0, 1), spending('U', 1)] as const;
const [R, T, U] = CHAINED;
/** V is premature until R or T is final. */
const V = spending('V', 2);

/** A vertex gets votes at its own height only, and is void two checkpoints later. */
const SHORT: Limits = { ...LIMITS, votingHeights: 1, vertexHeights: 3, sequenceWindow: 2 };

export const SCOPES: readonly Scope[] = [
  {
    name: 'reversal',
    formerName: 'reversal-on-request',
    vertices: [vertex([R], 0), vertex([T], 0), vertex([R], 1), vertex([T], 2)],
    checkpoints: 3,
    limits: { ...SHORT, verticesVoted: 2 },
  },
  {
    name: 'guests',
    formerName: 'guests-on-request',
    vertices: [vertex([R], 0), vertex([R], 1), vertex([T], 1), vertex([T], 2)],
    checkpoints: 2,
    limits: { ...SHORT, verticesVoted: 1 },
  },
  {
    name: 'left-out',
    vertices: [vertex([R, U], 0), vertex([R, U], 1), vertex([T], 2)],
    checkpoints: 2,
    limits: { ...SHORT, record: 10 },
  },
  {
    name: 'parents',
    vertices: [vertex([R], 0), vertex([T], 0), vertex([U], 0, ['T@0']), vertex([V], 1, ['R@0', 'U@0'])],
    checkpoints: 1,
    limits: { ...SHORT, votingHeights: 2, vertexHeights: 4 },
  },
  {
    name: 'old-parents',
    vertices: [vertex([R], 0), vertex([U], 1, ['R@0']), vertex([T], 2, ['U@1'])],
    checkpoints: 2,
    limits: SHORT,
  },
  {
    name: 'inputs',
    vertices: [vertex([R], 0), vertex([T], 0), vertex([U], 1)],
    checkpoints: 2,
    limits: { ...SHORT, votingHeights: 2, vertexHeights: 4 },
  },
];
