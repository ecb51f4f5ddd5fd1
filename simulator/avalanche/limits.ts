import type { Prng } from '../../basics/prng.ts';
import { LIMITS } from '../../services/avalanche/core/limits.ts';
import type { Limits } from '../../services/avalanche/core/types.ts';
import { drawLimits, type SmallLimits } from '../limits.ts';

/** The first value of each is the least that the core allows. */
const SMALL: SmallLimits<Limits> = {
  votingHeights: [1, 2],
  vertexHeights: [3, 4, 5],
  recentHeights: [1, 2],
  sequenceWindow: [1, 2, 4],
  parents: [1, 2],
  transactions: [1, 2],
  verticesOfIssuer: [1, 2, 4],
  verticesVoted: [1, 2, 4, 8],
  record: [32, 128],
  orphans: [1, 2],
  crowd: [1, 2, 8],
  verticesInQuery: [1, 2],
  heldQueries: [1, 2],
  namedVertices: [1, 2],
  earlyStatements: [1, 2],
  variants: [1, 2],
  viewsAhead: [1, 2],
  // A view must be able to grow beyond the delays of a healed network.
  viewTimeoutFactorMax: [8, 12],
};

export const LEAST_LIMITS = Object.fromEntries(
  Object.entries(SMALL).map(([name, [least]]) => [name, least]),
) as unknown as Limits;

export function drawAvalancheLimits(random: Prng): Limits {
  const drawn = drawLimits(random, LIMITS, SMALL);
  return {
    ...drawn,
    votingHeights: Math.min(drawn.votingHeights, drawn.vertexHeights - 2),
    verticesOfIssuer: Math.min(drawn.verticesOfIssuer, drawn.verticesVoted),
  };
}
