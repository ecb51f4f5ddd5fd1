/** Checks that the targets of a scenario's faults exist, and that the faults end before the load does. */

import { OBSERVERS, type SystemManifest } from '../../../api/system.ts';
import { listText } from '../../../basics/list_text.ts';
import { suggestion } from '../../../basics/suggestion.ts';
import type { WithContainers } from '../../model/containers.ts';
import { waitsForCall } from '../../model/crash_points.ts';
import { FAULTS, familyOf, PARAMETER_NAMES, type ParameterName } from '../../model/fault_kinds.ts';
import { fillGroups, isDrawnPick, isRolePick, picksOf, REST, separatesAny } from '../../model/group_picks.ts';
import { groupNames, type Member, membersOf, positionsNamed, sizeOfScenario } from '../../model/groups.ts';
import { processesOf } from '../../model/hosting.ts';
import { fixedPositions, sidecarTargets } from '../../model/named_targets.ts';
import { withOthers } from '../../model/other_alerts.ts';
import type { Problem } from '../../model/problems.ts';
import { processesIn, roundingOf, shareOf } from '../../model/process_share.ts';
import { initialFaultRecords, injectionName } from '../../model/record.ts';
import type { FaultGroup, FaultPlan, Scenario } from '../../model/scenario.ts';
import { standInNames } from '../../model/stand_ins.ts';
import { meansOther, meansSame, QUORUM_TARGETS, quorumOf, SAME } from '../../model/targets.ts';
import { durationLiteral } from '../../model/units.ts';
import { eventProblems } from './check_events.ts';
import { httpProblems } from './check_http.ts';
import type { Check, CheckInput } from './check_input.ts';
import { membershipProblems } from './check_membership.ts';
import { SEQUENCE_CHECKS } from './check_sequence.ts';
import {
  failovers,
  namedIn,
  namedTargetMistake,
  serviceLinks,
  serviceTargets,
  shadowedService,
} from './check_services.ts';
import { standInProblems } from './check_stand_ins.ts';
import { UPGRADE_CHECKS } from './check_upgrades.ts';
import { pointProblems } from './crash_points.ts';
import type { FaultSource, Path, ScenarioSource } from './document.ts';
import { injectionCount, lastHealMs } from './fault_times.ts';
import { spikeProblems } from './spikes.ts';

const RECOVERY_OBJECTIVE = 'gameday_objective_recovery_seconds';

export const FAULT_CHECKS: readonly Check[] = [
  names,
  ...UPGRADE_CHECKS,
  targets,
  standInProblems,
  spikeProblems,
  shares,
  groups,
  serviceLinks,
  failovers,
  parameters,
  httpProblems,
  pointProblems,
  repetition,
  ...SEQUENCE_CHECKS,
  eventProblems,
  membershipProblems,
  windows,
  recoveries,
];

function* names({ scenario, at }: CheckInput): Iterable<Problem> {
  for (const [index, fault] of scenario.faults.entries()) {
    const first = scenario.faults.findIndex((other) => other.name === fault.name);
    if (first < index) {
      yield at.problem(['faults', index, 'name'], `there is another fault "${fault.name}": each needs its own name`);
    }
    const repeated = scenario.faults.find((other) => other !== fault && isInjectionOf(other, fault.name));
    if (repeated !== undefined) {
      yield at.problem(
        ['faults', index, 'name'],
        `"${fault.name}" is also the name of an injection of the fault "${repeated.name}": choose another name`,
      );
    }
  }
}

function isInjectionOf(plan: FaultPlan, name: string): boolean {
  if (plan.roll?.isOneByOne) return name.replace(/-\d+$/, '-N') === `${plan.name}-N`;
  return plan.repeat !== undefined && initialFaultRecords(plan).map(injectionName).includes(name);
}

/** Lists the targets that a manifest allows, other than `node:N`. */
function targetNames(manifest: SystemManifest): string[] {
  const roles = Object.keys(manifest.roles ?? {});
  return [
    ...new Set([
      ...roles,
      ...(roles.includes('leader') ? ['follower', 'followers'] : []),
      'any',
      'all',
      ...QUORUM_TARGETS,
      ...groupNames(manifest),
      ...serviceTargets(manifest),
      ...sidecarTargets(manifest),
      ...standInNames(manifest),
    ]),
  ];
}

