/** Turns a scenario's source into the typed scenario, applying the `ci` overlay, the time scale and the command line's node count. */

import type { ParameterValues } from '../../../api/system.ts';
import type { ObtainedTool, ToolName } from '../../../tools/obtain.ts';
import type { Place, Subject } from '../../model/capabilities.ts';
import { parseDuration } from '../../model/duration.ts';
import type { FaultEvent } from '../../model/fault_events.ts';
import { FAULT_KINDS, FAULTS, type FaultKind } from '../../model/fault_kinds.ts';
import { type ClusterSize, type Member, positionsNamed, sizeOfScenario } from '../../model/groups.ts';
import { processesOf } from '../../model/hosting.ts';
import { fixedPositions, type NamedTarget } from '../../model/named_targets.ts';
import type { FaultGroup, FaultParameters, FaultPlan, Objective, Scenario } from '../../model/scenario.ts';
import { withTerms } from '../../model/terms.ts';
import {
  parseDataRate,
  parseLimit,
  parseObjective,
  parseOffset,
  parsePercent,
  parseRelativeObjective,
} from '../../model/units.ts';
import type { Inspection } from '../../programs/k6/own_load.ts';
import { type Size, withAddedNodes } from './added_nodes.ts';
import { pointParameters } from './crash_points.ts';
import { readCriteria } from './criteria.ts';
import type { FaultSource, GroupsSource, OverlaySource, ScenarioSource } from './document.ts';
import { onLoadClock } from './fault_times.ts';
import { assertTakesRate, fitFaults } from './load_flags.ts';
import { loadPlan } from './load_plan.ts';
import { withOverlayObjectives } from './overlay_objectives.ts';
import { parsed } from './parsed.ts';
import { forSafety } from './safety.ts';
import { withSpikeTimes } from './spikes.ts';
import { withUpgrade } from './upgrades.ts';
import { inVirtualTime, type SimulatorOptions } from './virtual_time.ts';

export interface ScenarioOptions {
  /** Set if the run judges a load from elsewhere, so that k6 does not run. */
  readonly withoutLoad?: boolean;
  /** Says where the scenario is to run. Without it, the scenario is checked only against the manifest. */
  readonly placeOf?: (subject: Subject) => Place;
  /** Apply the `ci` overlay. */
  readonly ci: boolean;
  /** The factor for every duration in the schedule, in (0, 1]. Objectives and rules are never scaled. */
  readonly timeScale: number;
  /** Overrides the length of the load. */
  readonly durationMs?: number;
  /** Overrides the rate of the load, such as `50/s`. */
  readonly rate?: string;
  /** Search for the capacity: in any case, or if the scenario has that objective and asks for nothing else. */
  readonly capacity?: true | 'if stated' | undefined;
  /** Overrides the scenario's number of nodes. */
  readonly nodes?: number;
  /** Overrides the number of nodes that one process hosts. */
  readonly hostNodes?: number;
  /** The values of `--set`, which override the scenario's parameters. */
  readonly set?: ParameterValues;
  /** Run it in virtual time, with these settings in place of the scenario's. False ignores its `simulator` section. */
  readonly simulator?: SimulatorOptions | false;
  /** The most processes that the backend can start, if that is not as many as one machine can. */
  readonly processesMax?: number;
  /** Obtains k6 for a script with its own executors. The default shows no progress. */
  readonly obtainTools?: (names: readonly ToolName[]) => Promise<ReadonlyMap<ToolName, ObtainedTool>>;
  /** Keeps what k6 has said about a script for the next scenario with it. No script may change while this is in use. */
  readonly inspections?: Map<string, Promise<Inspection>>;
}

/**
 * Resolves a source that has passed the schema.
 * @param defaults the system's counts, for a scenario that names none, the values of its parameters, and its
 * `ownTargets`
 */
