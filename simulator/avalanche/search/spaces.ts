import type { Space } from '../../space.ts';
import type { AvalancheVariation } from '../types.ts';
import { CountSpace } from './count_space.ts';
import { ProcessSpace } from './process_space.ts';
import { SCOPES } from './scopes.ts';

/** The two halves of the argument: a process keeps its duties whatever others do, and the duties make a strong transaction final. */
export function avalancheSpaces(variation: AvalancheVariation): Space[] {
  return [new CountSpace(variation.votesMissing), ...SCOPES.map((scope) => new ProcessSpace(scope, variation))];
}
