/**
 * Decides whether a system has come back from its faults. Ready members do not show that: a service that never reconnects to its
 * database may still answer its health check. So the recovery lasts until the load is served again.
 */

import { listText } from '../../../basics/list_text.ts';
import { CALM_MS, type NotBack, type Unready } from '../clients.ts';
import { formatDuration } from '../duration.ts';
import { FAULTS } from '../fault_kinds.ts';
import { OTHERS } from '../other_alerts.ts';
import { type FaultRecord, loadedMs, type RunRecord } from '../record.ts';
import { durationLiteral } from '../units.ts';
import type { Span } from '../verdict.ts';
import type { Batch } from './batch.ts';
import { RELAPSE_MS } from './blame.ts';
import { experienceOf } from './experience.ts';
import { type Tallies, type Tally, USUAL_MS } from './tallies.ts';
import { hasSeenEnough, type Times, type Wrong, wayBack } from './way_back.ts';

/** The time that a service gets to reconnect, unless the scenario has the objective `recovery`. */
const RECONNECT_MS = 5000;

type Healed = FaultRecord & Required<Pick<FaultRecord, 'injectedAt' | 'healedAt'>>;

/** Whether a load that waits for the recovery has waited for all the time that it may take. */
export function isRecoveryOverdue(record: RunRecord, now: number): boolean {
  return now > record.faults[0]!.healedAt! + objectiveMs(record)! + CALM_MS;
}

/** Whether the clients let such a load end: `settle` after they are back, or when their time is over. */
export function isRecoveryDecided(batches: readonly Batch[], record: RunRecord, now: number): boolean {
  const seen = experienceOf(batches, record, now);
  if (seen === undefined) return false;
  const { clients, tallies, times } = seen;
  if (clients.noBaseline !== undefined) return true;
  const { recoveredAt } = record.faults[0]!;
  const back = wayBack(tallies, times);
  if (typeof back === 'number' && recoveredAt !== undefined && hasSeenEnough(tallies, back, times))
    return now - Math.max(back, recoveredAt) >= record.scenario.settleMs;
  return isRecoveryOverdue(record, now);
}

/** Returns the record of each healed fault with what the clients saw. One that ends while another is in force is left out. */
export function withRecoveries(record: RunRecord, tallies: Tallies, loadEnd: number, unready: Unready): FaultRecord[] {
  const injected = record.faults.filter((fault) => fault.injectedAt !== undefined && !isHarmless(fault));
  const healed = injected.filter(isHealed);
  const { closed, idle, durationMs } = record.scenario.load;
  const mayPause = (closed ?? idle) !== undefined || durationMs === 0;
  const losses = injected.flatMap(({ isPermanent, injectedAt }) => (isPermanent ? injectedAt! : []));
  const lastLoss = ({ healedAt }: Healed) => Math.max(0, ...losses.filter((at) => at < healedAt));
  return healed.flatMap((fault) => {
    const { injectedAt, healedAt, recoveredAt } = fault;
    // This clock is right at the heal, and stands still in the pauses of a resumed run.
    const clock = (at: number) => healedAt + loadedMs(record, at) - loadedMs(record, healedAt);
    const lostAt = lastLoss(fault);
    const later = injected.filter((other) => (other.healedAt ?? other.injectedAt!) > healedAt);
    const until = clock(Math.min(loadEnd, firstInjection(later)));
    const peers = healed.filter((other) => lastLoss(other) === lostAt);
    const isLast = peers.every((other) => other.healedAt <= healedAt);
    if (!isLast && until <= healedAt) return [];
    const calm = { from: clock(firstInjection(injected)) - USUAL_MS, to: clock(firstInjection(injected)) };
    const usual = lostAt === 0 ? calm : usualAfter(lostAt, firstInjection(peers));
    const times = { usual: usual ?? calm, injectedAt, healedAt, recoveredAt, until, mayPause };
    const seen = record.pauses ? onClock(tallies, clock) : tallies;
    const back = wayBack(within(seen, times, until === clock(loadEnd)), times);
    const notReady = later.length === 0 ? stuck(fault, record, unready) : undefined;
    if (typeof back === 'number') {
      const served = { clientsServedAt: back, nodesReadyAt: recoveredAt, notBack: notReady };
      return [{ ...fault, ...served, recoveredAt: recoveredAt && Math.max(recoveredAt, back) }];
    }
    // A member that has crashed keeps the recovery from ending, and gives the others no more time.
    const readyAt = recoveredAt ?? (unready.members.length > 0 ? Number.POSITIVE_INFINITY : healedAt);
    const notServed = usual === undefined ? incomparable(back) : unserved(back, record, times, readyAt);
    if (!isLast && objectiveMs(record) === undefined) return [{ ...fault, notBack: overtaken(notServed, times) }];
    const counts = notServed.result === 'fail' || (isLast && needsProof(fault, record, until, back));
    return [{ ...fault, notBack: notReady ?? (counts ? notServed : undefined) }];
  });
}

