/** The outage and the recovery of a fault. Metrics, verdict, terminal and reports all take their figures and sentences from here. */
import { counted } from '../../basics/counted.ts';
import { RECONNECT_MS } from './clients.ts';
import { formatDuration } from './duration.ts';
import { FAULTS } from './fault_kinds.ts';
import type { Outage } from './impact.ts';
import { losesNodes, recoveryStart } from './permanent_faults.ts';
import { type FaultRecord, injectionName, type RunRecord } from './record.ts';
import { intersect, lengthOf, subtract, union } from './spans.ts';
import type { Span } from './verdict.ts';

export interface Recovery {
  /** For how long the clients were not served; undefined if neither the load nor a probe has told. */
  readonly outageMs: number | undefined;
  /** From the heal until the nodes were ready. Like `fullMs`, it leaves out the wait for other faults. */
  readonly nodesMs: number | undefined;
  /** From the heal until the nodes were ready and the clients were served. */
  readonly fullMs: number | undefined;
  /** The time that the objective `recovery` limits. */
  readonly judgedMs: number;
  /** If false, the times are those so far. */
  readonly isOver: boolean;
}

export function objectiveMs({ scenario }: RunRecord): number | undefined {
  const { recovery } = scenario.objectives;
  return recovery?.unit === 'seconds' ? recovery.value * 1000 : undefined;
}

/** The time after the heal that still belongs to a fault: the objective, or else what a new start of its targets may take. */
export function allowedRecoveryMs(record: RunRecord, { kind, firstStartMs }: FaultRecord): number {
  const restarts = firstStartMs !== undefined && FAULTS[kind].restartsNode;
  return objectiveMs(record) ?? (restarts ? RECONNECT_MS + 2 * firstStartMs : 0);
}

/** Returns the times in which the clients were not served. Without a load, that is the time until a probe succeeded. */
export function outagesOf({ impact, injectedAt, serviceRecoveredAt }: FaultRecord): readonly Outage[] {
  if (impact !== undefined) return impact.outages;
  if (injectedAt === undefined || serviceRecoveredAt === undefined) return [];
  return [{ from: injectedAt, to: serviceRecoveredAt }];
}

/**
 * @param faults all faults of the run
 * @param now the time up to which a recovery counts that is not over; without it, only what was seen counts
 */
export function recoveryOf(fault: FaultRecord, faults: readonly FaultRecord[], now = 0): Recovery {
  const { impact, recoveredAt, nodesReadyAt = recoveredAt, clientsServedAt = 0, notBack, holds = [] } = fault;
  const outages = outagesOf(fault);
  const last = outages.findLast(({ isStall }) => !isStall);
  const outageMs = impact === undefined && last === undefined ? undefined : totalMs(outages);
  const judgedOutageMs = impact?.countsFromHeal ? 0 : (outageMs ?? 0);
  const from = recoveryStart(fault);
  if (from === undefined)
    return { outageMs, nodesMs: undefined, fullMs: undefined, judgedMs: judgedOutageMs, isOver: false };
  const others = timesDown(faults.filter(({ name }) => name !== fault.name));
  const held = holds.map(({ from, to = Number.POSITIVE_INFINITY }) => ({ from, to }));
  const nodes = subtract([{ from, to: nodesReadyAt ?? now }], [...held, ...intersect(outages, others)]);
  // A busy machine may explain that the clients were only served slowly, so the evidence judges that.
  const isLost = notBack?.result === 'fail' && !notBack.isSlow;
  const clients = subtract([{ from, to: Math.max(last?.to ?? 0, clientsServedAt, isLost ? now : 0) }], others);
  const fullMs = totalMs([...nodes, ...clients]);
  return {
    outageMs,
    nodesMs: nodesReadyAt === undefined ? undefined : totalMs(nodes),
    fullMs,
    judgedMs: Math.max(judgedOutageMs, fullMs),
    isOver: recoveredAt !== undefined && notBack === undefined && !(last?.isOpen && last.to > recoveredAt),
  };
}

/** Returns the fault with the longest time that the objective `recovery` limits; undefined if none was injected. */
export function slowestRecovery(faults: readonly FaultRecord[]): (Recovery & { fault: FaultRecord }) | undefined {
  return faults
    .filter(({ injectedAt }) => injectedAt !== undefined)
    .map((fault) => ({ fault, ...recoveryOf(fault, faults) }))
    .sort((one, other) => other.judgedMs - one.judgedMs)[0];
}

/** Whether a recovery took longer than the objective allows, or the clients never came back. */
export function missesRecovery(record: RunRecord): boolean {
  const { faults } = record;
  const limitMs = objectiveMs(record) ?? Number.POSITIVE_INFINITY;
  return faults.some(({ notBack }) => notBack?.result === 'fail') || (slowestRecovery(faults)?.judgedMs ?? 0) > limitMs;
}

