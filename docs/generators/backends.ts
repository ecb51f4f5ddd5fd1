/** The tables of backends and of fault kinds. */

import type { NodeFaults } from '../../api/system.ts';
import { listText } from '../../basics/list_text.ts';
import { BACKENDS } from '../../orchestrator/backends/list.ts';
import {
  FEATURES,
  type Feature,
  type Place,
  supports,
  whyNot,
  whyNotInjected,
} from '../../orchestrator/model/capabilities.ts';
import { FAULT_KINDS, FAULTS, type FaultFamily, type FaultKind } from '../../orchestrator/model/fault_kinds.ts';
import type { Backend } from '../../orchestrator/run/backend.ts';
import { code, list, page, table } from './markdown.ts';

export function backendsPage(): string {
  // A backend without load has none of the features and faults.
  const columns = BACKENDS.filter((backend) => supports(backend, 'load'));
  const names = columns.map(({ name }) => code(name));
  const row = (label: string, whyNotOn: (place: Place) => string | undefined) => [
    label,
    ...columns.map((place) => (whyNotOn(place) === undefined ? 'yes' : 'no')),
  ];
  const features = Object.entries(FEATURES).map(([feature, [label]]) =>
    row(label, (place) => whyNot(place, feature as Feature)),
  );
  const faults = FAULT_KINDS.flatMap((kind) => {
    const nodeFaults = { kinds: [kind] } as unknown as NodeFaults;
    const usual = row(code(kind), (place) => whyNotInjected(place, kind, {}));
    if (!FAULTS[kind].yieldsToNode) return [usual];
    return [
      usual,
      row(`${code(kind)} in \`nodeFaults.kinds\``, (place) => whyNotInjected(place, kind, { nodeFaults })),
    ];
  });
  return page('Backends', 'orchestrator/backends/', [
    'A backend decides where the nodes run. Choose one with `--backend`.',
    list(BACKENDS.map(describeBackend)),
    'By default, a manifest with `compose` and without `start` runs on `compose`. Otherwise a scenario with a `simulator` section runs on `simulator`, a system without `start` on `elsewhere`, and everything else on `processes`.',
    'If a scenario needs something that its backend lacks, `gameday check` says why, and what to use instead.',
    '## Features',
    table(['Feature', ...names], features),
    '## Faults',
    'The manifest must [support the fault](faults.md), too, and on `elsewhere` have its hooks.',
    table(['Fault', ...names], joinEqualRows(faults)),
  ]);
}

/** Makes one row of those that differ only in their label. */
function joinEqualRows(rows: readonly string[][]): string[][] {
  const groups = Map.groupBy(rows, ([, ...cells]) => cells.join());
  return [...groups.values()].map((equal) => [equal.map(([label]) => label).join(', '), ...equal[0]!.slice(1)]);
}

function describeBackend({ name, description, flags }: Backend): string {
  const choosing = flags?.choosing?.map(code).join(', ');
  return `${code(name)}: ${description}${choosing ? ` It is also chosen by ${choosing}.` : ''}`;
}

const MANIFEST_NEEDS: Readonly<Record<FaultFamily, string>> = {
  process: 'the kind in `faults`',
  link: 'nothing',
  network: 'nothing',
  node: 'the kind in `nodeFaults.kinds`',
  disk: 'nothing',
  operator: '`operations`',
  membership: '[`membership`](clusters.md)',
  member: 'nothing',
  gameday: 'nothing',
};

export function faultsPage(): string {
  const needs = [...new Set(FAULT_KINDS.map(manifestNeeds))];
  const kinds = (has: (kind: FaultKind) => boolean) => listText(FAULT_KINDS.filter(has).map(code));
  return page('Kinds of faults', 'orchestrator/model/fault_kinds.ts', [
    '[Write a scenario](../../scenarios/README.md#faults) has the syntax, and [Backends](backends.md#faults) says where each kind can be injected. Parameters in brackets are optional. Network faults between processes need [Linux, or `links`](network-faults.md).',
    ...needs.flatMap((need) => [
      `## The manifest needs ${need}`,
      table(
        ['Kind', 'What it does', 'Parameters'],
        FAULT_KINDS.filter((kind) => manifestNeeds(kind) === need).map(faultRow),
      ),
    ]),
    '## Outside a run',
    `\`gameday fault inject\` supports every kind except ${kinds((kind) => FAULTS[kind].byHand === undefined)}. It needs \`--for\` with ${kinds((kind) => FAULTS[kind].byHand === 'with --for')}.`,
    `\`gameday resume\` refuses a run with any of ${kinds((kind) => !FAULTS[kind].isResumable)}.`,
  ]);
}

function manifestNeeds(kind: FaultKind): string {
  if (kind === 'failover') return '`restart` in `faults`';
  return kind === 'stall' ? '`links`' : MANIFEST_NEEDS[FAULTS[kind].family];
}

function faultRow(kind: FaultKind): string[] {
  const { description, needs = [], takes = [], alsoNeeds, takesGroups } = FAULTS[kind];
  const parameters = [...needs.map(code), ...takes.map((name) => `[${code(name)}]`)].join(', ');
  return [
    code(kind),
    alsoNeeds === undefined ? description : `${description} The manifest also needs ${code(alsoNeeds)}.`,
    takesGroups
      ? `${parameters}; the target may be groups, or [two services](network-faults.md#between-containers)`
      : parameters,
  ];
}
