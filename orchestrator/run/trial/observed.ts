/** What a trial has seen of the system, apart from its checkers. A search learns its timing and its crash points from that. */

import { readTimings } from '../../inputs/history/timings.ts';
import type { Observations } from '../../members/watch/cluster_watch.ts';
import { type FaultRecord, injectionName, type RunRecord, struckMembers } from '../../model/record.ts';
import { tookEffect } from '../../model/safety.ts';
import type { TrialInjection, TrialResult } from '../../model/trial.ts';

export type Observed = Pick<TrialResult, 'injections' | 'loadSeconds' | 'roleChanges'>;

type Recorded = Pick<RunRecord, 'faults' | 'load'>;

/** @param seen undefined if the load did not begin */
export async function observedIn(
  record: Recorded,
  seen: Observations | undefined,
  runDirectory: string,
): Promise<Observed> {
  const { faults, load } = record;
  const from = load?.from ?? 0;
  const roleChanges = (seen?.roles ?? []).map(({ at, node, role }) => ({ atMs: at - from, node, role }));
  const writes = await writesBefore(faults, from, runDirectory);
  const injections = faults.map((fault) => injectionOf(fault, from, writes.get(fault) ?? 0));
  if (seen === undefined || load?.to === undefined) return { injections };
  return { injections, loadSeconds: (load.to - from) / 1000, roleChanges };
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

function injectionOf(fault: FaultRecord, loadFrom: number, writes: number): TrialInjection {
  const { kind, injectedAt, groups, noEffect, error } = fault;
  const hasStruck = tookEffect(fault);
  const atMs = injectedAt === undefined ? undefined : injectedAt - loadFrom;
  const nodes = atMs === undefined ? [] : (groups?.[0] ?? struckMembers(fault));
  return {
    name: injectionName(fault),
    kind,
    hasStruck,
    writesBefore: writes,
    ...(atMs !== undefined && { atMs }),
    ...(fault.healedAt !== undefined && { healedAtMs: fault.healedAt - loadFrom }),
    nodes,
    ...(!hasStruck && { whyNot: noEffect ?? error ?? 'it could not start in time' }),
  };
}