export function resolveScenario(
  written: ScenarioSource,
  options: ScenarioOptions,
  defaults: Pick<Scenario, 'nodes' | 'hostNodes' | 'parameters'> & {
    readonly ownTargets?: readonly string[];
    /** Lists the members of a cluster of this size. */
    readonly membersOf?: (size: ClusterSize) => readonly Member[];
    readonly readTarget?: (target: string, members: readonly Member[]) => NamedTarget | undefined;
  },
): Scenario {
  const overlay: OverlaySource = (options.ci ? written.ci : undefined) ?? {};
  // Virtual time does not depend on the machine, so there the full objectives hold.
  const isSimulated = options.simulator !== false && (options.simulator ?? written.simulator) !== undefined;
  const source = isSimulated ? written : withOverlayObjectives(written, overlay);
  const first = options.nodes ?? overlay.nodes ?? source.nodes ?? defaults.nodes;
  const hostNodes = options.hostNodes ?? source.host_nodes ?? defaults.hostNodes;
  const listMembers = (size: Size) =>
    defaults.membersOf?.(sizeOfScenario({ ...size, hostNodes, backing: source.backing })) ?? [];
  const { nodes, groups, added } = withAddedNodes(
    { nodes: first, groups: source.groups },
    source,
    overlay,
    listMembers,
  );
  const size = { nodes, hostNodes };
  const members = listMembers({ nodes, groups });
  const scaled = (text: string) => Math.round(duration(text) * options.timeScale);
  const { durationMs, rate = overlay.load?.rate } = options;
  if (options.rate !== undefined) assertTakesRate(source);
  const writtenMs = loadPlan(source.load, overlay.load, options.timeScale).durationMs;
  const load = loadPlan(source.load, { ...overlay.load, rate }, options.timeScale, durationMs);
  const read = (target: string) => defaults.readTarget?.(target, members);
  const positionsOf = (word: string) => fixedPositions(read(word)) ?? positionsNamed(word, members);
  const targeted = (source.faults ?? []).map((fault): FaultPlan => {
    const plan = faultPlan(fault, overlay, scaled, processesOf(size), positionsOf);
    if (plan.kind === 'add') return { ...plan, added: added.get(fault) };
    const sides = pairOf(fault[plan.kind]!)?.map((side) => fixedPositions(read(side)));
    // The checks report a side that names nothing.
    if (sides !== undefined) return { ...plan, containers: sides[0], peers: sides[1] ?? [] };
    const named = FAULTS[plan.kind].family === 'gameday' ? undefined : read(plan.target);
    if (named !== undefined && named.kind !== 'group') {
      const containers = fixedPositions(named);
      if (containers !== undefined) return { ...plan, containers };
      return { ...plan, candidates: named.positions, ...(named.kind === 'sidecar' && { sidecar: named.name }) };
    }
    return defaults.ownTargets?.includes(plan.target) ? { ...plan, isOwnTarget: true } : plan;
  });
  const faults = targeted.map((plan, index) => {
    const fault = source.faults![index]!;
    const every = overlay.faults?.find(({ name }) => name === fault.name)?.every ?? fault.every;
    const everyMs = every === undefined ? undefined : scaled(every);
    return withUpgrade(plan, fault, {
      source,
      parameters: defaults.parameters,
      processes: processesOf(size),
      members,
      everyMs,
    });
  });
  const fitted = durationMs === undefined ? faults : fitFaults(source.id, faults, writtenMs, durationMs);
  const planned = withTerms({
    version: 2,
    id: source.id,
    title: source.title,
    system: source.system,
    nodes,
    hostNodes,
    cores: overlay.cores ?? source.cores,
    backing: source.backing,
    ...(groups && { groups }),
    parameters: defaults.parameters,
    startFrom: source.start_from,
    // A rate from the command line is meant as it is.
    load: options.rate === undefined ? load : { ...load, ofPeakMax: undefined },
    objectives: objectives(source),
    faults: onLoadClock(fitted, load.durationMs),
    ...(source.may_idle && { mayIdle: source.may_idle }),
    ...(source.may_exit && { mayExit: source.may_exit }),
    ...(source.judge && { judge: source.judge }),
    ...(source.judge === 'safety' ? forSafety(readCriteria(source)) : readCriteria(source)),
    ...(source.may_go_unnoticed && { mayGoUnnoticed: true }),
    // The settle time is not scaled: it covers the last scrape and the checkers, which do not get faster.
    settleMs: duration(overlay.settle ?? source.settle),
    overlay: options.ci && source.ci !== undefined ? 'ci' : 'none',
    timeScale: options.timeScale,
  });
  const scenario = withSpikeTimes(planned);
  if (options.simulator === false || !isSimulated) return scenario;
  const { sample, ...own } = source.simulator ?? {};
  const share = sample === undefined || scenario.overlay === 'ci' ? undefined : parsed(sample, parsePercent);
  return inVirtualTime(scenario, {
    network: options.simulator?.network ?? own.network,
    mode: options.simulator?.mode ?? own.mode,
    sample: options.simulator?.sample ?? share,
    cores: own.cores,
    isShared: own.one_machine,
    costFactor: own.cost_factor,
    linkBytesPerSecond: own.bandwidth === undefined ? undefined : parsed(own.bandwidth, parseDataRate),
    entries: own.entries,
  });
}