function timesDown(faults: readonly FaultRecord[]): Span[] {
  return faults.flatMap(({ kind, isPermanent, error, injectedAt: from, healedAt }) => {
    if (from === undefined || isPermanent || !losesNodes(kind)) return [];
    return { from, to: healedAt ?? (error === undefined ? Number.POSITIVE_INFINITY : from) };
  });
}

function totalMs(spans: readonly Span[]): number {
  return union(spans).reduce((sum, span) => sum + lengthOf(span), 0);
}

/** Whether the requests of this time only had to wait. */
export function isWait(outage: Outage, { impact }: FaultRecord): boolean {
  return outage.isWait ?? impact?.failed === 0;
}

/** Returns a clause such as `outage of writes for 23 s`, `slow answers for 2 s` or `no outage`; undefined if nothing is known of the clients. */
function outageText(fault: FaultRecord): string | undefined {
  const { impact } = fault;
  const outages = outagesOf(fault);
  const time = formatDuration(totalMs(outages));
  if (impact === undefined) return outages.length === 0 ? undefined : `a probe succeeded after ${time}`;
  const failures = `${counted(impact.failed, impact.counted.slice(0, -1))} failed`;
  if (outages.length === 0) return impact.failed === 0 ? 'no outage' : `no full outage, but ${failures}`;
  const waits = outages.filter((outage) => isWait(outage, fault));
  const failing = outages.filter((outage) => !waits.includes(outage));
  const parts = [timesText(failing, 'outage'), timesText(waits, waits.at(-1)?.isOpen ? 'no answers' : 'slow answers')];
  const text = `${parts.filter(Boolean).join(', ')}${outages.at(-1)!.isOpen ? ' and ongoing' : ''}`;
  return failing.length === 0 && impact.failed > 0 ? `${text}, and ${failures}` : text;
}

function timesText(times: readonly Outage[], noun: string): string | undefined {
  if (times.length === 0) return undefined;
  const time = formatDuration(totalMs(times));
  const [kind, ...otherKinds] = new Set(times.map(({ of }) => of));
  const of = kind === undefined || otherKinds.length > 0 ? '' : ` of ${kind}`;
  return noun === 'outage' && times.length > 1
    ? `${times.length} outages${of}, ${time} in total`
    : `${noun}${of} for ${time}`;
}

/** Returns a clause such as `1.4 s after the heal`; undefined if the nodes did not get ready. */
export function readyAfterText(fault: FaultRecord, faults: readonly FaultRecord[]): string | undefined {
  const { nodesMs } = recoveryOf(fault, faults);
  if (nodesMs === undefined) return undefined;
  return `${formatDuration(nodesMs)} after the ${fault.isPermanent ? 'injection' : 'heal'}${heldText(fault, nodesMs)}`;
}

/** Returns the clause that follows `nodesMs` if that leaves a time out, or else an empty text. */
export function heldText(fault: FaultRecord, nodesMs: number): string {
  const heldMs = (fault.nodesReadyAt ?? fault.recoveredAt!) - recoveryStart(fault)! - nodesMs;
  return heldMs < 1 ? '' : `, not counting ${formatDuration(heldMs)} of waiting for another fault`;
}

/** Says what the clients saw of a fault, and when the nodes were ready again. */
export function recoveryText(fault: FaultRecord, faults: readonly FaultRecord[]): string {
  const nodes = fault.isPermanent ? 'remaining nodes' : 'nodes';
  const after = readyAfterText(fault, faults);
  const ready = after === undefined ? `not all ${nodes} ready again` : `all ${nodes} ready ${after}`;
  return [clientsText(fault) ?? [], ready].flat().join('; ');
}

/** Like `recoveryText`, for the fault with the slowest recovery. */
export function slowestRecoveryText(faults: readonly FaultRecord[]): string | undefined {
  const fault = faults.find(({ notBack }) => notBack?.result === 'fail') ?? slowestRecovery(faults)?.fault;
  if (fault === undefined) return undefined;
  const text = recoveryText(fault, faults);
  const isOnly = faults.every((other) => other === fault || other.injectedAt === undefined);
  return isOnly ? text : `${injectionName(fault)}, the slowest: ${text}`;
}

/** Like `outageText`, with the time after the heal if the recovery waited for the clients. */
export function clientsText(fault: FaultRecord): string | undefined {
  const { healedAt = Number.POSITIVE_INFINITY, clientsServedAt = 0, notBack } = fault;
  const clauses = [
    outageText(fault),
    clientsServedAt > healedAt && `recovered ${formatDuration(clientsServedAt - healedAt)} after the heal`,
    notBack?.result === 'fail' && !fault.impact?.outages.at(-1)?.isOpen && 'never back to normal',
  ];
  return clauses.filter(Boolean).join('; ') || undefined;
}
