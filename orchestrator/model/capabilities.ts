/**
 * The table of capabilities. A backend declares what its members and their network can do. Which faults and features work
 * there follows from this table, which `check`, the commands, the search and the manual all read.
 */

import type { SystemManifest } from '../../api/system.ts';
import { ABILITIES, type Abilities, type Ability, RARE_ABILITIES } from './abilities.ts';
import { FAULTS, type FaultKind, familyOf, IN_REAL_NODE } from './fault_kinds.ts';
import type { Scenario } from './scenario.ts';

/** Something that a place could do, but that this user is not permitted. */
export interface Withheld {
  /** The faults that it stops. */
  readonly faults: readonly FaultKind[];
  readonly reason: string;
}

/** Where members run. */
export interface Place {
  /** The value of `--backend`, and of `backend` in `run.json`. */
  readonly name: string;
  readonly abilities: Abilities;
  /** Known only once a run is planned. */
  readonly withheld?: readonly Withheld[];
  /** The fields that the manifest lacks for a fault in this place, besides those that every place needs. */
  missingFields?(kind: FaultKind, manifest: SystemManifest): string[];
  /** Says why this system's parameters do not reach its members, although the place can pass them on. */
  whyNoParameters?(manifest: SystemManifest): string | undefined;
}

/** What decides the place, if the command line does not. */
export interface Subject {
  readonly manifest: SystemManifest;
  readonly scenario?: Pick<Scenario, 'simulator'>;
}

/** Gives several abilities the same entry. */
export function each<A extends Ability>(abilities: readonly A[], entry: true | string): Record<A, true | string> {
  return Object.fromEntries(abilities.map((ability) => [ability, entry])) as Record<A, true | string>;
}

/** Stands for the place while none is chosen, so that only the manifest sets limits. */
export const ANYWHERE: Place = {
  name: 'any',
  abilities: each([...ABILITIES, ...(Object.keys(RARE_ABILITIES) as Ability[])], true),
};

/** What all places with real programs have in common. */
export const REAL_MEMBERS = {
  load: true,
  realTime: true,
  virtualTime: 'only the simulator has virtual time: use `--backend simulator`',
} as const;

/** Each feature's row in the manual, and the abilities that it needs. */
export const FEATURES = {
  load: ['Load and faults', 'load'],
  connect: ['`connect`', 'realTime'],
  groups: ['Groups', 'realTime'],
  crashPoints: ['Crash points', 'calls'],
  logLines: ['Faults on log lines', 'logs'],
  search: ['`gameday search`', 'realTime', 'freshClusters', 'local'],
  gate: ['`gameday gate`', 'realTime', 'freshClusters'],
  dependencies: ['`--dependencies`', 'realTime', 'freshClusters', 'delay'],
  capacity: ['`--capacity`', 'load', 'realTime'],
  resume: ['`gameday resume`', 'adoption'],
  earlyVerdict: ['A verdict at Ctrl-C', 'realTime'],
  failFast: ['`--fail-fast` ends a run early', 'realTime'],
  live: ['The live page', 'realTime'],
  clientRecovery: ['Whether the service recovered', 'realTime'],
  clientCuts: ['A partition that cuts clients off', 'clients'],
  sidecars: ["Faults on the manifest's `sidecars`", 'sidecars'],
  parameters: ['Parameters and `--set`', 'parameters'],
  previousRelease: ['`start_from: previous`', 'checkouts'],
  realNodes: ['Real nodes, as `gameday drill` needs', 'realTime'],
  runbooks: ["A drill runs the runbook's commands", 'realTime', 'local'],
  paging: ['`gameday drill --page`', 'realTime', 'local'],
  traces: ['`--traces`', 'realTime', 'local'],
  remoteWrite: ['`--remote-write`', 'realTime'],
  virtualTime: ['Virtual time', 'virtualTime'],
} as const satisfies Record<string, readonly [label: string, ...needs: Ability[]]>;
export type Feature = keyof typeof FEATURES;

/** Says why the place lacks the feature. Undefined if it has it. */
export function whyNot(place: Place, feature: Feature): string | undefined {
  const [, ...needs] = FEATURES[feature];
  return firstLack(place, needs);
}

export function supports(place: Place, feature: Feature): boolean {
  return whyNot(place, feature) === undefined;
}

/** Says why the place cannot inject the fault into this system. Undefined if it can. */
export function whyNotInjected(
  place: Place,
  kind: FaultKind,
  manifest: Pick<SystemManifest, 'nodeFaults'>,
): string | undefined {
  const isLeftToNode = familyOf(kind, manifest) !== familyOf(kind, {});
  const withheld = isLeftToNode ? undefined : place.withheld?.find(({ faults }) => faults.includes(kind));
  return firstLack(place, isLeftToNode ? IN_REAL_NODE : FAULTS[kind].requires) ?? withheld?.reason;
}

/** The sentence with which a place refuses a scenario. */
export function refusalText(place: Place, scenario: { readonly id: string }, reason: string): string {
  return `the backend ${place.name} cannot run ${scenario.id}: ${reason}`;
}

function firstLack({ abilities }: Place, needs: readonly Ability[]): string | undefined {
  const entries = { ...RARE_ABILITIES, ...abilities };
  return needs.map((ability) => entries[ability]).find((entry) => entry !== true);
}