type Positions = (word: string) => readonly number[];

function faultKind(fault: FaultSource): FaultKind {
  const kind = FAULT_KINDS.find((candidate) => fault[candidate] !== undefined);
  if (kind === undefined) throw new Error(`fault ${fault.name} passed the schema without a kind`);
  return kind;
}

function faultPlan(
  fault: FaultSource,
  overlay: OverlaySource,
  scaled: (text: string) => number,
  nodes: number,
  positionsOf: Positions,
): FaultPlan {
  const changes = overlay.faults?.find((candidate) => candidate.name === fault.name);
  const kind = faultKind(fault);
  const target = fault[kind]!;
  const every = changes?.every ?? fault.every;
  const count = changes?.count ?? fault.count;
  const waitMs = scaled(changes?.wait ?? fault.wait ?? '0');
  const isPermanent = fault.heal_after === 'never';
  return {
    name: fault.name,
    kind,
    target: typeof target === 'string' ? target : groupsText(target),
    groups: typeof target === 'string' || pairOf(target) ? undefined : faultGroups(target, nodes, positionsOf),
    parameters: faultParameters(fault, kind),
    ...(fault.objectives && { objectives: faultObjectives(fault.objectives) }),
    // `onLoadClock` fills in the start of a fault with `after`, and the length of a permanent one.
    atMs: scaled(changes?.at ?? fault.at ?? '0'),
    ...(fault.after && { after: { fault: fault.after, waitMs: fault.when ? 0 : waitMs } }),
    ...(fault.when && { when: { event: faultEvent(fault.when), waitMs } }),
    ...(fault.until && { untilMs: scaled(fault.until) }),
    // The system's events do not come sooner with a time scale.
    ...(fault.calm && { calmMs: duration(fault.calm) }),
    ...(fault.within && { withinMs: duration(fault.within) }),
    healAfterMs: isPermanent ? 0 : scaled(changes?.heal_after ?? fault.heal_after ?? '0'),
    ...(isPermanent && { isPermanent }),
    // The checks report `every` without `count`, and the reverse.
    repeat: every === undefined || count === undefined ? undefined : { everyMs: scaled(every), count },
  };
}

function faultEvent(when: NonNullable<FaultSource['when']>): FaultEvent {
  if (typeof when === 'string') return { type: when };
  return 'role' in when ? { type: 'role', role: when.role } : { type: 'log', pattern: when.log };
}

