import { assert } from '../../../basics/assert.ts';
import { VERTICES_OF_ISSUER_MAX, VERTICES_VOTED_MAX } from './graph.ts';
import {
  type Limits,
  PARENTS_MAX,
  RECENT_HEIGHTS_MAX,
  SEQUENCE_WINDOW,
  TRANSACTIONS_MAX,
  VERTEX_HEIGHTS_MAX,
  VOTING_HEIGHTS_MAX,
} from './types.ts';

/** The limits of real processes. */
export const LIMITS: Limits = {
  votingHeights: VOTING_HEIGHTS_MAX,
  vertexHeights: VERTEX_HEIGHTS_MAX,
  recentHeights: RECENT_HEIGHTS_MAX,
  sequenceWindow: SEQUENCE_WINDOW,
  parents: PARENTS_MAX,
  transactions: TRANSACTIONS_MAX,
  verticesOfIssuer: VERTICES_OF_ISSUER_MAX,
  verticesVoted: VERTICES_VOTED_MAX,
  record: 250_000,
  orphans: 4096,
  crowd: 4096,
  verticesInQuery: 128,
  heldQueries: 256,
  namedVertices: 256,
  earlyStatements: 8,
  variants: 4,
  viewsAhead: 16,
  viewTimeoutFactorMax: 32,
};

/** @throws if the limits contradict each other */
export function assertLimits({ votingHeights, vertexHeights, verticesOfIssuer, verticesVoted }: Limits): void {
  // The last vote may follow the report for one checkpoint, so the vertex must last until the checkpoint after that.
  assert(
    vertexHeights >= votingHeights + 2,
    `vertexHeights = ${vertexHeights}, votingHeights = ${votingHeights}: requires vertexHeights ≥ votingHeights + 2`,
  );
  assert(
    verticesVoted >= verticesOfIssuer,
    `verticesVoted = ${verticesVoted}, verticesOfIssuer = ${verticesOfIssuer}: requires verticesVoted ≥ verticesOfIssuer`,
  );
}
