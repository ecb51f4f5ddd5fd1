/** Compares the replicas of each shard with each other. */
import { counted } from '../../../basics/counted.ts';
import type { NoResult } from '../../../checkers/index.ts';
import type { ConvergenceResult } from '../../model/checkers.ts';
import type { FinalReaderInput, WatchedShard } from '../final_reader.ts';
import { checkConvergence, type NodesInput } from '../replicas/check_convergence.ts';
import { watchStates } from '../replicas/state_watch.ts';
import { byShardText, Layout } from './layout.ts';

const NO_REPLICAS: NoResult = {
  problem:
    'the driver does the routing, so Gameday cannot tell which nodes are replicas of each other: add `shardOf` and `shards()`',
  isNotAsked: true,
};

/** One shard that has not converged is a finding, whatever is known of the others. */
export async function checkShardConvergence(
  shards: readonly WatchedShard[],
  input: NodesInput,
  cluster: Pick<FinalReaderInput, 'nodes' | 'terms' | 'signal'>,
): Promise<{ readonly result: ConvergenceResult } | NoResult> {
  if (shards.length === 0) return NO_REPLICAS;
  const { map } = await Layout.ask(cluster);
  const { hooks, exemption } = input;
  const outcomes = await Promise.all(
    shards.map(async ({ name, nodes, terms, watch }) => {
      // A node's `state()` covers all of its shards.
      const holdings = new Set(
        nodes.map(({ index }) =>
          Object.keys(map.nodes[index]!.shards ?? {})
            .sort()
            .join(),
        ),
      );
      const outcome = await checkConvergence({
        ...input,
        nodes,
        byState: async () =>
          holdings.size > 1 ? undefined : watchStates(hooks, nodes, { ...terms, exemption }, cluster.signal),
        byEntries: async (stillMsMax) => watch?.settle(exemption === undefined, stillMsMax),
      });
      return { name, ...outcome };
    }),
  );
  const results = outcomes.filter((outcome) => 'result' in outcome);
  const problems = outcomes.filter((outcome) => 'problem' in outcome);
  const stuck = results.filter(({ result }) => !result.converged);
  const open = problems.find(({ isNotAsked }) => !isNotAsked) ?? (results.length === 0 ? problems[0] : undefined);
  if (stuck.length === 0 && open !== undefined)
    return { problem: `in shard ${open.name}, ${open.problem}`, ...(open.isNotAsked && { isNotAsked: true }) };
  const distinct = (nodes: readonly number[]) => [...new Set(nodes)].sort((a, b) => a - b);
  const rest = problems.length === 0 ? '' : `; ${counted(problems.length, 'shard')} not compared`;
  return {
    result: {
      converged: stuck.length === 0,
      ...(stuck.some(({ result }) => result.hasDiverged) && { hasDiverged: true }),
      nodes: distinct(results.flatMap(({ result }) => result.nodes)),
      odd: distinct(stuck.flatMap(({ result }) => result.odd)),
      reason:
        stuck.length > 0
          ? stuck.map(({ name, result }) => `in shard ${name}, ${result.reason}`).join('; ')
          : byShardText(results.map(({ name, result }) => [name, result.reason])) + rest,
      differentEntries: stuck.reduce((sum, { result }) => sum + result.differentEntries, 0),
      differences: stuck[0]?.result.differences ?? [],
    },
  };
}

/** Returns the first shard whose replicas differed at the last poll. */
export async function differingShard(shards: readonly WatchedShard[]): Promise<WatchedShard | undefined> {
  const settled = await Promise.all(shards.map(({ watch }) => watch?.settle(false)));
  return shards.find((_, place) => (settled[place]?.outcome ?? 'met') !== 'met');
}