function onClock({ requests, checks, speeds, users, iterations }: Tallies, clock: (at: number) => number): Tallies {
  const move = (tally: Tally) => ({ ...tally, since: clock(tally.since ?? tally.at), at: clock(tally.at) });
  return {
    requests: requests.map(move),
    checks: checks.map(move),
    speeds: speeds?.map(move),
    users: users.map(({ at, count }) => ({ at: clock(at), count })),
    iterations: iterations.map((each) => ({ ...each, from: clock(each.from), to: clock(each.to) })),
  };
}

/** Returns the tallies that bear on one fault. Those that reach beyond the end of the load end with it. */
function within(tallies: Tallies, { usual, injectedAt, until }: Times, isEnd: boolean): Tallies {
  const cut = (some: readonly Tally[]) =>
    some
      .filter(({ at, since = at }) => (usual.from < at && at <= usual.to) || (injectedAt < at && since <= until))
      .map((tally) => (isEnd && tally.at > until ? { ...tally, at: until } : tally));
  return { ...tallies, requests: cut(tallies.requests), checks: cut(tallies.checks) };
}

/**
 * Whether a load that is too short to show the recovery keeps the run from passing. A drill only shows that its alerts fire. And
 * where the load ends with the recovery, the manifest's probe speaks for the clients.
 */
function needsProof(fault: Healed, { scenario }: RunRecord, until: number, { isLasting }: Wrong): boolean {
  if (scenario.load.endsAtRecovery) return true;
  const judgesOnlyNamed = scenario.notJudged?.some(({ alert }) => alert === OTHERS);
  if (judgesOnlyNamed && scenario.criteria.some(({ expect }) => expect === 'firing')) return false;
  if (fault.serviceRecoveredAt === undefined || fault.recoveredAt === undefined) return true;
  return until - fault.recoveredAt >= (isLasting ? CALM_MS / 2 : CALM_MS);
}

function firstInjection(faults: readonly FaultRecord[]): number {
  return Math.min(...faults.map(({ injectedAt }) => injectedAt!));
}

/** Returns what shows the usual once a permanent fault is in force. The first half of the time is left to the recovery from it. */
function usualAfter(lostAt: number, to: number): Span | undefined {
  return to - lostAt < 2 * CALM_MS ? undefined : { from: (lostAt + to) / 2, to };
}

/** The clients cannot notice that Gameday's own metrics are silent. */
function isHarmless({ kind, target }: FaultRecord): boolean {
  return kind === 'silence' && target === 'orchestrator';
}

function isHealed(fault: FaultRecord): fault is Healed {
  return fault.healedAt !== undefined && fault.kind !== 'silence';
}

function objectiveMs({ scenario }: RunRecord): number | undefined {
  const { recovery } = scenario.objectives;
  return recovery?.unit === 'seconds' ? recovery.value * 1000 : undefined;
}

/** Finds members that are not ready, although they have had their time. A new start may take twice as long as the first. */
function stuck(fault: Healed, record: RunRecord, { at, members }: Unready): NotBack | undefined {
  if (fault.recoveredAt !== undefined || members.length === 0) return undefined;
  const startMs = FAULTS[fault.kind].restartsNode ? Math.max(...members.map((member) => member.startMs ?? 0)) : 0;
  const waitedMs = at - fault.healedAt;
  if (waitedMs < (objectiveMs(record) ?? RECONNECT_MS + 2 * startMs)) return undefined;
  const names = listText(members.map(({ name, reason }) => `${name} (${reason})`));
  return { result: 'fail', text: `${formatDuration(waitedMs)} later, ${names} had not become ready` };
}

function unserved({ text, isLasting, isSlow }: Wrong, record: RunRecord, times: Times, readyAt: number): NotBack {
  const { healedAt, until } = times;
  const allowedMs = objectiveMs(record);
  const dueAt = allowedMs === undefined ? readyAt + RECONNECT_MS : healedAt + allowedMs;
  const waitedMs = Math.max(0, until - healedAt);
  if (isLasting && until >= dueAt)
    return { result: 'fail', text: `${formatDuration(allowedMs ?? waitedMs)} later, ${text}`, isSlow };
  const seen = `the load ended ${formatDuration(waitedMs)} after the heal, and ${text}`;
  return { result: 'inconclusive', text: `${seen}; make the load after the heal longer` };
}

/** The next fault may have cured a service that would never have come back, or have struck one that is only slow. */
function overtaken(seen: NotBack, { healedAt, until }: Times): NotBack | undefined {
  if (seen.result !== 'fail') return undefined;
  if (until - healedAt >= RELAPSE_MS) return seen;
  return {
    result: 'inconclusive',
    text: `${seen.text}, and the next fault was injected; leave more time between them`,
  };
}

function incomparable({ text }: Wrong): NotBack {
  const advice = `leave ${durationLiteral(2 * CALM_MS)} without another fault after that one`;
  return { result: 'inconclusive', text: `${text}, which a fault that is never healed may explain; ${advice}` };
}
