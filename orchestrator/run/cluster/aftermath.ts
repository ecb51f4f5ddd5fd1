/** The state of a cluster after the faults of a run with `judge: safety`, in which no alert reports a node that has died. */
import type { Breakdown } from '../../model/index.ts';
import { mayExit } from '../../model/index.ts';
import type { RunContext } from '../backend.ts';
import { examine } from './breakdowns.ts';
import { checkFinalHealth } from './final_health.ts';
import { readyTimeoutMs } from './readiness.ts';
import type { ClusterNode } from './types.ts';

/** After `settle`, a member gets this long or its `readyWithinSeconds`, whichever is longer, before it counts as hung. */
const PATIENCE_MS_MIN = 40_000;
const GRACE_MS = 10_000;
const RESTART_MS = 1000;

/** Records the casualties and breakdowns, and returns the nodes that the checkers can read from. */
export async function recordAftermath(
  members: readonly ClusterNode[],
  { options, journal }: Pick<RunContext, 'options' | 'journal'>,
): Promise<{ readonly nodes: readonly ClusterNode[]; readonly unreadable: string | undefined }> {
  const { loaded, signal } = options;
  const { scenario, manifest } = loaded;
  const { faults, load, exits = [] } = journal.record;
  const settledAt = load!.to! + scenario.settleMs;
  const settleMs = Math.max(0, settledAt - Date.now());
  const examined = await examine({
    members,
    faults,
    exits,
    signal,
    mayExit: (member) => mayExit(member, scenario, manifest),
    patienceMs: settleMs + Math.max(PATIENCE_MS_MIN, readyTimeoutMs(manifest)),
    graceMs: Math.max(settleMs, GRACE_MS),
    restartMs: RESTART_MS,
  });
  const giveUpAt = examined.length === 0 ? settledAt : Math.max(settledAt, Date.now() + RESTART_MS);
  const { nodes, unreadable, servesNobody, ...health } = await checkFinalHealth(
    members,
    faults,
    manifest,
    giveUpAt,
    signal,
  );
  const others = health.casualties.filter((text) => !examined.some(({ name }) => text.startsWith(`${name} `)));
  const casualties = [...examined.map(({ text }) => text), ...others];
  const breakdowns = examined.filter((each): each is Breakdown => each.kind !== undefined);
  if (casualties.length > 0) journal.update({ casualties });
  if (breakdowns.length > 0) journal.update({ breakdowns });
  if (servesNobody) journal.update({ servesNobody });
  return { nodes, unreadable };
}
