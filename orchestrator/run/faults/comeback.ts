/**
 * Decides whether a Compose project has come back from its faults. Ready containers do not show that: a service that never
 * reconnects to its database may still answer its health check. So the recovery lasts until the load is served again.
 */

import { listText } from '../../../basics/list_text.ts';
import type { FaultRecord, Finding, RunRecord } from '../../model/index.ts';
import { durationLiteral, FAULTS, injectionName } from '../../model/index.ts';
import type { ClusterNode } from '../cluster/types.ts';
import { type Tallies, type Times, wayBack } from './way_back.ts';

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
      return reason === true ? [] : [{ name: member.containerName ?? member.name, startMs: member.startMs, reason }];
    });
  return { at: Date.now(), members: (await Promise.all(found)).flat() };
}

/** Returns the record of each healed fault with what the clients saw. A fault that ends while another is in force is left out. */
export function withComeback(record: RunRecord, tallies: Tallies, unready: Unready): FaultRecord[] {
  const { faults, load, scenario } = record;
  const injected = faults.filter((fault) => fault.injectedAt !== undefined && !isHarmless(fault));
  const calmUntil = Math.min(...injected.map(({ injectedAt }) => injectedAt!));
  // k6 may wait much longer than the load lasts for requests that hang.
  const loadEnd = Math.min(load!.to!, load!.from + scenario.load.durationMs);
  return injected.filter(isHealed).flatMap((fault) => {
    const { injectedAt, healedAt, recoveredAt } = fault;
    const later = injected.filter((other) => (other.healedAt ?? Number.POSITIVE_INFINITY) > healedAt);
    const until = Math.min(loadEnd, ...later.map((other) => other.injectedAt!));
    if (later.length > 0 && until <= healedAt) return [];
    const times = { calmUntil, injectedAt, healedAt, until };
    const back = wayBack(tallies, times);
    const clientsServedAt = 'servedAt' in back ? back.servedAt : undefined;
    const served = {
      ...fault,
      clientsServedAt,
      recoveredAt: recoveredAt && Math.max(recoveredAt, clientsServedAt ?? 0),
    };
    // The last fault answers for what is still wrong at the end.
    if (later.length > 0) return [served];
    // A container that has crashed keeps the recovery from ending, and gives the others no more time.
    const readyAgain = unready.members.length > 0 ? fault : { ...fault, recoveredAt: recoveredAt ?? healedAt };
    const notBack =
      stuck(fault, record, unready) ?? ('wrong' in back ? unserved(readyAgain, record, times, back) : undefined);
    return [notBack === undefined ? served : { ...served, notBack }];
  });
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

function subject(fault: FaultRecord): string {
  return `the fault "${injectionName(fault)}" (${fault.kind} ${fault.target})`;
}

/** Finds containers that are not ready, although they have had their time. A new start may take twice as long as the first. */
function stuck(fault: Healed, record: RunRecord, { at, members }: Unready): Finding | undefined {
  if (fault.recoveredAt !== undefined || members.length === 0) return undefined;
  const startMs = FAULTS[fault.kind].restartsNode ? Math.max(...members.map((member) => member.startMs ?? 0)) : 0;
  const waitedMs = at - fault.healedAt;
  if (waitedMs < (objectiveMs(record) ?? RECONNECT_MS + 2 * startMs)) return undefined;
  const names = listText(members.map(({ name, reason }) => `${name} (${reason})`));
  return {
    result: 'fail',
    text: `${names} had not come back ${durationLiteral(waitedMs)} after ${subject(fault)} was healed`,
  };
}

function unserved(
  fault: Healed,
  record: RunRecord,
  { until }: Times,
  { wrong, isLasting }: { readonly wrong: string; readonly isLasting: boolean },
): Finding {
  const { healedAt, recoveredAt = Number.POSITIVE_INFINITY } = fault;
  const allowedMs = objectiveMs(record);
  const dueAt = allowedMs === undefined ? recoveredAt + RECONNECT_MS : healedAt + allowedMs;
  const seen = `in the ${durationLiteral(Math.max(0, until - healedAt))} of load after the heal, ${wrong}`;
  if (!isLasting || until < dueAt) {
    const text = `the load ended too soon to tell whether the clients are served again after ${subject(fault)}: ${seen}; make the load longer`;
    return { result: 'inconclusive', text };
  }
  const advice =
    allowedMs === undefined
      ? ' (if that may take longer, state the objective `recovery` and make the load longer)'
      : '';
  return { result: 'fail', text: `the clients were not served again after ${subject(fault)}: ${seen}${advice}` };
}
