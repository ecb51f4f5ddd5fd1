/** Finds the times in which no replica of a service was ready. A load balancer would then have had nowhere to send requests. Pure. */
import { CALM_MS } from '../clients.ts';
import { type MemberRecord, memberLabels, serviceOf } from '../members.ts';
import { type FaultRecord, injectionName, type RunRecord, struckMembers } from '../record.ts';
import { intersect, lengthOf, union } from '../spans.ts';
import type { Span } from '../verdict.ts';
import { faultAt } from './causes.ts';
import type { Incident } from './incident.ts';
import { riseAt } from './offered.ts';

/** A single check may fail on a busy machine. */
const LEAST_MS = 2000;

export function unreadyIncidents(record: RunRecord, faults: readonly FaultRecord[], end: number): Incident[] {
  const { members = [] } = record;
  const labels = memberLabels(record);
  return [...Map.groupBy(members, (_, position) => serviceOf(labels[position]!))].flatMap(([service, replicas]) => {
    const unready = union(replicas.flatMap((member) => timesOf(member, (state) => state.isUnready === true)));
    const away = replicas
      .map((member) =>
        timesOf(member, ({ state, isUnready }) => isUnready || state === 'stopped' || state === 'paused'),
      )
      .reduce(intersect, unready);
    return away.flatMap((span): Incident[] => {
      const fault = faultAt(span, faults);
      const isStruck = (each: FaultRecord) => struckMembers(each).some((at) => replicas.includes(members[at]!));
      // The wait for the recovery follows the members that a fault has struck.
      const isOfStruck = faults.some(
        (each) => each.injectedAt! <= span.from && span.from < (each.recoveredAt ?? end) && isStruck(each),
      );
      const isOpen = span.to === Number.POSITIVE_INFINITY || undefined;
      const shown = { from: span.from, to: isOpen ? end : span.to };
      if (isOfStruck || span.from >= end || lengthOf(shown) < LEAST_MS) return [];
      const rise = fault ? undefined : riseAt(record, span.from, end);
      const name = service === 'node' ? 'no node' : replicas.length > 1 ? `no replica of ${service}` : undefined;
      return [
        {
          ...shown,
          isOpen,
          isUnclear: (isOpen && lengthOf(shown) < CALM_MS) || undefined,
          cause: fault ? 'fault' : rise ? 'load' : 'none',
          fault: fault && injectionName(fault),
          ...rise,
          symptoms: ['not ready'],
          text: name === undefined ? `${service} failed its health check` : `${name} passed its health check`,
          routes: [],
          unready: [service],
        },
      ];
    });
  });
}

function timesOf({ states }: MemberRecord, isWanted: (state: MemberRecord['states'][number]) => boolean): Span[] {
  return states.flatMap((state, place) =>
    isWanted(state) ? { from: state.at, to: states[place + 1]?.at ?? Number.POSITIVE_INFINITY } : [],
  );
}
