/** The parameters and programs of a run, as rows for the report and for the comparison of two runs. */

import type { Program } from '../../tools/programs/types.ts';
import { formatValue } from '../model/format.ts';
import type { RunRecord } from '../model/record.ts';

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
    ...(later.size === 0 ? [] : [['Programs of upgrades', [...later].join(', ')] as const]),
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
