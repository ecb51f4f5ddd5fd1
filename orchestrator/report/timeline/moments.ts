/** What Gameday did and saw, to be shown between the lines of the logs: faults, alerts, roles and exits. */

import { FAULTS } from '../../model/fault_kinds.ts';
import { memberLabels } from '../../model/members.ts';
import { describeFaultRecord, injectionName } from '../../model/record.ts';
import { union } from '../../model/spans.ts';
import type { RunMoment } from '../../print/timeline/data.ts';
import { loadStart, type ReportInput } from '../input.ts';

export function runMoments({ record }: ReportInput): RunMoment[] {
  const { load, faults, members = [], exits = [], verdict } = record;
  const failed = verdict?.criteria.filter(({ result, ifLasted }) => result === 'fail' && !ifLasted) ?? [];
  const labels = memberLabels(record);
  const moments = [
    { at: load?.from, text: 'The load starts' },
    { at: load?.to, text: 'The load ends' },
    ...faults.flatMap((fault) => [
      { at: fault.injectedAt, text: `Fault ${injectionName(fault)}: ${describeFaultRecord(fault, labels)}` },
      {
        at: FAULTS[fault.kind].needsNoHeal ? undefined : fault.healedAt,
        text: `Fault ${injectionName(fault)} is healed`,
      },
    ]),
    ...exits.map(({ at, name, how }) => ({ at, text: `${name} ${how}` })),
    ...members.flatMap(({ states }, position) =>
      states
        .slice(1)
        .flatMap(({ at, role }) =>
          role === undefined ? [] : [{ at, text: `${labels[position]} says it is ${role}` }],
        ),
    ),
    ...failed.flatMap(({ alert, firing }) => union(firing).map(({ from }) => ({ at: from, text: `${alert} fires` }))),
  ];
  return moments.flatMap(({ at, text }) => (at === undefined ? [] : [{ at: at - loadStart(record), text }]));
}
