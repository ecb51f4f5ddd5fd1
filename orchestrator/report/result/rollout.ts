/** What the clients saw in each phase of a deployment or a rolling restart. */
import { grouped } from '../../../basics/counted.ts';
import { formatDuration } from '../../model/duration.ts';
import { formatOffset } from '../../model/format.ts';
import type { RunRecord } from '../../model/record.ts';
import { countsOf, phaseName } from '../../model/rollout.ts';
import type { Section } from '../../print/document.ts';
import { loadStart } from '../input.ts';

const COLUMNS = ['Phase', 'From', 'Requests', 'Failed', 'Stalled'];
const TITLES = { restart: 'Rolling restart', rollout: 'Rollout', evict: 'Eviction' };

export function rolloutSections(record: RunRecord): Section[] {
  return record.faults.flatMap(({ name, rollout }) => {
    if (rollout?.phases[0]?.clients === undefined) return [];
    const rows = rollout.phases.map((phase) => {
      const { requests, failed, stalled, longestMs, failedChecks } = countsOf([phase]);
      return [
        phaseName(phase, rollout),
        formatOffset(Math.max(0, phase.from - loadStart(record))),
        grouped(requests),
        grouped(failed) + (failedChecks > failed ? `, and ${grouped(failedChecks)} checks` : ''),
        grouped(stalled) + (stalled > 0 ? `, up to ${formatDuration(longestMs)}` : ''),
      ];
    });
    const title =
      rollout.from === undefined ? TITLES[rollout.supervised?.way ?? 'restart'] : `Deployment from ${rollout.from}`;
    return {
      id: `phases-${name}`,
      title,
      link: 'Phases',
      isOpen: true,
      blocks: [{ kind: 'table', columns: COLUMNS, rows }],
    };
  });
}
