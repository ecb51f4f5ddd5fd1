/** Finds the times in which only reads at a struck node can show whether the system keeps its claim. Pure. */
import { ownMix, type Workload, workloadNamed } from '../../../loadtests/workloads/list.ts';
import { LEADER } from '../../model/bridge.ts';
import { FAULTS } from '../../model/fault_kinds.ts';
import type { MemberState } from '../../model/members.ts';
import type { FaultRecord, RunRecord } from '../../model/record.ts';
import type { LoadPlan } from '../../model/scenario.ts';
import { intersect, subtract, union } from '../../model/spans.ts';
import type { Span } from '../../model/verdict.ts';

type Recorded = Pick<RunRecord, 'scenario' | 'checkers' | 'members' | 'shards'> &
  Partial<Pick<RunRecord, 'load' | 'pauses'>>;

/** Of the faults that nodes inject themselves, these let a running node fall behind, or misjudge a lease. */
const LAGGING_KINDS: readonly string[] = ['message_loss', 'clock_skew'];
/** The levels of isolation under which a transaction sees all that have ended before it. */
const REAL_TIME_LEVEL = /^(strict|strong)-(?!session)/;

/** @param span the time in which both the fault and the load lasted */
export function neededReads(record: Recorded, fault: FaultRecord, node: number, span: Span): Span[] {
  return subtract(readsThatMatter(record, fault, node, span), idleSpans(record));
}

/** Returns the times in which the scenario lets nobody read. A pause of the run puts off those that follow it. */
function idleSpans({ scenario, load, pauses = [] }: Recorded): Span[] {
  const timeOf = (loadedMs: number) =>
    pauses.reduce((time, { from, to = from }) => (from < time ? time + to - from : time), load!.from + loadedMs);
  return (scenario.load.idle ?? []).map(({ atMs, forMs }) => ({ from: timeOf(atMs), to: timeOf(atMs + forMs) }));
}

function readsThatMatter(record: Recorded, { kind }: FaultRecord, node: number, span: Span): Span[] {
  const mayLag = ['link', 'network'].includes(FAULTS[kind].family) || LAGGING_KINDS.includes(kind);
  if (!mayLag || !claimsFreshReads(record)) return [];
  const { shards } = record;
  // No read goes to a node whose shards the load does not use.
  const isUsed = (shard: string) => shards === undefined || Object.hasOwn(shards.used, shard);
  if (shards && !Object.keys(shards.nodes[node]?.held ?? {}).some(isUsed)) return [];
  const toLeader = record.scenario.load.sendTo === 'leader';
  const states = record.members?.[node]?.states;
  if (states === undefined) return toLeader ? [] : [span];
  const isRead = ({ state, role, leads }: MemberState) =>
    toLeader
      ? state === 'running' && (leads?.some(isUsed) ?? role === LEADER)
      : state === 'running' || state === 'silent';
  const times = states.flatMap((state, place) =>
    isRead(state) ? [{ from: state.at, to: states[place + 1]?.at ?? span.to }] : [],
  );
  return intersect([span], union(times.filter(({ from, to }) => from < to)));
}

/** Whether the load makes reads, and a stale one would fail the run. */
function claimsFreshReads({ scenario: { load }, checkers }: Recorded): boolean {
  const workload = workloadNamed(load.workload);
  if (workload === undefined || !mixesReads(workload, load)) return false;
  if (workload.model === 'list-append') return REAL_TIME_LEVEL.test(checkers?.claims?.isolation ?? '');
  return workload.model === 'register';
}

function mixesReads(workload: Workload, { mix, readShare, readingWays }: LoadPlan): boolean {
  const isRead = (name: string) => name === workload.readerKind || readingWays?.includes(name);
  return Object.entries(mix ?? ownMix(workload, readShare)).some(([name, weight]) => weight > 0 && isRead(name));
}