/** Returns the two services of a target such as `[api, db]`, or undefined for any other target. */
export function pairOf(target: string | GroupsSource): readonly string[] | undefined {
  if (typeof target === 'string') return undefined;
  return target.every((side): side is string => typeof side === 'string' && !side.endsWith('%')) ? target : undefined;
}

/** Formats groups as `50% | 50%` or `node:0 | node:1, node:2`. */
function groupsText(groups: GroupsSource): string {
  return groups.map((group) => (typeof group === 'string' ? group : group.join(', '))).join(' | ');
}

function faultGroups(groups: GroupsSource, nodes: number, positionsOf: Positions): FaultGroup[] {
  const shares = groups.map((group) => (typeof group === 'string' ? parsed(group, parsePercent) : 0));
  const sizes = groupSizes(shares, nodes);
  return groups.map((group, place) => {
    if (typeof group === 'string') return { share: shares[place]!, size: sizes[place]! };
    const picks = group.filter((name) => positionsOf(name).length === 0);
    return { nodes: group.flatMap((name) => positionsOf(name)), ...(picks.length > 0 && { picks }) };
  });
}

/** Divides the nodes among the shares by the method of the largest remainder. */
function groupSizes(shares: readonly number[], nodes: number): number[] {
  const exact = shares.map((share) => share * nodes);
  const sizes = exact.map((size) => Math.floor(size + 1e-9));
  const order = exact.map((size, place) => ({ place, rest: size - sizes[place]! })).sort((a, b) => b.rest - a.rest);
  const left = nodes - sizes.reduce((sum, size) => sum + size, 0);
  for (const { place } of order.slice(0, left)) sizes[place]! += 1;
  return sizes;
}

/** Returns a fault's parameters. The time scale changes only the schedule, so it does not apply to them. */
function faultParameters(fault: FaultSource, kind: FaultKind): FaultParameters {
  const { direction, delay, jitter, rate, probability, offset, as, share, file } = fault;
  const { status, headers, path, cpus, memory, command, from } = fault;
  return {
    ...(direction === undefined ? {} : { direction }),
    ...(fault.clients && { clients: true }),
    ...(delay === undefined ? {} : { delayMs: duration(delay) }),
    ...(jitter === undefined ? {} : { jitterMs: duration(jitter) }),
    ...(typeof rate === 'string' && kind === 'bandwidth' ? { bytesPerSecond: parsed(rate, parseDataRate) } : {}),
    ...(typeof rate === 'number' && kind === 'clock_skew' ? { rate } : {}),
    ...(probability === undefined ? {} : { probability: parsed(probability, parsePercent) }),
    ...(offset === undefined ? {} : { offsetMs: parsed(offset, parseOffset) }),
    ...(as === undefined ? {} : { as }),
    ...(share === undefined ? {} : { share: parsed(share, parsePercent) }),
    ...(file === undefined ? {} : { file }),
    ...pointParameters(fault),
    ...(status === undefined ? {} : { status }),
    ...(headers && { headers: Object.fromEntries(Object.entries(headers).map(([name, value]) => [name, `${value}`])) }),
    ...(path && { path }),
    ...(cpus && { cpus: parsed(String(cpus), parseLimit) }),
    ...(memory && { memory: parsed(memory, parseLimit) }),
    ...(command && { command }),
    ...(from && { from }),
    ...(fault.from_image && { fromImage: fault.from_image }),
  };
}

function objectives(source: ScenarioSource): Record<string, Objective> {
  const entries = Object.entries(source.objectives ?? {});
  return Object.fromEntries(entries.map(([name, text]) => [name, parsed(text, parseObjective)]));
}

function faultObjectives(texts: Readonly<Record<string, string>>): FaultPlan['objectives'] {
  const entries = Object.entries(texts);
  return Object.fromEntries(
    entries.map(([name, text]) => [
      name,
      text === 'none' ? null : (parseRelativeObjective(text) ?? parsed(text, parseObjective)),
    ]),
  );
}

function duration(text: string): number {
  return parsed(text, parseDuration);
}
