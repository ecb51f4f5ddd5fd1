/** The runs of `gameday scale`. */

export interface ScaleRunPlan {
  /** The scenario's group, such as `CT-002`, which `--only` selects. */
  readonly group: string;
  /** The run's name, unique in the catalogue. */
  readonly name: string;
  /** The arguments of `gameday run`. */
  readonly words: readonly string[];
  readonly nodes: number;
  /** Whether the run is only for comparison: its verdict is shown, but does not count. */
  readonly isComparison?: boolean;
  /** Whether `--ci` includes the run. */
  readonly isQuick?: boolean;
}

const SIZES = [1000, 5000, 10_000];

function planRun(
  group: string,
  nodes: number,
  variant: string,
  words: readonly string[],
  isQuick = false,
): ScaleRunPlan {
  return { group, name: `${group} ${variant}`.trim(), nodes, words, isQuick };
}

const own = (file: string, ...flags: readonly (string | number)[]) => [`avalanche/scale/${file}`, ...flags.map(String)];
/** Sizes whose objectives differ have files of their own. */
const OWN_FILES = new Set(['LT-003-5000', 'LT-003-10000', 'CT-003-10000']);

function sized(group: string, nodes: number, isQuick = false): ScaleRunPlan {
  const file = OWN_FILES.has(`${group}-${nodes}`) ? `${group}-${nodes}` : group;
  return planRun(group, nodes, String(nodes), own(file, '--nodes', nodes, '--mode', 'scaled'), isQuick);
}

export const CATALOGUE: readonly ScaleRunPlan[] = [
  ...SIZES.flatMap((nodes) =>
    ['region', 'zone', 'multi-region'].map((network) => ({
      ...planRun(
        'target',
        nodes,
        `${nodes} ${network}`,
        own(`target-${nodes}`, '--network', network),
        network === 'region' && nodes === 1000,
      ),
      isComparison: network !== 'region',
    })),
  ),
  ...SIZES.map((nodes) => planRun('target', nodes, `${nodes} c6i`, own(`target-${nodes}-c6i`))),
  ...SIZES.map((nodes) => ({
    ...planRun('target', nodes, `${nodes} slow CPU`, own(`target-${nodes}-slow-cpu`)),
    isComparison: true,
  })),
  planRun('target', 1000, '1000 processes', own('target-1000-processes')),
  planRun('target', 10_000, '10000 rate', own('target-10000-rate')),
  planRun('LT-001', 1000, '', own('LT-001')),
  ...['1-core', '2-cores', '3-cores'].map((file) =>
    planRun('LT-002', 1000, file.replace('-', ' '), own(`LT-002-${file}`), true),
  ),
  planRun('LT-002', 1000, '10 processes', own('LT-002-10')),
  ...[25, 50].map((processes) =>
    planRun('LT-002', 1000, `${processes} processes`, own('LT-002', '--host-nodes', 1000 / processes)),
  ),
  ...[100, 500, ...SIZES].map((nodes) => sized('LT-003', nodes, nodes === 500)),
  ...SIZES.map((nodes) => planRun('ST-001', nodes, String(nodes), own(`ST-001-${nodes}`))),
  ...Object.entries({ 'ST-002': 5000, 'ST-003': 1000, 'SK-001': 1000, 'SK-002': 5000, 'SK-003': 10_000 }).map(
    ([group, nodes]) => planRun(group, nodes, '', own(group)),
  ),
  ...['CT-001', 'CT-002', 'CT-003', 'CT-004', 'CT-005'].flatMap((group) =>
    [1000, 10_000].map((nodes) => sized(group, nodes, group === 'CT-004' && nodes === 1000)),
  ),
  ...['BF-001', 'BF-002', 'BF-003', 'BF-004', 'BF-005'].map((group) => planRun(group, 1000, '', own(group))),
];