function* targets({ scenario, manifest, at }: CheckInput): Iterable<Problem> {
  for (const [index, fault] of scenario.faults.entries()) {
    const { kind, target, groups: parts, peers } = fault;
    if (parts !== undefined || peers !== undefined || kind === 'add' || kind === 'spike') continue;
    const path = ['faults', index, kind];
    if (kind === 'silence') {
      if (!OBSERVERS.some((name) => name === target))
        yield at.problem(
          path,
          `unknown target "${target}" of silence: expected ${OBSERVERS.join(' or ')}${suggestion(target, OBSERVERS)}`,
        );
      continue;
    }
    const node = /^node:(\d+)$/.exec(target);
    const isShare = shareOf(target) !== undefined;
    const named = namedIn(target, { scenario, manifest });
    const mistake = namedTargetMistake(target, { scenario, manifest });
    const shadowed = shadowedService(fault, manifest);
    if (shadowed !== undefined) yield at.problem(path, shadowed, 'warning');
    if (mistake !== undefined) {
      yield at.problem(path, mistake);
    } else if (named?.kind === 'sidecar') {
      if (!['kill', 'pause', 'restart'].includes(kind) || waitsForCall(fault))
        yield at.problem(
          path,
          `${named.name} is a sidecar, and shares its node's network and disk: it supports only a plain kill, pause or restart`,
        );
    } else if (node && Number(node[1]) >= processesOf(scenario)) {
      yield at.problem(path, noSuchNode(target, processesOf(scenario)));
    } else if (named?.positions.some((position) => position >= processesOf(scenario))) {
      if (!FAULTS[kind].takesServers || familyOf(kind, manifest) === 'node')
        yield at.problem(
          path,
          `${kind} works on nodes only: ${named.name} can be killed, paused, restarted or partitioned`,
        );
    } else if (
      !node &&
      !named &&
      !isShare &&
      !meansSame(fault) &&
      !meansOther(fault) &&
      !targetNames(manifest).includes(target)
    ) {
      const all = [...targetNames(manifest), 'node:N'];
      yield at.problem(path, `unknown target "${target}": expected ${all.join(', ')}${suggestion(target, all)}`);
    } else if (
      FAULTS[kind].singleNodeBecause &&
      (target === 'all' ||
        target === 'followers' ||
        isShare ||
        quorumOf(fault) ||
        (named && /^(all|followers|m..ority)$/.test(named.pick ?? 'all')))
    ) {
      yield at.problem(path, `${kind} needs a single node as its target: ${FAULTS[kind].singleNodeBecause}`);
    }
  }
}

function* shares({ scenario, at }: CheckInput): Iterable<Problem> {
  const processes = processesOf(scenario);
  for (const [index, { kind, target }] of scenario.faults.entries()) {
    const path = ['faults', index, kind];
    const targeted = processesIn(target, processes);
    const rounding = roundingOf(target, processes);
    if (targeted === undefined || kind === 'spike') continue;
    if (shareOf(target)! > 1) yield at.problem(path, `the target is ${target}: expected at most 100%`);
    else if (targeted.length === 0)
      yield at.problem(
        path,
        `${target} of ${processes} processes is less than one: raise the share, or run more processes`,
      );
    // Rounding is expected at the reduced size of `ci`. The run's evidence still reports it.
    else if (rounding !== undefined && scenario.overlay !== 'ci') yield at.problem(path, rounding, 'warning');
  }
}

function noSuchNode(name: string, nodes: number): string {
  return `${name} does not exist: ${nodes} nodes are node:0 to node:${nodes - 1}`;
}

function* groups({ scenario, source, manifest, at }: CheckInput): Iterable<Problem> {
  const members = membersOf(manifest, sizeOfScenario(scenario));
  for (const [index, { kind, groups: parts }] of scenario.faults.entries()) {
    if (parts === undefined) continue;
    const words = [source.faults![index]![kind]!].flat().filter(Array.isArray).flat();
    const unknown = words.map((word) => unknownMember(word, members, scenario, manifest)).find(Boolean);
    const message = unknown ?? impossibleGroups(parts, members, manifest);
    if (message !== undefined) yield at.problem(['faults', index, kind], message);
  }
}

