/** The state of a cluster after the faults of a run with `judge: safety`, in which no alert reports a node that has died. */
import { setTimeout as delay } from 'node:timers/promises';
import type { RunContext } from '../context/run_context.ts';
import { type Exiting, mayExit } from '../model/exits.ts';
import { FAULTS } from '../model/fault_kinds.ts';
import { recoveryStart, remainingNodes } from '../model/permanent_faults.ts';
import { struckMembers } from '../model/record.ts';
import { isSharded } from '../model/shards.ts';
import { breakdownsAmongExits, examine, isBreakdown } from './breakdowns.ts';
import { leadershipOf } from './bridge/leaders.ts';
import { checkFinalHealth } from './final_health.ts';
import { examineOutage, type Outage } from './no_service.ts';
import { readyTimeoutMs } from './readiness.ts';
import type { Cluster, ClusterNode } from './types.ts';

/** After `settle`, a member gets this long or its `readyWithinSeconds`, whichever is longer, before it counts as hung. */
const PATIENCE_MS_MIN = 40_000;
const GRACE_MS = 10_000;
const RESTART_MS = 1000;
const POLL_MS = 100;

type Context = Pick<RunContext, 'options' | 'journal'>;

/** Records the members that ended or are not ready, and returns the nodes that the checkers can read from. */
export async function examineCluster(
  { all: members, bridge }: Pick<Cluster, 'all' | 'bridge'>,
  context: Context & Pick<Outage, 'watchStarvation'>,
): Promise<{ readonly nodes: readonly ClusterNode[]; readonly unreadable: string | undefined }> {
  const { options, journal } = context;
  const { loaded, signal } = options;
  const { scenario, manifest } = loaded;
  const { faults, load } = journal.record;
  const settledAt = load!.to! + scenario.settleMs;
  const settleMs = Math.max(0, settledAt - Date.now());
  const hasAllowedEnd = members.some(
    (member) => member.exitStatus !== undefined && !member.hasFinished && mayExit(member, scenario, manifest),
  );
  const patienceMs = Math.max(PATIENCE_MS_MIN, readyTimeoutMs(manifest));
  const beganAt = Date.now();
  const examined = await examine({
    ...endsOf(members, context),
    signal,
    patienceMs: settleMs + patienceMs,
    graceMs: Math.max(settleMs, GRACE_MS),
    restartMs: RESTART_MS,
  });
  // The time that a member took to be ready does not count against the service.
  const readyAt = settledAt + Math.max(0, Date.now() - Math.max(beganAt, settledAt));
  const moreMs = examined.length > 0 ? RESTART_MS : hasAllowedEnd ? GRACE_MS : 0;
  const giveUpAt = Math.max(settledAt, Date.now() + moreMs);
  const { nodes, unreadable, ...health } = await checkFinalHealth(members, faults, manifest, giveUpAt, signal);
  const others = health.missing.filter((text) => !examined.some(({ name }) => isAbout(text, name, members)));
  const nodeLosses = [...examined.map(({ text }) => text), ...others];
  const breakdowns = examined.filter(isBreakdown);
  if (nodeLosses.length > 0) journal.update({ casualties: nodeLosses });
  if (breakdowns.length > 0) journal.update({ breakdowns });
  let { servesNobody } = health;
  const outage = { ...context, ...endsOf(members, context), manifest, settledAt: readyAt, patienceMs, signal };
  // A breakdown of a member may be the cause, and then only that counts.
  if (servesNobody && breakdowns.length === 0) servesNobody = await recordOutage(outage, bridge, context);
  if (servesNobody) journal.update({ servesNobody });
  if (hasAllowedEnd && nodeLosses.length === 0 && !servesNobody) await recordRecovery(nodes, giveUpAt, context);
  const seemsBroken = health.missing.length > 0 || servesNobody || (await hasRivals(nodes));
  if (seemsBroken && (await isLeftBroken(members, settledAt + patienceMs, context)))
    journal.update({ isLeftBroken: true });
  return { nodes, unreadable };
}

