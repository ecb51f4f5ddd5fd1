/**
 * Decides from the incidents whether and when a system came back from each fault. Ready members do not show that: a service that
 * never reconnects to its database may still answer its health check. Pure.
 */
import { listText } from '../../../basics/list_text.ts';
import { CALM_MS, type NotBack, RECONNECT_MS, STRIKE_MS, type Unready } from '../clients.ts';
import { formatDuration } from '../duration.ts';
import { OTHERS } from '../other_alerts.ts';
import { type FaultRecord, loadedMs, type RunRecord } from '../record.ts';
import { allowedRecoveryMs, objectiveMs } from '../recovery.ts';
import { RELAPSE_MS } from './causes.ts';
import { type Incident, isOnlySlow } from './incident.ts';
import { injectedFaults } from './incidents.ts';
import { clientRoutes, countsIn, type Timeline } from './timeline.ts';

type Healed = FaultRecord & Required<Pick<FaultRecord, 'injectedAt' | 'healedAt'>>;

export interface Seen {
  readonly record: RunRecord;
  readonly timeline: Timeline;
  readonly incidents: readonly Incident[];
}

/** Returns each healed fault with its recovery. One that ends while another is in force is left out. */
export function withRecoveries(seen: Seen, unready: Unready): FaultRecord[] {
  const { record, timeline } = seen;
  const injected = injectedFaults(record);
  const ofClients = seen.incidents.filter((incident) => incident.unready === undefined);
  return injected.flatMap((given) => {
    if (given.healedAt === undefined) return [];
    const fault = given as Healed;
    const { injectedAt, healedAt, recoveredAt } = fault;
    const next = injected.find((other) => (other.healedAt ?? other.injectedAt!) > healedAt);
    const until = Math.min(timeline.end, next?.injectedAt ?? timeline.end);
    if (next !== undefined && until <= healedAt) return [];
    const own = ofClients.filter(
      ({ from, to, cause }) => to > injectedAt && from < until && (cause === 'fault' || from < injectedAt),
    );
    const notReady = next === undefined ? stuck(fault, record, unready) : undefined;
    const last = own.at(-1);
    if (own[0] !== undefined && own[0].cause !== 'fault' && own[0].symptoms[0] !== 'slowness')
      return [{ ...fault, notBack: failedBefore(own[0], fault) }];
    if (!last?.isOpen && (last !== undefined || wasTried(fault, timeline, until))) {
      const clientsServedAt = Math.max(healedAt, last?.to ?? 0);
      const served = { clientsServedAt, nodesReadyAt: recoveredAt, notBack: notReady };
      return [{ ...fault, ...served, recoveredAt: recoveredAt && Math.max(recoveredAt, clientsServedAt) }];
    }
    // A member that has crashed keeps the recovery from ending, and gives the others no more time.
    const readyAt = recoveredAt ?? (unready.members.length > 0 ? Number.POSITIVE_INFINITY : healedAt);
    const waitedMs = Math.max(0, loadedMs(record, until) - loadedMs(record, healedAt));
    const notServed = unserved(last, record, waitedMs, readyAt - healedAt);
    const isLast = injected.every((other) => (other.healedAt ?? 0) <= healedAt);
    if (!isLast) return [{ ...fault, notBack: overtaken(notServed, record, waitedMs) }];
    const counts = notServed.result === 'fail' || !showsOnlyAlerts(record);
    return [{ ...fault, notBack: notReady ?? (counts ? notServed : undefined) }];
  });
}

/** Whether the load, or else the probe, was served once the fault had struck. */
function wasTried({ injectedAt, serviceRecoveredAt }: Healed, timeline: Timeline, until: number): boolean {
  const span = { from: injectedAt + STRIKE_MS, to: until === timeline.end ? Number.POSITIVE_INFINITY : until };
  return serviceRecoveredAt !== undefined || countsIn(timeline, clientRoutes(timeline), span).served > 0;
}

/** A drill only shows that its alerts fire, so it needs no load after the recovery. */
function showsOnlyAlerts({ scenario: { notJudged = [], criteria, load } }: RunRecord): boolean {
  const isDrill = notJudged.some(({ alert }) => alert === OTHERS) && criteria.some(({ expect }) => expect === 'firing');
  return isDrill && !load.endsAtRecovery;
}

/** Finds members that are not ready, although they have had their time. */
function stuck(fault: Healed, record: RunRecord, { at, members }: Unready): NotBack | undefined {
  if (fault.recoveredAt !== undefined || members.length === 0) return undefined;
  const firstStartMs = Math.max(...members.map((member) => member.startMs ?? 0));
  const waitedMs = at - fault.healedAt;
  if (waitedMs < (allowedRecoveryMs(record, { ...fault, firstStartMs }) || RECONNECT_MS)) return undefined;
  const names = listText(members.map(({ name, reason }) => `${name} (${reason})`));
  return { result: 'fail', text: `${formatDuration(waitedMs)} later, ${names} had not become ready` };
}

function failedBefore({ from }: Incident, { injectedAt }: Healed): NotBack {
  return {
    result: 'inconclusive',
    text: `it had been failing for ${formatDuration(injectedAt - from)} before the fault`,
  };
}

function unserved(incident: Incident | undefined, record: RunRecord, waitedMs: number, readyMs: number): NotBack {
  const allowedMs = objectiveMs(record);
  if (incident !== undefined && !incident.isUnclear && waitedMs >= (allowedMs ?? readyMs + RECONNECT_MS)) {
    const text = `${formatDuration(allowedMs ?? waitedMs)} later, ${incident.text}`;
    return { result: 'fail', text, isSlow: isOnlySlow(incident) || undefined };
  }
  const seen = incident?.text ?? 'no request was served';
  const text = `the load ended ${formatDuration(waitedMs)} after the heal, too soon to show a recovery (${seen})`;
  return { result: 'inconclusive', text: `${text}; make the load after the heal longer` };
}

/** The next fault may have cured a service that would never have come back, or have struck one that is only slow. */
function overtaken(seen: NotBack, record: RunRecord, waitedMs: number): NotBack | undefined {
  if (seen.result !== 'fail') return undefined;
  if (objectiveMs(record) !== undefined || waitedMs >= RELAPSE_MS) return seen;
  const text = `${seen.text}, and the next fault was injected; leave more time between them`;
  return { result: 'inconclusive', text };
}

/** Whether a load that waits for the recovery has waited for all the time that it may take. */
export function isRecoveryOverdue(record: RunRecord, now: number): boolean {
  return now > record.faults[0]!.healedAt! + objectiveMs(record)! + CALM_MS;
}