function unknownMember(word: string, members: readonly Member[], scenario: Scenario, manifest: SystemManifest) {
  const positions = positionsNamed(word, members);
  const mistake = namedTargetMistake(word, { scenario, manifest });
  if (mistake !== undefined || fixedPositions(namedIn(word, { scenario, manifest }))) return mistake;
  const roles = Object.keys(manifest.roles ?? {});
  const picks = [...roles, ...(roles.includes('leader') ? ['follower'] : []), SAME, REST];
  if (picks.includes(word) || isDrawnPick(word)) return undefined;
  const known = ['node:N', ...groupNames(manifest), ...picks, 'any:N'];
  if (positions.length === 0) return `unknown member "${word}": expected ${known.join(', ')}${suggestion(word, known)}`;
  return positions.some((position) => position >= processesOf(scenario))
    ? noSuchNode(word, processesOf(scenario))
    : undefined;
}

function impossibleGroups(parts: readonly FaultGroup[], members: readonly Member[], { containers }: WithContainers) {
  const nodes = members.length;
  const server = members.find(({ group }) => !group.takesLoad)?.group.name;
  const word = (position: number) => members[position]?.name.replace(' ', ':') ?? 'a container';
  const ratios = parts.flatMap((part) => ('share' in part ? [part.share] : []));
  const lists = parts.flatMap((part) => ('nodes' in part ? [part.nodes] : []));
  if (ratios.length > 0 && lists.length > 0) return 'groups are either all percentages or all lists of nodes';
  if (ratios.length > 0 && server !== undefined)
    return `with servers that take no load, groups must be lists, such as [[node:0, ${server}:0], [node:1, ${server}:1]]`;
  if (ratios.length > 0) {
    const sum = Number((ratios.reduce((total, share) => total + share, 0) * 100).toPrecision(12));
    if (sum !== 100) return `the groups add up to ${sum}%: expected 100%`;
    const sizes = parts.flatMap((part) => ('size' in part ? [part.size] : []));
    const empty = sizes.indexOf(0);
    return empty < 0
      ? undefined
      : `of ${nodes} nodes, the groups get ${listText(sizes.map(String))}: each needs at least one`;
  }
  const twice = lists.flatMap((list) => list.filter((node, place) => list.indexOf(node) !== place))[0];
  if (twice !== undefined) return `${word(twice)} appears twice in one group`;
  const filled = exampleOf(parts, members, [...(containers?.members ?? members).keys()]);
  if (filled === undefined) return 'the groups name more nodes than the cluster has';
  const missing = Array.from({ length: nodes }, (_, node) => node).filter((node) => !filled.flat().includes(node));
  if (missing.length > 0 && picksOf(parts).length > 0)
    return `${missing.length} of ${nodes} nodes are in no group: add \`${REST}\` to one`;
  if (missing.length > 0) return `${missing.map(word).join(', ')} missing: each node must be in a group`;
  return separatesAny(filled) ? undefined : 'every two nodes share a group, so nothing is cut';
}

/** Returns the groups as they are if each role, and `same`, is a node of its own. Undefined if there are too few. */
function exampleOf(parts: readonly FaultGroup[], members: readonly Member[], all: number[]): number[][] | undefined {
  const listed = parts.flatMap((part) => ('nodes' in part ? part.nodes : []));
  const positions = (some: readonly Member[]) => some.map(({ position }) => position);
  const free = positions(members.filter(({ group, position }) => group.takesLoad && !listed.includes(position)));
  const words = picksOf(parts).filter((word) => word === SAME || isRolePick(word));
  if (words.length > free.length) return undefined;
  return fillGroups(parts, new Map(words.map((word, place) => [word, [free[place]!]])), free, all);
}

function* parameters({ scenario, source, manifest, at }: CheckInput): Iterable<Problem> {
  for (const [index, plan] of scenario.faults.entries()) {
    const given = PARAMETER_NAMES.filter((name) => source.faults?.[index]?.[name] !== undefined);
    yield* parameterNames(plan, given, index, { at, manifest });
    for (const [name, message] of parameterValues(plan, source.faults![index]!, manifest))
      yield at.problem(['faults', index, name], message);
  }
}

