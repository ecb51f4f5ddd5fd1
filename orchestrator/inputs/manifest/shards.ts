/** The rules for a manifest's `shardOf` and `routes`. */
import type { SystemManifest } from '../../../api/system.ts';

export function* shardMistakes({ shardOf, routes, connect, connectFor, checkers }: SystemManifest): Iterable<string> {
  if (shardOf !== undefined && connect === undefined)
    yield 'it has `shardOf`, which needs `connect`: for a load script that finds the nodes itself, set `routes: true`';
  if (routes && (connect ?? checkers) === undefined) yield 'it has `routes`, which needs `connect` or `checkers`';
  if ((routes || shardOf) && checkers?.state !== undefined)
    yield 'it has shards and `checkers.state`: the nodes of different shards have different states, so remove `state`';
  if (shardOf !== undefined && !routes && checkers !== undefined && connectFor !== 'workloads')
    yield 'it has `shardOf` and `checkers`: shards are read through `connect`, so remove `checkers`';
}
