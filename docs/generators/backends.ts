/** The tables of backends and of fault kinds. */
import { listText } from '../../basics/list_text.ts';
import { BACKENDS } from '../../orchestrator/backends/list.ts';
import { FAULT_KINDS, FAULTS, type FaultFamily, type FaultKind } from '../../orchestrator/model/fault_kinds.ts';
import { NAMESPACE_FAULTS } from '../../orchestrator/model/isolation.ts';
import { type Backend, FEATURES, type Feature } from '../../orchestrator/run/backend.ts';
import { code, list, page, table } from './markdown.ts';

export function backendsPage(): string {
  const row = (label: string, has: (backend: Backend) => boolean) => [
    label,
    BACKENDS.filter(has)
      .map(({ name }) => code(name))
      .join(', '),
  ];
  const features = Object.entries(FEATURES).map(([feature, label]) =>
    row(label, (backend) => backend.features.includes(feature as Feature)),
  );
  return page('Backends', 'orchestrator/backends/', [
    'A backend decides where the nodes of a run are. `run`, `start`, `check` and `drill` take `--backend`.',
    list(BACKENDS.map(describeBackend)),
    "If the command line chooses none, a manifest with `compose` and without `start` runs on `compose`. Otherwise a scenario with a `simulator` section runs on `simulator`, a system without `start` on `elsewhere`, and all else on `processes`. Another backend's flags are refused.",
    '## Features',
    table(
      ['Feature', 'Backends'],
      [
        ...features,
        row('`gameday resume`', ({ findKilledRun }) => findKilledRun !== undefined),
        row('`gameday down --all` removes more than local processes', ({ cleanUp }) => cleanUp !== undefined),
      ],
    ),
    '## Faults',
    'The manifest must [support the fault](faults.md), too. A backend that makes no load leaves the faults of a scenario out.',
    table(
      ['Backend', 'Faults'],
      BACKENDS.map(({ name, faults }) => [code(name), listFaults(faults)]),
    ),
  ]);
}

function describeBackend({ name, description, flags }: Backend): string {
  const choosing = flags?.choosing?.map(code).join(', ');
  return `${code(name)}: ${description}${choosing ? ` It is also chosen by ${choosing}.` : ''}`;
}

function listFaults(faults: readonly FaultKind[]): string {
  const kinds = FAULT_KINDS.filter((kind) => faults.includes(kind));
  if (kinds.length === 0) return 'none';
  return kinds.length === FAULT_KINDS.length ? 'all' : kinds.map(code).join(', ');
}

const MANIFEST_NEEDS: Readonly<Record<FaultFamily, string>> = {
  process: 'the kind in `faults`',
  link: '`links`',
  network: '`links`',
  node: 'the kind in `nodeFaults.kinds`',
  disk: '`start`',
  operator: '`operations`',
  membership: '[`membership`](../guides/membership.md)',
  gameday: 'nothing',
};

export function faultsPage(): string {
  const needs = [...new Set(FAULT_KINDS.map(manifestNeeds))];
  const kinds = (has: (kind: FaultKind) => boolean) => listText(FAULT_KINDS.filter(has).map(code));
  return page('Kinds of faults', 'orchestrator/model/fault_kinds.ts', [
    '[Write a scenario](../../scenarios/README.md#faults) has the syntax, and [Backends](backends.md#faults) says where each kind can be injected. Parameters in brackets are optional. A manifest with `compose` needs nothing more for `partition` and `latency`.',
    ...needs.flatMap((need) => [
      `## The manifest needs ${need}`,
      table(
        ['Kind', 'What it does', 'Parameters'],
        FAULT_KINDS.filter((kind) => manifestNeeds(kind) === need).map(faultRow),
      ),
    ]),
    '## Outside a run',
    `\`gameday fault inject\` takes every kind but ${kinds((kind) => FAULTS[kind].byHand === undefined)}. It needs \`--for\` with ${kinds((kind) => FAULTS[kind].byHand === 'with --for')}.`,
    `\`gameday resume\` refuses a run with any of ${kinds((kind) => !FAULTS[kind].isResumable)}.`,
  ]);
}

function manifestNeeds(kind: FaultKind): string {
  return NAMESPACE_FAULTS.includes(kind)
    ? '`start` on [Linux](../guides/network.md), or `links`'
    : MANIFEST_NEEDS[FAULTS[kind].family];
}

function faultRow(kind: FaultKind): string[] {
  const { description, needs = [], takes = [], alsoNeeds, takesGroups } = FAULTS[kind];
  const parameters = [...needs.map(code), ...takes.map((name) => `[${code(name)}]`)].join(', ');
  return [
    code(kind),
    alsoNeeds === undefined ? description : `${description} The manifest also needs ${code(alsoNeeds)}.`,
    takesGroups
      ? `${parameters}; the target may be groups, or with \`compose\` [two services](../guides/network.md#between-containers)`
      : parameters,
  ];
}