function* parameterNames(
  { kind }: FaultPlan,
  given: readonly ParameterName[],
  index: number,
  { at, manifest }: Pick<CheckInput, 'at' | 'manifest'>,
): Iterable<Problem> {
  const { needs = [], takes = [], needsOneOf } = FAULTS[kind];
  const known: readonly ParameterName[] = [...needs, ...takes];
  for (const name of given) {
    if (known.includes(name)) continue;
    const expected = known.length === 0 ? 'it has only a target' : `it has ${known.join(', ')}`;
    yield at.problemOfName(['faults', index, name], `${kind} has no \`${name}\`: ${expected}`);
  }
  for (const name of needs) {
    const values = name === 'as' ? FAULTS[kind].valuesOfAs?.(manifest) : undefined;
    const expected = values === undefined ? '' : `: ${values.join(', ')}`;
    if (!given.includes(name)) yield at.problem(['faults', index, kind], `${kind} needs \`${name}\`${expected}`);
  }
  if (needsOneOf && !needsOneOf.some((name) => given.includes(name)))
    yield at.problem(['faults', index, kind], `${kind} needs \`${needsOneOf.join('` or `')}\``);
}

/** Yields the parameters whose values are out of range. The schema has checked their syntax. */
function* parameterValues(
  { kind, parameters: given }: FaultPlan,
  source: FaultSource,
  manifest: SystemManifest,
): Iterable<readonly [ParameterName, string]> {
  const { probability, delayMs, jitterMs, bytesPerSecond, rate, offsetMs, as, share, file } = given;
  if (probability !== undefined && (probability <= 0 || probability > 1))
    yield ['probability', `the probability is ${source.probability}: expected more than 0% and at most 100%`];
  if (share !== undefined && manifest.hosting === undefined)
    yield ['share', `each node of ${manifest.name} has its own process: leave \`share\` out`];
  if (share !== undefined && (share <= 0 || share > 1))
    yield ['share', `the share is ${source.share}: expected more than 0% and at most 100%`];
  if (delayMs === 0) yield ['delay', 'the delay is 0: expected more'];
  if (jitterMs !== undefined && delayMs !== undefined && jitterMs > delayMs)
    yield ['jitter', `the jitter of ${source.jitter} is larger than the delay of ${source.delay}`];
  if (kind === 'bandwidth' && source.rate !== undefined && (bytesPerSecond === undefined || bytesPerSecond < 1000))
    yield ['rate', `the bandwidth is ${source.rate}: expected at least 1KB/s, such as 100KB/s`];
  if (kind === 'clock_skew' && source.rate !== undefined && (rate === undefined || rate === 1))
    yield ['rate', `the rate of the clock is ${source.rate}: expected a factor other than 1, such as 1.5`];
  if (offsetMs === 0) yield ['offset', 'the offset is 0: expected a non-zero value, such as -5s'];
  if (file !== undefined && /^[/!]|\.\./.test(file))
    yield ['file', `\`file\` is "${file}": expected a pattern inside the node's data directory, such as "wal/*.log"`];
  const known = FAULTS[kind].valuesOfAs?.(manifest);
  if (as !== undefined && known?.includes(as) === false)
    yield ['as', `\`as\` is "${as}": expected ${known.join(', ')}${suggestion(as, known)}`];
}

function* repetition({ scenario, source, at }: CheckInput): Iterable<Problem> {
  for (const [index, plan] of scenario.faults.entries()) {
    if (plan.roll !== undefined) continue;
    const { every, count } = timing(source, scenario, index);
    if (every === undefined && count !== undefined)
      yield at.problem(['faults', index, 'count'], '`count` needs `every`, the time from one injection to the next');
    if (every !== undefined && count === undefined)
      yield at.problem(['faults', index, 'every'], '`every` needs `count`, the number of injections');
    // A fault that follows each injection of another one cannot overlap itself, because the next round waits for it.
    if (
      plan.repeat !== undefined &&
      !plan.after?.isEachTime &&
      plan.repeat.count > 1 &&
      plan.healAfterMs >= plan.repeat.everyMs
    ) {
      yield at.problem(
        faultPath(source, scenario, index, 'every'),
        `fault "${plan.name}" is injected every ${durationLiteral(plan.repeat.everyMs)} but healed only after ${durationLiteral(plan.healAfterMs)}: its injections would overlap`,
      );
    }
  }
}

