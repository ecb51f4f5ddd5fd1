/** The load, parameters and programs of a run, in words for the report and for the comparison of two runs. */

import { counted } from '../../basics/counted.ts';
import type { Program } from '../../tools/programs/types.ts';
import { formatSeconds, formatValue } from '../model/format.ts';
import type { RunRecord } from '../model/record.ts';
import { type LoadPlan, percent } from '../model/scenario.ts';

const SOURCES = {
  'conda-forge': 'from conda-forge',
  go: 'from its Go module',
  maven: 'from Maven',
  path: 'from the PATH',
};

export function setupFacts({ scenario, programs = [], upgrades = [] }: RunRecord): (readonly [string, string])[] {
  const isNew = ({ folder }: Program) => !programs.some((first) => first.folder === folder);
  const later = new Set(
    upgrades.flatMap((each) => each.programs.filter(isNew).map(({ name, version }) => `${name} ${version}`)),
  );
  return [
    ...Object.entries(scenario.parameters ?? {}).map(([name, value]) => [`Parameter ${name}`, value] as const),
    ...programs.map(
      ({ name, version = 'unknown version', source, java }) =>
        [`Program ${name}`, `${version}, ${SOURCES[source]}${java ? `, on Java ${java.version}` : ''}`] as const,
    ),
    ...(later.size === 0 ? [] : [['Programs used in upgrades', [...later].join(', ')] as const]),
  ];
}

/** Returns words such as `postgresql 16.4` and `sync=on`, for the line that says what was run. */
export function setupWords({ scenario, programs = [] }: RunRecord): string[] {
  return [
    ...programs.flatMap(({ name, version }) => (version === undefined ? [] : [`${name} ${version}`])),
    ...Object.entries(scenario.parameters ?? {}).map(([name, value]) => `${name}=${value}`),
  ];
}

/** Returns the seed, the versions and the machine of a run. */
export function environmentFacts(record: RunRecord): (readonly [string, string])[] {
  const { runtime } = record;
  return [
    ['Seed', String(record.seed)],
    ['Gameday', record.gamedayVersion],
    ['Node.js', runtime.node],
    ...Object.entries(record.tools),
    ['Machine', `${runtime.platform}, ${runtime.cpus} CPUs, ${formatValue(runtime.memoryBytes, 'bytes')} memory`],
  ];
}

/** Names the script, or the workload with the nodes to which it sends: `workload "set", sent to the leader`. */
export function loadName({ script, workload, sendTo }: LoadPlan): string {
  if (workload === undefined) return script;
  return `workload "${workload}"${sendTo === undefined ? '' : `, sent to ${sendTo === 'any' ? 'any node' : 'the leader'}`}`;
}

/** Describes a load, such as `150/s for 60 s` or `500 operations, 50 at a time`. */
export function formatLoad(load: LoadPlan): string {
  const { ratePerSecond, durationMs, closed, ofPeak, own, clients } = load;
  const seconds = `${load.endsAtRecovery || load.endsEarly ? 'at most ' : ''}${formatSeconds(durationMs / 1000)}`;
  if (load.capacity !== undefined) return 'a search for the capacity, and then a spike';
  if (own !== undefined && ratePerSecond === 0)
    return `load as set in the script${durationMs === 0 ? '' : `, for ${seconds}`}`;
  if (clients !== undefined)
    return `${counted(clients, 'client')}${ratePerSecond === 0 ? '' : `, at most ${ratePerSecond}/s,`} for ${seconds}`;
  if (ofPeak !== undefined) return `up to ${percent(ofPeak)} of the peak for ${seconds}`;
  if (closed === undefined) return `${ratePerSecond}/s for ${seconds}`;
  const { count, concurrency, burst } = closed;
  const what = burst === undefined ? '' : `${Math.ceil(count / burst.size)} bursts of ${burst.size}: `;
  return `${what}${count} operations, ${concurrency} at a time${durationMs === 0 ? '' : `, over ${seconds}`}`;
}
