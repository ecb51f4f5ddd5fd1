/** Derives the rows of an audit from the project, and says why the others are left out. */

import { listText } from '../../basics/list_text.ts';
import { suggestion } from '../../basics/suggestion.ts';
import { missingFor } from '../inputs/scenario/fault_support.ts';
import type { LoadedScenario } from '../inputs/scenario/load.ts';
import { type Place, whyNot, whyNotInjected } from '../model/capabilities.ts';
import { dataFoldersOf, type WithContainers } from '../model/containers.ts';
import { type AllDependencies, findDependencies } from '../model/dependencies.ts';
import { GamedayError } from '../model/error.ts';
import { FAULT_KINDS } from '../model/fault_kinds.ts';
import { type Experiment, FAULT_LENGTHS_MS, ROW_KINDS, ROWS, type RowKind, rowName } from './row_kinds.ts';

export interface RowPlan extends Experiment {
  /** Its fault as a scenario writes it, without a name and times. Absent if it has only a load. */
  readonly strike?: Readonly<Record<string, unknown>> | undefined;
  /** The length of its fault, if that has to be longer than usual. */
  readonly faultMs?: number;
}

export interface LeftOut {
  /** The name of a row, or of a service that has none. */
  readonly name: string;
  readonly reason: string;
}

export interface Project {
  /** The scenario that has the load. */
  readonly base: LoadedScenario;
  readonly place: Place;
  /** The git ref from which a deployment starts, or why there is nothing to deploy. */
  readonly deployment: { readonly from: string } | { readonly reason: string };
}

export interface Choice {
  /** Whether only the dependencies are broken. */
  readonly isOfDependencies: boolean;
  /** Services, kinds of rows and names of rows. */
  readonly only?: readonly string[] | undefined;
  /** The length of every fault, in milliseconds. */
  readonly faultFor?: number | undefined;
}

/** The rows of `run --dependencies`. */
const OF_DEPENDENCIES: readonly RowKind[] = ['pause', 'kill', 'slow', 'failover'];

/** Returns the rows, the most telling first. Throws USAGE if there is none, or if `only` names what does not exist. */
export function deriveRows(project: Project, choice: Choice) {
  const { isOfDependencies, only } = choice;
  const found = findDependencies(project.base.manifest);
  // A service that is no dependency is broken only if it is named.
  const others = found.others.filter(({ name }) => isOfDependencies || !found.tested.includes(name));
  const services = [...found.names, ...others.map(({ name }) => name)].filter(found.targetOf);
  const all = (isOfDependencies ? OF_DEPENDENCIES : ROW_KINDS).flatMap((fault) => {
    const on = { dependency: services, tested: found.tested, system: [listText(found.tested)] }[ROWS[fault].on];
    const own = ROWS[fault].isAlsoOnTested ? found.tested : [];
    // The budget of any workload can block the drain of a node.
    const budgeted = fault === 'evict' ? (found.budgeted ?? []).filter(found.targetOf) : [];
    return [...new Set([...on, ...own, ...budgeted])].map((service): Experiment => ({ service, fault }));
  });
  const none = `there is no service that ${listText(found.tested)} depends on`;
  if (all.length === 0)
    throw usage(
      `${none}: give its manifest a group with \`takesLoad: false\`, or let \`gameday search\` try faults on its nodes`,
    );
  const isUsual = ({ service, fault }: Experiment) =>
    ROWS[fault].on !== 'dependency' || !others.some(({ name }) => name === service);
  const chosen = only === undefined ? all.filter(isUsual) : named(all, only, isUsual);
  const skipped: LeftOut[] = only === undefined ? others : [];
  const planned = chosen.flatMap((each) => planRow(each, project, found, choice) ?? []);
  const rows = planned.filter((each) => 'fault' in each);
  const leftOut = [...skipped, ...planned.filter((each) => 'reason' in each)];
  if (rows.length > 0) return { rows, leftOut };
  const reasons = leftOut.map(({ name, reason }) => `\n  skipping ${name}: ${reason}`).join('');
  throw usage(`${only === undefined ? `${none}: name one with --only` : 'none of these rows can run'}${reasons}`);
}

