/** What a trial has seen of the system, apart from its checkers. A search draws its next trials from that. */

import { dirname } from 'node:path';
import { readTimings } from '../../inputs/history/timings.ts';
import type { ClusterNode } from '../../members/types.ts';
import type { Observations } from '../../members/watch/cluster_watch.ts';
import { DOWN } from '../../members/watch/member_view.ts';
import { FAULTS } from '../../model/fault_kinds.ts';
import { type FaultRecord, injectionName, type RunRecord, struckMembers } from '../../model/record.ts';
import { tookEffect } from '../../model/safety.ts';
import type { RoleChange, TrialInjection, TrialResult } from '../../model/trial.ts';
import { readLogPatterns } from './log_patterns.ts';

export type Observed = Pick<TrialResult, 'injections' | 'loadSeconds' | 'timings' | 'logPatterns' | 'roleChanges'>;

type Recorded = Pick<RunRecord, 'faults' | 'load'>;

/** A node that dies at a call may be seen down so long before its fault is dated. */
const DATED_WITHIN_MS = 100;

/** @param seen undefined if the load did not begin */
export async function observedIn(
  record: Recorded,
  seen: Observations | undefined,
  members: readonly Pick<ClusterNode, 'index' | 'name'>[],
  logDirectory: string,
): Promise<Observed> {
  const { faults, load } = record;
  const from = load?.from ?? 0;
  const roleChanges = (seen?.roles ?? []).map(({ at, node, role }) => ({ atMs: at - from, node, role }));
  const writes = await writesBefore(faults, from, dirname(logDirectory));
  const injections = faults.map((fault) => injectionOf(fault, from, roleChanges, writes.get(fault) ?? 0));
  if (seen === undefined || load?.to === undefined) return { injections };
  const { to } = load;
  const away = new Map(members.map(({ index, name }) => [name, timesAway(index, faults, seen)]));
  const isUnderLoad = (member: string, at: number) =>
    at >= from && at <= to && !away.get(member)!.some(([begin, end]) => begin <= at && at <= end);
  const logPatterns = await readLogPatterns(logDirectory, [...away.keys()], isUnderLoad);
  return { injections, loadSeconds: (to - from) / 1000, timings: seen.timings, logPatterns, roleChanges };
}

/** Counts for each injection the writes that were acknowledged since the one before it. */
async function writesBefore(faults: readonly FaultRecord[], loadFrom: number, runDirectory: string) {
  const injected = faults.filter(({ injectedAt }) => injectedAt).sort((a, b) => a.injectedAt! - b.injectedAt!);
  const counts = new Map<FaultRecord, number>();
  if (injected.length === 0) return counts;
  await readTimings(runDirectory, ({ kind, outcome, start, ms }) => {
    if (kind !== 'write' || outcome !== 'ok' || start + ms! < loadFrom) return;
    const next = injected.find(({ injectedAt }) => start + ms! < injectedAt!);
    if (next !== undefined) counts.set(next, (counts.get(next) ?? 0) + 1);
  });
  return counts;
}

function injectionOf(
  fault: FaultRecord,
  loadFrom: number,
  changes: readonly RoleChange[],
  writes: number,
): TrialInjection {
  const { kind, injectedAt, groups, noEffect, error } = fault;
  const hasStruck = tookEffect(fault);
  const atMs = injectedAt === undefined ? undefined : injectedAt - loadFrom;
  const nodes = atMs === undefined ? [] : (groups?.[0] ?? struckMembers(fault));
  const counts = ({ role, atMs: since }: RoleChange) => since <= atMs! - (role === DOWN ? DATED_WITHIN_MS : 0);
  const roleOf = (node: number) => {
    const own = changes.filter((change) => change.node === node);
    return (own.findLast(counts) ?? own[0])?.role ?? 'follower';
  };
  return {
    name: injectionName(fault),
    kind,
    hasStruck,
    writesBefore: writes,
    ...(atMs !== undefined && { atMs }),
    ...(fault.healedAt !== undefined && { healedAtMs: fault.healedAt - loadFrom }),
    nodes,
    roles: nodes.map(roleOf),
    ...(groups && atMs !== undefined && { groups }),
    ...(!hasStruck && { whyNot: noEffect ?? error ?? 'it could not start in time' }),
  };
}

/** Returns the spans from each fault that has ended the member until it was ready again. */
function timesAway(member: number, faults: readonly FaultRecord[], { readyAgain }: Observations): [number, number][] {
  return faults.flatMap((fault): [number, number][] => {
    const { kind, injectedAt, healedAt = injectedAt } = fault;
    const endsNode = FAULTS[kind].restartsNode || FAULTS[kind].family === 'membership';
    if (injectedAt === undefined || !endsNode || !struckMembers(fault).includes(member)) return [];
    const since = FAULTS[kind].restartsNode ? healedAt! : injectedAt;
    const back = readyAgain.find(({ node, at }) => node === member && at >= since);
    return [[injectedAt, back?.at ?? Number.POSITIVE_INFINITY]];
  });
}
