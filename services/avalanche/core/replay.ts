import { fail } from '../../../basics/assert.ts';
import type { Consensus } from './consensus.ts';
import type { Certificate, Id, Input, Report, Vertex } from './types.ts';

interface Content {
  readonly vertices: readonly Vertex[];
  readonly reports: readonly Report[];
}

/**
 * Replays stored certificates to a node after a restart. Yields the ids that the node asks for, and takes the content that was found.
 * @param idleTicksMax how many ticks may pass without progress before it throws
 * @throws when something is missing: what a checkpoint speaks of is durable before its certificate
 */
export function* replay(
  node: Consensus,
  certificates: readonly Certificate[],
  idleTicksMax: number,
): Generator<readonly Id[], void, Content> {
  const { height } = certificates.at(-1)!.checkpoint;
  let input: Input = { type: 'certificates', certificates };
  for (let silent = 0; node.height < height; silent++) {
    if (silent > idleTicksMax) fail(`the archive is missing content of checkpoint ${node.height + 1}`);
    const { wanted } = node.step(input);
    const found = yield wanted.flatMap(({ ids }) => ids);
    const isFound = found.vertices.length + found.reports.length > 0;
    // It asks in its own time.
    input = isFound ? { type: 'found', ...found } : { type: 'tick' };
    if (isFound) silent = 0;
  }
}