/**
 * An excuse shortens the waits above. Here the cluster gets all its time, unless the faults or a breakdown explain its state.
 * Damage to the data of a minority of each group explains only the state of that minority.
 */
async function isLeftBroken(members: readonly ClusterNode[], giveUpAt: number, context: Context): Promise<boolean> {
  const { loaded, signal } = context.options;
  const { faults, breakdowns } = context.journal.record;
  const injected = faults.filter(({ injectedAt }) => injectedAt !== undefined);
  if (breakdowns !== undefined || injected.some(({ isPermanent }) => isPermanent)) return false;
  const damaged = new Set(injected.filter(({ kind }) => FAULTS[kind].damagesData).flatMap(struckMembers));
  const remaining = remainingNodes(members, faults);
  const spared = remaining.filter(({ index }) => !damaged.has(index));
  const lacksMajority = (group: readonly ClusterNode[]) =>
    2 * group.filter(({ index }) => damaged.has(index)).length >= group.length;
  // A node may hold the only copy of a shard.
  if (damaged.size > 0 && isSharded(loaded.manifest)) return false;
  if ([...Map.groupBy(remaining, ({ service }) => service).values()].some(lacksMajority)) return false;
  const { missing, servesNobody, nodes } = await checkFinalHealth(spared, faults, loaded.manifest, giveUpAt, signal);
  if (missing.length > 0 || servesNobody) return true;
  while (await hasRivals(nodes)) {
    if (Date.now() >= giveUpAt) return true;
    await delay(POLL_MS, undefined, { signal });
  }
  return false;
}

async function hasRivals(nodes: readonly ClusterNode[]): Promise<boolean> {
  return (await leadershipOf(nodes)).rivals !== undefined;
}

/** Resolves to whether the cluster still serves nobody. Rejects if the bridge has failed, since the probes go through it. */
async function recordOutage(outage: Outage, bridge: Cluster['bridge'], { journal }: Context): Promise<boolean> {
  const { casualties: nodeLosses = [] } = journal.record;
  const found = await examineOutage(outage);
  if (found === undefined) return false;
  await bridge?.verify();
  if (isBreakdown(found)) journal.update({ casualties: [...nodeLosses, found.text], breakdowns: [found] });
  else journal.update({ excusedOutage: found.text });
  return true;
}

/** Adds the members that have crashed since `examineCluster`, as when the checkers read from them, or in a run that broke off. */
export function recordLateBreakdowns(members: readonly ClusterNode[], context: Context): void {
  const { journal } = context;
  const { breakdowns = [], casualties: nodeLosses = [] } = journal.record;
  const late = breakdownsAmongExits(endsOf(members, context)).filter(
    ({ name }) => !breakdowns.some((known) => known.name === name),
  );
  if (late.length === 0) return;
  const others = nodeLosses.filter((text) => !late.some(({ name }) => isAbout(text, name, members)));
  journal.update({ breakdowns: [...breakdowns, ...late], casualties: [...others, ...late.map(({ text }) => text)] });
}

/** Whether the sentence begins with the label of the member that has this name. */
function isAbout(text: string, name: string, members: readonly ClusterNode[]): boolean {
  return text.startsWith(`${members.find((member) => member.name === name)?.label ?? name} `);
}

function endsOf(members: readonly ClusterNode[], { options: { loaded }, journal }: Context) {
  return {
    members,
    faults: journal.record.faults,
    exits: () => journal.record.exits ?? [],
    mayExit: (member: Exiting) => mayExit(member, loaded.scenario, loaded.manifest),
  };
}

/** No fault counts as recovered while a member is down. So the wait for that ends here, once all are ready again. */
async function recordRecovery(nodes: readonly ClusterNode[], giveUpAt: number, context: Context): Promise<void> {
  const { options, journal } = context;
  while (!(await leadershipOf(nodes)).isSettled) {
    if (Date.now() >= giveUpAt) return;
    await delay(POLL_MS, undefined, { signal: options.signal });
  }
  for (const fault of journal.record.faults)
    if (recoveryStart(fault) !== undefined && fault.recoveredAt === undefined)
      journal.fault({ ...fault, recoveredAt: Date.now() });
}
