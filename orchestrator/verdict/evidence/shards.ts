/** Evidence that each fault in a system with shards met data of the load. One that struck only other shards tested nothing. */

import { listText } from '../../../basics/list_text.ts';
import type { FaultRecord, RunRecord } from '../../model/record.ts';
import { knowsHolders, type ShardMap, shardsText } from '../../model/shards.ts';
import { missing, type RawFinding, shown } from './inputs.ts';

/** A call that a fault holds up may fail this long after the heal. */
const AFTER_HEAL_MS = 2000;

interface Meeting {
  readonly hasMet: boolean;
  readonly text: string;
}

export function shardFindings({ shards, scenario, faults, checkers, members }: RunRecord): RawFinding[] {
  if (shards === undefined) return [];
  return scenario.faults.flatMap(({ name, kind, target }) => {
    const injected = faults.filter(
      (fault) => fault.name === name && fault.injectedAt !== undefined && fault.error === undefined,
    );
    const meetings = injected.flatMap((fault) => {
      const meeting = meetingOf(fault, shards, checkers?.ownKeys);
      const roles = members?.[fault.node!]?.states.findLast(({ at }) => at <= fault.injectedAt!)?.shards;
      if (!meeting?.hasMet || roles === undefined) return meeting ?? [];
      return { ...meeting, text: `${meeting.text}; it was ${roles}` };
    });
    const met = meetings.findLast(({ hasMet }) => hasMet);
    if (met !== undefined) return [shown(`${name}: ${met.text}`)];
    // An injection to which shards make no difference is evidence.
    if (meetings.length < injected.length) return [];
    return meetings.slice(-1).map(({ text }) => missing(`fault "${name}" (${kind} ${target}) ${text}`));
  });
}

/** Returns undefined for a fault that concerns all shards alike, such as one on a router or a controller. */
function meetingOf(
  fault: FaultRecord,
  map: ShardMap,
  ownKeys: Readonly<Record<string, number>> | undefined,
): Meeting | undefined {
  const struck = struckNodes(fault).filter((index) => index < map.nodes.length);
  if (fault.kind === 'silence' || struck.length === 0 || struck.length === map.nodes.length) return undefined;
  if (knowsHolders(map)) return byHoldings(fault, struck, map);
  const counts = struck.map((index) => ownKeys?.[index]);
  if (counts.some(Boolean)) return { hasMet: true, text: `${names(struck)} held some of the load's keys` };
  if (counts.every((count) => count === 0))
    return { hasMet: false, text: `hit none of the load's data: ${names(struck)} held none of its keys at the end` };
  const { from, to } = spanOf(fault);
  if (map.troubles.some((trouble) => trouble.from <= to + AFTER_HEAL_MS && trouble.to >= from))
    return { hasMet: true, text: "the load's calls failed or hung during the fault" };
  const remedy = 'add `shardOf` and `shards()`, which report what each node holds';
  return { hasMet: false, text: `may have hit none of the load's data: no call failed or hung; ${remedy}` };
}

function byHoldings(fault: FaultRecord, struck: readonly number[], { nodes, used }: ShardMap): Meeting | undefined {
  if (struck.some((index) => nodes[index]!.held === undefined)) return undefined;
  const { from, to } = spanOf(fault);
  const held = struck
    .flatMap((index) => Object.entries(nodes[index]!.held!))
    .filter(([, span]) => span.from <= to && (span.to ?? to) >= from)
    .map(([shard]) => shard);
  const inUse = Object.keys(used).filter((shard) => used[shard]!.from <= to);
  const met = inUse.filter((shard) => held.includes(shard));
  if (met.length > 0) return { hasMet: true, text: `${names(struck)} held ${shardsText(met)}, which the load used` };
  const what = `${names(struck)} held ${shardsText([...new Set(held)])}, and the load used ${shardsText(inUse)}`;
  return {
    hasMet: false,
    text: `hit none of the load's data: ${what}; target \`leader\`, or give the load more \`keys\``,
  };
}

/** Of groups that a fault separates, the largest is not struck, unless another is as large. */
function struckNodes({ node, nodes, groups }: FaultRecord): readonly number[] {
  if (groups === undefined) return nodes ?? (node === undefined ? [] : [node]);
  const bySize = groups.toSorted((one, other) => other.length - one.length);
  return (bySize[0]!.length === bySize[1]?.length ? bySize : bySize.slice(1)).flat();
}

function spanOf({ injectedAt, healedAt, recoveredAt }: FaultRecord): { from: number; to: number } {
  return { from: injectedAt!, to: healedAt === undefined ? Number.POSITIVE_INFINITY : (recoveredAt ?? healedAt) };
}

function names(nodes: readonly number[]): string {
  return listText(nodes.map((index) => `node ${index}`));
}
