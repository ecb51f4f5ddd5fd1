import type { Space } from '../../space.ts';
import { agreementSpaces } from '../agreement/spaces.ts';
import type { AvalancheVariation } from '../types.ts';
import { CountSpace } from './count_space.ts';
import { SCOPES } from './scopes.ts';
import { VoterSpace } from './voter_space.ts';

/** The two halves of the argument: the voter keeps its duties whatever it is asked, and the duties make a strong transaction final. */
export function avalancheSpaces(variation: AvalancheVariation): Space[] {
  return [
    new CountSpace(variation.votesMissing),
    ...SCOPES.map((scope) => new VoterSpace(scope, variation.rules?.Voter)),
    ...agreementSpaces(variation),
  ];
}
