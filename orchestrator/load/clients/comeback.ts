/**
 * Decides whether a system has come back from its faults. Ready containers do not show that: a service that never reconnects to its
 * database may still answer its health check. So the recovery lasts until the load is served again.
 */

import { listText } from '../../../basics/list_text.ts';
import type { ClusterNode } from '../../members/types.ts';
import { CALM_MS, type NotBack } from '../../model/clients.ts';
import { formatDuration } from '../../model/duration.ts';
import { sendingEnd } from '../../model/early_end.ts';
import { FAULTS } from '../../model/fault_kinds.ts';
import type { FaultRecord, RunRecord } from '../../model/record.ts';
import { durationLiteral } from '../../model/units.ts';
import type { Span } from '../../model/verdict.ts';
import type { Tallies } from './tallies.ts';
import { type Times, type Wrong, wayBack } from './way_back.ts';

/** The time that a service gets to reconnect, unless the scenario has the objective `recovery`. */
const RECONNECT_MS = 5000;

type Healed = FaultRecord & Required<Pick<FaultRecord, 'injectedAt' | 'healedAt'>>;

/** The members that ran and were not ready when the wait for the recovery ended. `RunRecord.exits` has those that ended. */
export interface Unready {
  readonly at: number;
  readonly members: readonly (Pick<ClusterNode, 'name' | 'startMs'> & { readonly reason: string })[];
}

export async function unreadyOf(members: readonly ClusterNode[]): Promise<Unready> {
  const found = members
    .filter(({ state }) => state === 'running')
    .map(async (member) => {
      const reason = await member.readiness();
      return reason === true ? [] : [{ name: member.label, startMs: member.startMs, reason }];
    });
  return { at: Date.now(), members: (await Promise.all(found)).flat() };
}

/**
 * Returns the record of each healed fault with what the clients saw. Of the faults that follow each other, the last one answers for
 * what is still wrong, and one that ends while another is in force is left out.
 * @param seenUntil the time up to which the tallies are complete
 */
export function withComeback(record: RunRecord, tallies: Tallies, seenUntil: number, unready: Unready): FaultRecord[] {
  const { faults } = record;
  const injected = faults.filter((fault) => fault.injectedAt !== undefined && !isHarmless(fault));
  const healed = injected.filter(isHealed);
  const calm = { from: 0, to: firstInjection(injected) };
  // k6 may wait much longer than the load lasts for requests that hang.
  const loadEnd = Math.min(seenUntil, sendingEnd(record));
  const lastLoss = ({ healedAt }: Healed) =>
    Math.max(
      0,
      ...injected.flatMap(({ isPermanent, injectedAt }) => (isPermanent && injectedAt! < healedAt ? injectedAt! : [])),
    );
  return healed.flatMap((fault) => {
    const { injectedAt, healedAt, recoveredAt } = fault;
    const lostAt = lastLoss(fault);
    const later = injected.filter((other) => (other.healedAt ?? other.injectedAt!) > healedAt);
    const until = Math.min(loadEnd, firstInjection(later));
    const peers = healed.filter((other) => lastLoss(other) === lostAt);
    const isLast = !peers.some((other) => later.includes(other));
    if (!isLast && until <= healedAt) return [];
    const usual = lostAt === 0 ? calm : usualAfter(lostAt, firstInjection(peers));
    const times = { usual: usual ?? calm, injectedAt, healedAt, until };
    const back = wayBack(tallies, times);
    const served =
      typeof back === 'number'
        ? {
            ...fault,
            clientsServedAt: back,
            nodesReadyAt: recoveredAt,
            recoveredAt: recoveredAt && Math.max(recoveredAt, back),
          }
        : fault;
    if (!isLast) return [served];
    const notReady = later.length === 0 ? stuck(fault, record, unready) : undefined;
    if (typeof back === 'number') return [{ ...served, notBack: notReady }];
    // A container that has crashed keeps the recovery from ending, and gives the others no more time.
    const readyAt = recoveredAt ?? (unready.members.length > 0 ? Number.POSITIVE_INFINITY : healedAt);
    const notServed = usual === undefined ? incomparable(back) : unserved(back, record, times, readyAt);
    return [{ ...fault, notBack: notReady ?? notServed }];
  });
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

/** Finds containers that are not ready, although they have had their time. A new start may take twice as long as the first. */
function stuck(fault: Healed, record: RunRecord, { at, members }: Unready): NotBack | undefined {
  if (fault.recoveredAt !== undefined || members.length === 0) return undefined;
  const startMs = FAULTS[fault.kind].restartsNode ? Math.max(...members.map((member) => member.startMs ?? 0)) : 0;
  const waitedMs = at - fault.healedAt;
  if (waitedMs < (objectiveMs(record) ?? RECONNECT_MS + 2 * startMs)) return undefined;
  const names = listText(members.map(({ name, reason }) => `${name} (${reason})`));
  return { result: 'fail', text: `${formatDuration(waitedMs)} later, ${names} had not got ready` };
}

function unserved({ text, isLasting, isSlow }: Wrong, record: RunRecord, times: Times, readyAt: number): NotBack {
  const { healedAt, until } = times;
  const allowedMs = objectiveMs(record);
  const dueAt = allowedMs === undefined ? readyAt + RECONNECT_MS : healedAt + allowedMs;
  const waitedMs = Math.max(0, until - healedAt);
  if (isLasting && until >= dueAt)
    return { result: 'fail', text: `${formatDuration(allowedMs ?? waitedMs)} later, ${text}`, isSlow };
  const seen = `in the ${formatDuration(waitedMs)} of load after the heal, ${text}`;
  return { result: 'inconclusive', text: `${seen}; make the load after the heal longer` };
}

function incomparable({ text }: Wrong): NotBack {
  const advice = `leave ${durationLiteral(2 * CALM_MS)} without another fault after that one`;
  return { result: 'inconclusive', text: `${text}, which a fault that is never healed may explain; ${advice}` };
}