/** Returns a fault's `every` and `count`, taken from the `ci` overlay if that is applied. */
function timing(source: ScenarioSource, scenario: Scenario, index: number): Pick<FaultSource, 'every' | 'count'> {
  const own = source.faults![index]!;
  const change = scenario.overlay === 'ci' ? source.ci?.faults?.find(({ name }) => name === own.name) : undefined;
  const every = change?.every ?? own.every;
  const count = change?.count ?? own.count;
  return { every, count };
}

function* windows({ scenario, source, at }: CheckInput): Iterable<Problem> {
  for (const [index, fault] of scenario.faults.entries()) {
    const end = lastHealMs(fault);
    const { needsNoHeal, mayHealAtOnce } = FAULTS[fault.kind];
    if (fault.healAfterMs === 0 && !fault.isPermanent && !needsNoHeal && !mayHealAtOnce && !fault.roll)
      yield at.problem(faultPath(source, scenario, index, 'heal_after'), 'the fault lasts 0s: expected more');
    if (end <= scenario.load.durationMs && fault.atMs < scenario.load.durationMs) continue;
    if (scenario.load.durationMs === 0) {
      yield at.problem(
        ['load'],
        `the load needs a \`duration\`: without one it may end before fault "${fault.name}" is injected`,
      );
      continue;
    }
    const verb = fault.healAfterMs === 0 ? 'start' : 'end';
    const which = injectionCount(fault) > 1 ? `the last injection of fault "${fault.name}"` : `fault "${fault.name}"`;
    yield at.problem(
      faultPath(source, scenario, index, 'at'),
      `${which} ${verb}s at ${durationLiteral(end)}, but the load lasts only ${durationLiteral(scenario.load.durationMs)}: faults must ${verb} before the load ${verb === 'end' ? 'does' : 'ends'}`,
    );
  }
}

/** Warns if the run ends before a fault's time to recover does: a slow recovery would then look unfinished, and not fail. */
function* recoveries({ scenario, alerts, at }: CheckInput): Iterable<Problem> {
  const objective = scenario.objectives.recovery;
  const { criteria } = withOthers(scenario, alerts.keys());
  const isJudged = criteria.some(({ alert }) => alerts.get(alert)?.metrics.includes(RECOVERY_OBJECTIVE));
  if (objective?.unit !== 'seconds' || scenario.load.durationMs === 0 || !isJudged) return;
  // The objective is not scaled, so a user who shortens the schedule has chosen not to wait for it.
  if (scenario.overlay === 'ci' || scenario.timeScale < 1) return;
  const judgedUntil = scenario.load.durationMs + scenario.settleMs;
  for (const [index, fault] of scenario.faults.entries()) {
    const healed = fault.isPermanent ? fault.atMs : lastHealMs(fault);
    const allowed = healed + objective.value * 1000;
    if (allowed <= judgedUntil || healed > scenario.load.durationMs) continue;
    yield at.problem(
      ['faults', index, 'at'],
      `fault "${fault.name}" is ${healed === fault.atMs ? 'injected' : 'healed'} at ${durationLiteral(healed)} and has until ${durationLiteral(allowed)} to recover, but the run is judged only until ${durationLiteral(judgedUntil)}: a recovery that is too slow would be inconclusive, not a failure`,
      'warning',
    );
  }
}

/** Returns the path of a fault's field in the file: in the `ci` overlay if the value came from there. */
export function faultPath(
  source: ScenarioSource,
  scenario: Scenario,
  index: number,
  field: 'at' | 'heal_after' | 'every' | 'count',
): Path {
  const name = scenario.faults[index]!.name;
  const changed = source.ci?.faults?.findIndex((fault) => fault.name === name && fault[field] !== undefined) ?? -1;
  return scenario.overlay === 'ci' && changed >= 0 ? ['ci', 'faults', changed, field] : ['faults', index, field];
}
