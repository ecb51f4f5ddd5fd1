/**
 * The faults `add`, `remove` and `replace`. A node that a scenario adds has its place from the start of the run, after the
 * other nodes of its group. It is *outside* until it has joined, as a removed node is afterwards.
 */
import type { NodeGroup } from '../../api/system.ts';
import { FAULTS, type FaultKind } from './fault_kinds.ts';
import type { NodeRecord } from './members.ts';
import { type FaultRecord, struckMembers } from './record.ts';
import { REDISCOVERY_MS } from './scrape_times.ts';
import type { Span } from './verdict.ts';

export function changesMembers({ kind }: { readonly kind: FaultKind }): boolean {
  return FAULTS[kind].family === 'membership';
}

/** Whether the manifest says how to make the change in the group. */
export function canChange(kind: FaultKind, { membership }: NodeGroup): boolean {
  return membership !== undefined && (membership.faults?.some((each) => each === kind) ?? true);
}

/** Returns the changes that have begun and have failed. The cluster may be left between two configurations. */
export function unfinishedChanges(faults: readonly FaultRecord[]): FaultRecord[] {
  return faults.filter(
    (fault) => changesMembers(fault) && fault.injectedAt !== undefined && fault.healedAt === undefined,
  );
}

/**
 * Returns the members of a cluster that Prometheus is to scrape. A node is a target from the start of its joining, so that
 * Prometheus has found it when it is a member.
 */
export function scrapedMembers<Node extends { readonly index: number; readonly isOutside?: boolean }>(
  all: readonly Node[],
  faults: readonly FaultRecord[],
): Node[] {
  const underWay = unfinishedChanges(faults).filter(({ kind, error }) => kind !== 'remove' && error === undefined);
  const joining = underWay.flatMap(struckMembers);
  return all.filter(({ index, isOutside }) => !isOutside || joining.includes(index));
}

/** Returns the times in which Prometheus need not have scraped the node: before it was added, and after it has gone. */
export function absencesOf({ index, isOutside }: NodeRecord, faults: readonly FaultRecord[]): Span[] {
  const [start, end] = [Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY];
  const own = faults.filter((fault) => changesMembers(fault) && fault.node === index);
  const times = own.flatMap(({ injectedAt }) => injectedAt ?? []);
  const addedAt = own.find(({ kind }) => kind === 'add')?.injectedAt;
  return [
    ...(addedAt === undefined ? [] : [{ from: start, to: addedAt + REDISCOVERY_MS }]),
    ...(isOutside ? [{ from: Math.max(...times), to: end }] : []),
  ];
}