function named(all: readonly Experiment[], only: readonly string[], isUsual: (row: Experiment) => boolean) {
  const wordsOf = (row: Experiment) => [
    rowName(row),
    ...(ROWS[row.fault].on === 'system' ? [] : [row.service]),
    ...(isUsual(row) ? [row.fault, row.fault.split('-')[0]!] : []),
  ];
  const isKind = (word: string) => ROW_KINDS.some((kind) => kind === word || kind.startsWith(`${word}-`));
  const unknown = only.find((word) => !isKind(word) && !all.some((row) => wordsOf(row).includes(word)));
  if (unknown === undefined) return all.filter((row) => wordsOf(row).some((word) => only.includes(word)));
  const services = [...new Set(all.filter(({ fault }) => ROWS[fault].on !== 'system').map(({ service }) => service))];
  const kinds = [...new Set(all.map(({ fault }) => fault))];
  const hint = suggestion(unknown, all.flatMap(wordsOf));
  throw usage(
    `--only ${unknown}: faults can target ${listText(services)}${hint}\n  It also takes a kind of row (${kinds.join(', ')}), or one row, such as ${rowName(all.at(-1)!)}.`,
  );
}

/** Returns undefined for a row that nobody would miss, such as a status 429 of a database, unless it was asked for. */
function planRow(
  row: Experiment,
  project: Project,
  found: AllDependencies,
  { only, faultFor }: Choice,
): RowPlan | LeftOut | undefined {
  const { service, fault } = row;
  const name = rowName(row);
  const strike = ROWS[fault].fault?.(targetOf(row, project, found));
  const senseless = whySenseless(row, found);
  if (senseless !== undefined && !only?.includes(name)) return undefined;
  const isForeign = ROWS[fault].isSupervised && project.place.abilities.rollouts !== true;
  if (isForeign && !only?.some((word) => word === name || word === fault)) return undefined;
  const reason = senseless ?? whyUnsupported(row, strike, project) ?? whyImpossible(service, fault, project);
  if (reason !== undefined) return { name, reason };
  const livenessMs = fault === 'kill' && !found.isStandIn(service) ? (found.livenessMs?.(service) ?? 0) : 0;
  if (faultFor === undefined && livenessMs > FAULT_LENGTHS_MS[0]) return { ...row, strike, faultMs: livenessMs };
  return { ...row, strike: fault === 'deploy' ? { ...strike, ...project.deployment } : strike };
}

function targetOf({ service, fault }: Experiment, { base }: Project, found: AllDependencies): string {
  const isOfNodes = found.tested.includes(service) && service === base.manifest.name && !containersOf(base);
  if (isOfNodes) return fault === 'replica' ? 'any' : 'all';
  const target = found.targetOf(service) ?? service;
  return fault === 'replica' ? `${target}:0` : target;
}

function containersOf({ manifest }: { readonly manifest: WithContainers }) {
  return manifest.containers;
}

function whySenseless({ service, fault }: Experiment, found: AllDependencies): string | undefined {
  if (found.isStandIn(service)) return fault === 'failover' || fault === 'disk-full' ? 'it is a stand-in' : undefined;
  return fault.startsWith('http') && found.speaksHttp?.(service) === false ? `${service} speaks no HTTP` : undefined;
}

function whyUnsupported({ fault }: Experiment, strike: RowPlan['strike'], { base: { manifest }, place }: Project) {
  if (fault === 'capacity') return whyNot(place, 'capacity');
  if (fault === 'growth' && place.abilities.local !== true)
    return 'Gameday does not measure the memory, descriptors and threads of these members: use the processes or compose backend';
  const kind = FAULT_KINDS.find((each) => strike?.[each] !== undefined);
  if (kind === undefined) return undefined;
  const missing = missingFor(kind, manifest, place);
  return whyNotInjected(place, kind, manifest) ?? (missing && `the manifest has no ${missing}`);
}

function whyImpossible(service: string, fault: RowKind, { base, deployment }: Project): string | undefined {
  const containers = containersOf(base);
  const replicas = containers?.members.filter((each) => each.service === service).length ?? base.scenario.nodes;
  const { closed, ofPeak } = base.scenario.load;
  if (fault !== 'load' && fault !== 'capacity' && (closed ?? ofPeak) !== undefined)
    return 'it needs a steady load: name a scenario without `count` and `of_peak`';
  if (fault === 'replica' && replicas < 2) return `${service} has only one replica, so its loss is an outage`;
  if (fault === 'disk-full' && containers && dataFoldersOf(base.manifest, service).length === 0)
    return 'it has no volume to fill';
  if (fault === 'deploy' && 'reason' in deployment) return deployment.reason;
  return fault === 'failover' ? containers?.immovable?.get(service) : undefined;
}

function usage(message: string): GamedayError {
  return new GamedayError('USAGE', message);
}
